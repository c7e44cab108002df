/**
 * The binary formats that are stored and sent, with one class per format and version. The package is large because
 * the formats share primitives that nothing else should use.
 *
 * <p>Formats off the hot path are declared once as a {@link Codec}, which both encodes and decodes. Formats on the hot
 * path have a hand-written reader and writer, and a comment with the layout. In these layouts, fields without a type
 * are varints, {@code position} and {@code revision} are {@code term index}, upper-case names are one-byte codes, and
 * brackets mark optional fields. The other types are the methods of {@link ByteWriter}.
 *
 * <p>Every top-level encoding starts with its format version. None has its own checksum, because log blocks, network
 * frames and store files have one. Decoders throw {@link MalformedException}.
 *
 * <p>docs/formats.md lists the versions of all formats.
 */
@NullMarked
package io.quorate.core.wire;

import org.jspecify.annotations.NullMarked;
