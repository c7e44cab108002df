/**
 * The path of a client request to its partition's leader, and back. Start with {@code Gateway}. The others have these
 * topics:
 *
 * <ul>
 * <li>A request in flight: {@code GatewayRequest}, {@code InFlightRequests}, {@code InFlightLimiter}, {@code Deadlines},
 *      {@code BlockedClients} and {@code Withdrawals}.
 * <li>Sending it again: {@code ReplyHandler}, {@code Retries}, {@code RetrySessions} and {@code DeposedWrites}.
 * <li>Its arrival from another worker: {@code RequestRouter}.
 * <li>Stale reads: {@code LocalReads}, {@code Freshness} and {@code RegionalReads}.
 * </ul>
 */
@NullMarked
package io.quorate.core.worker.gateway;

import org.jspecify.annotations.NullMarked;
