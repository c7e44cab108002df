/** Splits text into words as Redis does, and reduces words to their stems. */
@NullMarked
package io.quorate.search.text;

import org.jspecify.annotations.NullMarked;
