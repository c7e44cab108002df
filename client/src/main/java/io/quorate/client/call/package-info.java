/**
 * The way of a call to its result. {@link io.quorate.client.call.ClientCalls} checks what the caller wants and makes a call
 * of it; {@link io.quorate.client.call.CallRunner#call} gives it a place and a thread; {@link
 * io.quorate.client.call.RetryLoop#run} sends its request to one worker after the other until {@link
 * io.quorate.client.call.Retryable#onReply} has a result or the deadline passes. A write without a name of the caller's gets
 * one from {@link io.quorate.client.call.SessionWrites}, so that it is done once however often it is sent.
 */
@NullMarked
package io.quorate.client.call;

import org.jspecify.annotations.NullMarked;
