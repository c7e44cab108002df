/** Limits that follow from the size of the heap, which all adapters of a process share. */
@NullMarked
package io.quorate.server.heap;

import org.jspecify.annotations.NullMarked;
