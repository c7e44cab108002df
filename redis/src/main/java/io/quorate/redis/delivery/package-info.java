/**
 * Redelivery of popped elements that may not have reached their clients (ADR 55).
 *
 * <p>A gateway's {@code DeliveryTracker} wraps each pop in one of the {@code DeliveryCommands}, which also stores how to
 * undo it, a {@code Popped}, among the database's {@code PendingDeliveries}. Later the tracker confirms the delivery, or
 * it is undone: by that tracker if the connection has failed, or by any other if the gateway has.
 *
 * <p>A job stays with its client during long requests, and while its database is locked, full or read-only. A pop needs
 * no more memory than pushing its element did, but can get OOM, without a change, while other large elements are
 * pending. A pop whose reply {@code CLIENT REPLY} suppresses is delivered at once.
 */
@NullMarked
package io.quorate.redis.delivery;

import org.jspecify.annotations.NullMarked;
