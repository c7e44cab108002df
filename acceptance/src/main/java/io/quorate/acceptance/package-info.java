/** Code shared by the torture test and the fuzzer. */
@NullMarked
package io.quorate.acceptance;

import org.jspecify.annotations.NullMarked;
