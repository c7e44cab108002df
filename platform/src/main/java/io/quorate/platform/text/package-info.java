/**
 * Parsing of user-supplied text and JSON in requests, settings, key files and imports. {@code TextDecoding} detects the
 * encoding, and {@code JsonDocuments} preserves values verbatim.
 */
@NullMarked
package io.quorate.platform.text;

import org.jspecify.annotations.NullMarked;
