/**
 * The verbs that run a cluster or parts of one.
 *
 * <p>{@link io.quorate.cli.command.run.Up} runs a whole cluster, {@link io.quorate.cli.command.run.WorkerCommand} and
 * {@link io.quorate.cli.command.run.ControllerCommand} one part, {@link io.quorate.cli.command.run.Simulate} a cluster in virtual
 * time. {@link io.quorate.cli.command.run.SettingFlags} makes a flag of each setting.
 */
@NullMarked
package io.quorate.cli.command.run;

import org.jspecify.annotations.NullMarked;
