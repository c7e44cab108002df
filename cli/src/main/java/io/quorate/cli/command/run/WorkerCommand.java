package io.quorate.cli.command.run;

import io.quorate.cli.command.Output;
import io.quorate.cli.node.EmbeddedWorker;
import io.quorate.cli.node.EventLoops;
import io.quorate.cli.node.NodeOptions;
import io.quorate.cli.node.OldGeneration;
import io.quorate.server.config.InvalidSettingsException;
import io.quorate.server.config.Role;
import io.quorate.server.config.Settings;
import io.quorate.server.wiring.StartupException;
import io.quorate.server.wiring.worker.WorkerOptions;
import io.vertx.core.Vertx;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code quorate worker}: runs one worker in this process. */
@Command(name = "worker", description = "Runs one worker in the foreground until SIGTERM or Ctrl-C.")
public final class WorkerCommand implements Callable<Integer> {
    @Mixin
    private Output output = new Output();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws InvalidSettingsException, StartupException {
        Settings settings = SettingFlags.settings(spec.commandLine().getParseResult(), Role.WORKER, System.getenv());
        SettingFlags.configureLogging(settings);
        WorkerOptions options = new NodeOptions(settings, HostEnvironment.inImage()).worker();
        HostEnvironment.warnIfLowMemory(settings, options.memory(), 1, output);
        Vertx vertx = EventLoops.open(1);
        OldGeneration.collectEarly();
        NodeRunner run = new NodeRunner(vertx, output);
        EmbeddedWorker node = new EmbeddedWorker(vertx, options, run::exited);
        return run.run(
                node,
                () -> output.event(
                        "started",
                        "Worker " + node.id() + " is listening on " + node.httpAddress()
                                + node.redisAddress()
                                        .map(address -> ", Redis protocol on " + address)
                                        .orElse("")));
    }
}
