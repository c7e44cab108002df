/** The processes and connections that the torture test, the acceptance tests and the benchmarks share. */
@NullMarked
package io.quorate.acceptance.harness;

import org.jspecify.annotations.NullMarked;
