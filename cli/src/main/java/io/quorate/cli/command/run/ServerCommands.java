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

/** The commands that run one node in this process. They differ only in its roles. */
public final class ServerCommands {
    private ServerCommands() {}

    abstract static class ServerCommand extends PrintingCommand {
        private final Role role;

        private ServerCommand(Role role) {
            this.role = role;
        }

        @Override
        public Integer call() throws InvalidSettingsException, StartupException {
            Settings settings = SettingFlags.settings(spec.commandLine().getParseResult(), role, System.getenv());
            SettingFlags.configureLogging(settings);
            return Foreground.run(NodeConfig.of(settings, Foreground.inImage()), out, Lifecycle.NONE);
        }
    }

    @Command(
            name = "serve",
            description = {
                "Runs one node, with Redis on port 6379, until SIGTERM or Ctrl-C.",
                "It creates a cluster of its own, or joins the one that --join names."
            })
    public static final class Serve extends ServerCommand {
        public Serve() {
            super(Role.NODE);
        }
    }

    @Command(name = "worker", description = "Runs one worker in the foreground until SIGTERM or Ctrl-C.")
    public static final class Worker extends ServerCommand {
        public Worker() {
            super(Role.WORKER);
        }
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
    public static final class Controller extends ServerCommand {
        public Controller() {
            super(Role.CONTROLLER);
        }
    }
}
