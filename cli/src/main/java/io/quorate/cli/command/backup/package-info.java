/** The verbs of backups. Those that change a cluster ask its controller; the others read the target themselves. */
@NullMarked
package io.quorate.cli.command.backup;

import org.jspecify.annotations.NullMarked;
