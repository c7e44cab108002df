package io.quorate.cli.command.run;

import io.quorate.cli.command.PrintingCommand;
import io.quorate.cli.command.admin.ControllerGroupCommands;
import io.quorate.node.Lifecycle;
import io.quorate.node.config.InvalidSettingsException;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.Role;
import io.quorate.node.config.Settings;
import io.quorate.platform.failure.StartupException;
import picocli.CommandLine.Command;

/** Runs one node in this process. The name under which the command is registered selects the node's roles. */
public sealed class ServerCommand extends PrintingCommand {
    @Override
    public Integer call() throws InvalidSettingsException, StartupException {
        Role role = switch (spec.name()) {
            case "worker" -> Role.WORKER;
            case "controller" -> Role.CONTROLLER;
            default -> Role.NODE;
        };
        Settings settings = SettingFlags.settings(spec.commandLine().getParseResult(), role, System.getenv());
        SettingFlags.configureLogging(settings);
        return Foreground.run(NodeConfig.of(settings, Foreground.inImage()), out, Lifecycle.NONE);
    }

    @Command(
            name = "controller",
            description = {
                "Runs one controller, or manages the controller group.",
                "Without a subcommand, it runs in the foreground until SIGTERM or Ctrl-C."
            },
            subcommands = {
                ControllerGroupCommands.Members.class,
                ControllerGroupCommands.Add.class,
                ControllerGroupCommands.Remove.class,
                ControllerGroupCommands.Replace.class,
                Recover.class
            })
    public static final class Controller extends ServerCommand {}
}
