/** Benchmarks of failover, re-replication, lost jobs, and scaling in keys and partitions. */
@NullMarked
package io.quorate.benchmarks.cluster;

import org.jspecify.annotations.NullMarked;
