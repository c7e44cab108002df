package io.quorate.cli.command.run;

import io.quorate.cli.command.Output;
import io.quorate.cli.command.admin.ControllerGroupCommands;
import io.quorate.node.EmbeddedController;
import io.quorate.node.EventLoops;
import io.quorate.node.NodeOptions;
import io.quorate.node.ProtectedMode;
import io.quorate.node.config.InvalidSettingsException;
import io.quorate.node.config.Role;
import io.quorate.node.config.Settings;
import io.quorate.node.wiring.controller.ControllerOptions;
import io.quorate.platform.failure.StartupException;
import io.vertx.core.Vertx;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code quorate controller}: runs one controller in this process. */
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
public final class ControllerCommand implements Callable<Integer> {
    @Mixin
    private Output output = new Output();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws InvalidSettingsException, StartupException {
        Settings settings =
                SettingFlags.settings(spec.commandLine().getParseResult(), Role.CONTROLLER, System.getenv());
        SettingFlags.configureLogging(settings);
        ControllerOptions options = new NodeOptions(settings, HostEnvironment.inImage()).controller();
        ProtectedMode.checkSeparate(settings);
        Vertx vertx = EventLoops.open(1);
        NodeRunner run = new NodeRunner(vertx, output);
        EmbeddedController node = new EmbeddedController(vertx, options, run::exited);
        return run.run(
                node,
                () -> output.event("started", "Controller " + node.id() + " is listening on " + node.httpAddress()));
    }
}
