/**
 * Runs calls with retries. {@link io.quorate.client.call.ClientCalls} validates the arguments and builds a call, {@link
 * io.quorate.client.call.RoutedCall} gives it a permit and a thread, and {@link io.quorate.client.call.RetryLoop} sends
 * its request to one worker after another until {@link io.quorate.client.call.Retryable#onReply} returns a result or
 * the deadline expires. {@link io.quorate.client.call.SessionWrites} makes writes without an idempotency key safe to
 * retry.
 */
@NullMarked
package io.quorate.client.call;

import org.jspecify.annotations.NullMarked;
