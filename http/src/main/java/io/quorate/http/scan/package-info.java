/**
 * The endpoints for many keys: {@code /kv} lists, counts or deletes by prefix, and {@code /keys} lists the keys that
 * workers store.
 */
@NullMarked
package io.quorate.http.scan;

import org.jspecify.annotations.NullMarked;
