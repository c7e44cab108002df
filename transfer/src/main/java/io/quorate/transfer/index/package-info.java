/** Copies the definitions of search indexes. Their contents are never copied, because each server derives them from its keys. */
@NullMarked
package io.quorate.transfer.index;

import org.jspecify.annotations.NullMarked;
