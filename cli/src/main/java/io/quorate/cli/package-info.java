/** The entry point of the command line: the list of commands, help and usage errors. */
@NullMarked
package io.quorate.cli;

import org.jspecify.annotations.NullMarked;
