/**
 * HTTP clients for requests between nodes: heartbeats and controller health. All are built on {@code
 * NodeHttpClient}, whose failures distinguish a request that was never sent from one that may have arrived.
 */
@NullMarked
package io.quorate.http.outgoing;

import org.jspecify.annotations.NullMarked;
