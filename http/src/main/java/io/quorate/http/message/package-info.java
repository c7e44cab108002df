/** Parses and formats the parts of HTTP messages: targets, queries, headers, cursors and problem details. */
@NullMarked
package io.quorate.http.message;

import org.jspecify.annotations.NullMarked;
