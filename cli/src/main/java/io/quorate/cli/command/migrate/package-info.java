/** The commands that migrate from a live Redis. */
@NullMarked
package io.quorate.cli.command.migrate;

import org.jspecify.annotations.NullMarked;
