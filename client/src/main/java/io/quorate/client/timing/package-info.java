/**
 * Deadlines and backoff. Every wait goes through {@link io.quorate.client.timing.CallTiming#pause}, so that closing the
 * client aborts it and tests can use virtual time.
 */
@NullMarked
package io.quorate.client.timing;

import org.jspecify.annotations.NullMarked;
