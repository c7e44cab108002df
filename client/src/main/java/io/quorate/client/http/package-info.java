/**
 * The HTTP transport. {@link io.quorate.client.http.Transport} waits for a complete response, and {@link
 * io.quorate.client.http.StreamTransport} opens a streaming one; {@link io.quorate.client.http.HttpTransport}
 * implements both with the JDK's HTTP client. Nothing is retried here: a {@link io.quorate.client.http.WireReply}
 * states whether the request got a response, was definitely not sent, or may have been received.
 */
@NullMarked
package io.quorate.client.http;

import org.jspecify.annotations.NullMarked;
