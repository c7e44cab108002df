/** The commands that run a local cluster, a single node or a simulation. */
@NullMarked
package io.quorate.cli.command.run;

import org.jspecify.annotations.NullMarked;
