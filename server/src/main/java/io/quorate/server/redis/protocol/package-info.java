/**
 * The Redis serialization protocol (RESP): {@code CommandDecoder} parses requests, {@code ReplyWriter} encodes a {@code
 * Reply}, and {@code Errors} contains the error messages.
 */
@NullMarked
package io.quorate.server.redis.protocol;

import org.jspecify.annotations.NullMarked;
