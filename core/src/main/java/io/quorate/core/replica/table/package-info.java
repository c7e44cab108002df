/** A replica's memtables. {@code KeyTable} applies entries, looks up keys, and freezes tables for flushing. {@code TableMemory} is what the tables of a worker share. */
@NullMarked
package io.quorate.core.replica.table;

import org.jspecify.annotations.NullMarked;
