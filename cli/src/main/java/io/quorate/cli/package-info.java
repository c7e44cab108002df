/** The entry point of the command line: the list of commands, help, usage errors, logging and exit codes. */
@NullMarked
package io.quorate.cli;

import org.jspecify.annotations.NullMarked;
