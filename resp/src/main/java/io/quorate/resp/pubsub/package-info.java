/**
 * The subscribers of a worker. {@code Subscriptions} delivers the messages of the worker's feed to them, and {@code
 * SubscriptionCounts} shares their numbers with the other workers.
 *
 * <p>{@code SUBSCRIBE} waits about a second for a partition without a leader. {@code PUBSUB} returns TRYAGAIN if a
 * running worker does not reply within 10 seconds.
 */
@NullMarked
package io.quorate.resp.pubsub;

import org.jspecify.annotations.NullMarked;
