/** Tests of failure detection. */
@NullMarked
package io.quorate.core.controller.liveness;

import org.jspecify.annotations.NullMarked;
