/** The commands on a whole database: SCAN, KEYS, DBSIZE, RANDOMKEY, FLUSHDB and FLUSHALL. */
@NullMarked
package io.quorate.resp.keyspace;

import org.jspecify.annotations.NullMarked;
