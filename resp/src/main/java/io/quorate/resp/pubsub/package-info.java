/**
 * The subscribers of a worker. {@code Subscriptions} delivers the messages of the worker's feed to them, and {@code
 * SubscriptionCounts} shares their numbers with the other workers.
 */
@NullMarked
package io.quorate.resp.pubsub;

import org.jspecify.annotations.NullMarked;
