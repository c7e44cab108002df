/** Benchmarks of clusters, and comparisons with other stores. */
@NullMarked
package io.quorate.benchmarks;

import org.jspecify.annotations.NullMarked;
