/** {@code bench mix}: an application's mix of commands at a fixed rate, measured in rounds. */
@NullMarked
package io.quorate.benchmarks.mix;

import org.jspecify.annotations.NullMarked;
