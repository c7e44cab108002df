/**
 * What a write does. {@code AtomicEvaluation.of} evaluates its commands against what is there. {@code IdempotencyRecords} and
 * {@code Sessions} know the outcome of a named write that is sent again.
 */
@NullMarked
package io.quorate.core.replica.evaluation;

import org.jspecify.annotations.NullMarked;
