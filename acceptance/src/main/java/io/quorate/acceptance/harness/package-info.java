/** The processes, clients and command lines that the torture test, the fuzzer, the acceptance tests and the benchmarks share. */
@NullMarked
package io.quorate.acceptance.harness;

import org.jspecify.annotations.NullMarked;
