/** Benchmarks of failover, re-replication, maintenance, and scaling in keys and partitions. */
@NullMarked
package io.quorate.benchmarks.cluster;

import org.jspecify.annotations.NullMarked;
