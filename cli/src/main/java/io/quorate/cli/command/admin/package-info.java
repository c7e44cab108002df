/** The verbs that show how a cluster is, and that change what concerns the cluster as a whole. */
@NullMarked
package io.quorate.cli.command.admin;

import org.jspecify.annotations.NullMarked;
