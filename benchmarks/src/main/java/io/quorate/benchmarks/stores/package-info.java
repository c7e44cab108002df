/** Runs Quorate, etcd and Redis as local processes and measures their resource use. */
@NullMarked
package io.quorate.benchmarks.stores;

import org.jspecify.annotations.NullMarked;
