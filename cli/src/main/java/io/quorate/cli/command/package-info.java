/**
 * What the verbs of the command line share.
 *
 * <p>A verb that asks a running cluster extends {@link io.quorate.cli.command.RemoteCommand}, or
 * {@link io.quorate.cli.command.ClientCommand} if it asks the controllers. It prints with
 * {@link io.quorate.cli.command.Output#print}, as text or as JSON, and what a worker refuses becomes its exit code.
 *
 * <p>The verbs themselves are in rooms that do not use each other: {@code key} (read and write keys), {@code run} (run a
 * cluster or parts of one, real or simulated), {@code look} (look at a cluster and change its settings) and {@code trust}
 * (say who may do what).
 */
@NullMarked
package io.quorate.cli.command;

import org.jspecify.annotations.NullMarked;
