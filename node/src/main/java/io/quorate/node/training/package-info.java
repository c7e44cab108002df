/** A sample of every Redis command, for the AOT training run, a node's warm-up (ADR 94) and {@code bench commands}. */
@NullMarked
package io.quorate.node.training;

import org.jspecify.annotations.NullMarked;
