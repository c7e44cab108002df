/** The load generator: workloads, drivers, latency measurement, and verification of acknowledged writes. */
@NullMarked
package io.quorate.benchmarks.load;

import org.jspecify.annotations.NullMarked;
