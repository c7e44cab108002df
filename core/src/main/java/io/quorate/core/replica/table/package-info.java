/** A replica's memtables. {@code KeyTable} applies entries, looks up keys, and freezes tables for flushing. */
@NullMarked
package io.quorate.core.replica.table;

import org.jspecify.annotations.NullMarked;
