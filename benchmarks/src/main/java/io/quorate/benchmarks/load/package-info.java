/** The load generator: workloads, connections, latency measurement, and verification of acknowledged writes. */
@NullMarked
package io.quorate.benchmarks.load;

import org.jspecify.annotations.NullMarked;
