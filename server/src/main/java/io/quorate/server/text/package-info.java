/**
 * Text and JSON as people and their programs write them, for all that read such: requests, settings, files of keys, lines
 * of an import. {@link io.quorate.server.text.TextDecoding} finds the encoding, and
 * {@link io.quorate.server.text.JsonDocuments} keeps values as they stand there.
 */
@NullMarked
package io.quorate.server.text;

import org.jspecify.annotations.NullMarked;
