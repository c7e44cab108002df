/** The HTTP fuzzer: random requests against a cluster, and the invariants of the responses. */
@NullMarked
package io.quorate.acceptance.fuzz;

import org.jspecify.annotations.NullMarked;
