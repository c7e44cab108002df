/**
 * How a request comes in and its answer goes out, at workers and controllers alike.
 *
 * <p>{@code HttpListener} accepts connections and makes an {@code Exchange} of each request. An endpoint reads it with
 * {@code Exchange.query}, {@code Exchange.header} and {@code Exchange.readBody}, and answers with
 * {@code Exchange.json} or {@code Exchange.refuse}. Endpoints that every process has are here, too: the map, the
 * probes, and the description of the interface.
 *
 * <p>Uses no other room of {@code http}.
 */
@NullMarked
package io.quorate.server.http.exchange;

import org.jspecify.annotations.NullMarked;
