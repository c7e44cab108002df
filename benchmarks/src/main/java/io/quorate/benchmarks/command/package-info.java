/** The subcommands of {@code quorate bench}. */
@NullMarked
package io.quorate.benchmarks.command;

import org.jspecify.annotations.NullMarked;
