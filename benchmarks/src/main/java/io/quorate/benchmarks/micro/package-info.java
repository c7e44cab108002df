/** JMH microbenchmarks. */
@NullMarked
package io.quorate.benchmarks.micro;

import org.jspecify.annotations.NullMarked;
