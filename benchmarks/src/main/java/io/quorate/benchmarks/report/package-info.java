/** Benchmark results and their formatting as text and Markdown. */
@NullMarked
package io.quorate.benchmarks.report;

import org.jspecify.annotations.NullMarked;
