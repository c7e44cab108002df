/** {@code bench search}: queries beside Kvrocks and pgvector, and what an index costs writes, other clients and a failover. */
@NullMarked
package io.quorate.benchmarks.search;

import org.jspecify.annotations.NullMarked;
