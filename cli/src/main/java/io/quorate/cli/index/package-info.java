/** Copies the definitions of search indexes. Their contents are never copied, because each server derives them from its keys. */
@NullMarked
package io.quorate.cli.index;

import org.jspecify.annotations.NullMarked;
