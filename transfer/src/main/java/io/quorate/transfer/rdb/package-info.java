/** Reads and writes the RDB files of Redis and Valkey (ADR 66). */
@NullMarked
package io.quorate.transfer.rdb;

import org.jspecify.annotations.NullMarked;
