package io.quorate.cli.command.run;

import io.quorate.cli.command.Output;
import io.quorate.cli.command.admin.GroupVerbs;
import io.quorate.cli.node.ControllerPart;
import io.quorate.cli.node.EventLoops;
import io.quorate.cli.node.PartOptions;
import io.quorate.server.config.Role;
import io.quorate.server.config.Settings;
import io.quorate.server.config.SettingsRefusedException;
import io.quorate.server.wiring.StartRefusedException;
import io.quorate.server.wiring.controller.ControllerOptions;
import io.vertx.core.Vertx;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code quorate controller}: one controller as this process. */
@Command(
        name = "controller",
        description = "Runs one controller in this process until it is told to stop (SIGTERM, Ctrl-C).",
        subcommands = {
            GroupVerbs.Members.class,
            GroupVerbs.Add.class,
            GroupVerbs.Remove.class,
            GroupVerbs.Replace.class,
            Recover.class
        },
        footer = "%nExample, with one worker to come:%n  WRITE_QUORUM=1 quorate controller")
public final class ControllerVerb implements Callable<Integer> {
    @Mixin
    private Output output = new Output();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws SettingsRefusedException, StartRefusedException {
        Settings settings =
                SettingFlags.settings(spec.commandLine().getParseResult(), Role.CONTROLLER, System.getenv());
        SettingFlags.applyToLogs(settings);
        ControllerOptions options = new PartOptions(settings, Surroundings.inImage()).controller();
        Vertx vertx = EventLoops.open(1);
        PartRun run = new PartRun(vertx, output);
        ControllerPart part = new ControllerPart(vertx, options, run::ended);
        return run.run(
                part, () -> output.event("started", "Controller " + part.id() + " answers at " + part.httpAddress()));
    }
}
