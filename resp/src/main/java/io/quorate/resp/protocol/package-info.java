/**
 * The Redis serialization protocol (RESP): {@code CommandDecoder} parses requests, {@code ReplyWriter} encodes a {@code
 * Reply}, and {@code AclUser} describes a user in the notation of Redis.
 */
@NullMarked
package io.quorate.resp.protocol;

import org.jspecify.annotations.NullMarked;
