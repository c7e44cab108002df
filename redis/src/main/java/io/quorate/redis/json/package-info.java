/**
 * JSON documents and their commands (ADR 124).
 *
 * <p>A document is stored as a string with the content type {@link io.quorate.api.Value#DOCUMENT}. Its text is
 * <em>canonical</em>: it has no white space, no repeated member, and one spelling for each string and number. {@link
 * io.quorate.redis.json.Parser} makes it so. No command builds a tree: a {@code Path} selects {@code Node}s, which are
 * ranges of the text, and {@code Document} replaces ranges. A {@link io.quorate.redis.json.Meter} counts all work.
 */
@NullMarked
package io.quorate.redis.json;

import org.jspecify.annotations.NullMarked;
