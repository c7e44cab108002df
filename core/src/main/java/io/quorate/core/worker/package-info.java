/**
 * The worker's state machine, which hosts its replicas. Start with {@code WorkerCore}, which describes the other
 * classes.
 */
@NullMarked
package io.quorate.core.worker;

import org.jspecify.annotations.NullMarked;
