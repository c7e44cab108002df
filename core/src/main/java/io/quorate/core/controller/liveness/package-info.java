/**
 * Who is alive, and whether a process is the worker that it says it is.
 *
 * <p>{@link io.quorate.core.controller.liveness.Admission#evaluate} decides whether a heartbeat counts;
 * {@link io.quorate.core.controller.liveness.Workers#check} looks at what was heard of every worker and says of which ones
 * it now thinks differently. Silence is judged by a phi accrual detector; a refused connection is evidence of its own.
 */
@NullMarked
package io.quorate.core.controller.liveness;

import org.jspecify.annotations.NullMarked;
