/** Commands that show the state of a cluster or change the cluster as a whole. */
@NullMarked
package io.quorate.cli.command.admin;

import org.jspecify.annotations.NullMarked;
