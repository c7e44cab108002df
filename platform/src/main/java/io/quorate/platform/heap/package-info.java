/** Limits that follow from the size of the heap, and the memory of clients. All adapters of a process share them. */
@NullMarked
package io.quorate.platform.heap;

import org.jspecify.annotations.NullMarked;
