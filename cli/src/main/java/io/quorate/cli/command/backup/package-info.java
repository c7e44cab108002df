/**
 * The backup and restore commands. Commands that change a cluster call its controller; the others read the backup
 * target directly.
 */
@NullMarked
package io.quorate.cli.command.backup;

import org.jspecify.annotations.NullMarked;
