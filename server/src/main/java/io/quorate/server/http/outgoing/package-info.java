/**
 * What processes of a cluster ask each other over HTTP.
 *
 * <p>{@code NodeHttpClient.ask} sends a request and answers exactly once: with what came back, or with whether the request
 * can have arrived. The clients here turn such answers into those of heartbeats, of the health of controllers, and of
 * the positions of scans.
 *
 * <p>Uses {@code exchange}.
 */
@NullMarked
package io.quorate.server.http.outgoing;

import org.jspecify.annotations.NullMarked;
