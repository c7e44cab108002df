/**
 * The HTTP server infrastructure shared by workers and controllers.
 *
 * <p>{@code HttpListener} accepts connections and creates an {@code Exchange} for each request. A handler reads it with
 * {@code query}, {@code header} and {@code readBody}, and responds with {@code json} or {@code reject}. The package
 * also has the endpoints common to all nodes: the partition map, the probes and the OpenAPI document.
 */
@NullMarked
package io.quorate.http.exchange;

import org.jspecify.annotations.NullMarked;
