/**
 * Worker identity and failure detection. {@code Admission} verifies the sender of a heartbeat. {@code Workers} detects
 * failures, from a phi accrual detector and from refused connections.
 */
@NullMarked
package io.quorate.core.controller.liveness;

import org.jspecify.annotations.NullMarked;
