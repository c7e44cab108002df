package io.quorate.cli.command.run;

import io.quorate.cli.command.Output;
import io.quorate.cli.node.EventLoops;
import io.quorate.cli.node.OldObjects;
import io.quorate.cli.node.PartOptions;
import io.quorate.cli.node.WorkerPart;
import io.quorate.server.config.Role;
import io.quorate.server.config.Settings;
import io.quorate.server.config.SettingsRefusedException;
import io.quorate.server.wiring.StartRefusedException;
import io.quorate.server.wiring.worker.WorkerOptions;
import io.vertx.core.Vertx;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code quorate worker}: one worker as this process. */
@Command(
        name = "worker",
        description = "Runs one worker in this process until it is told to stop (SIGTERM, Ctrl-C).",
        footer = "%nExample:%n  CONTROLLER=http://localhost:8000 ADDRESS=http://localhost:8001 ID=w1 quorate worker")
public final class WorkerVerb implements Callable<Integer> {
    @Mixin
    private Output output = new Output();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws SettingsRefusedException, StartRefusedException {
        Settings settings = SettingFlags.settings(spec.commandLine().getParseResult(), Role.WORKER, System.getenv());
        SettingFlags.applyToLogs(settings);
        WorkerOptions options = new PartOptions(settings, Surroundings.inImage()).worker();
        Surroundings.warnOfMemory(settings, options.memory(), 1, output);
        Vertx vertx = EventLoops.open(1);
        OldObjects.collectEarly();
        PartRun run = new PartRun(vertx, output);
        WorkerPart part = new WorkerPart(vertx, options, run::ended);
        return run.run(
                part,
                () -> output.event(
                        "started",
                        "Worker " + part.id() + " answers at " + part.httpAddress()
                                + part.redisAddress()
                                        .map(address -> ", Redis clients at " + address)
                                        .orElse("")));
    }
}
