/**
 * Stateless encoders and parsers for the worker's HTTP API. {@link io.quorate.client.protocol.KeyRequests} and {@link
 * io.quorate.client.protocol.BatchRequests} build requests. {@link io.quorate.client.protocol.ReadReplies}, {@link
 * io.quorate.client.protocol.WriteReplies} and {@link io.quorate.client.protocol.WatchLineReader} parse results, and
 * {@link io.quorate.client.protocol.ProblemBody} parses errors.
 */
@NullMarked
package io.quorate.client.protocol;

import org.jspecify.annotations.NullMarked;
