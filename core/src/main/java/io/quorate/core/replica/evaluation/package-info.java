/**
 * Command evaluation. {@code AtomicEvaluation.of} evaluates a write against the current state. {@code CommandEvaluator}
 * evaluates Redis commands, on the event loop and in a {@code LongEvaluation}.
 */
@NullMarked
package io.quorate.core.replica.evaluation;

import org.jspecify.annotations.NullMarked;
