package io.quorate.cli.command.run;

import io.quorate.cli.command.Output;
import io.quorate.node.EventLoops;
import io.quorate.node.NodeOptions;
import io.quorate.node.OldGeneration;
import io.quorate.node.ProtectedMode;
import io.quorate.node.RequestClasses;
import io.quorate.node.WorkerProcess;
import io.quorate.node.config.InvalidSettingsException;
import io.quorate.node.config.Role;
import io.quorate.node.config.Settings;
import io.quorate.node.wiring.worker.WorkerOptions;
import io.quorate.platform.failure.StartupException;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.Callable;
import org.slf4j.LoggerFactory;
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
        List<WorkerOptions> loops = new NodeOptions(settings, HostEnvironment.inImage()).loops();
        ProtectedMode.checkSeparate(settings);
        if (loops.size() == 1) {
            HostEnvironment.warnIfLowMemory(settings, loops.getFirst().memory(), 1, output);
        } else {
            output.note("Each of the " + loops.size() + " loops has "
                    + (loops.getFirst().memory().tableBytes() >> 20) + " MiB of MEMORY.");
        }
        if (!HostEnvironment.usesAotCache()) {
            LoggerFactory.getLogger(WorkerCommand.class)
                    .info("No usable AOT cache, so clients wait longer when this worker first takes over a load."
                            + " See docs/install.md#the-aot-cache.");
        }
        RequestClasses.initialize();
        Vertx vertx = EventLoops.open(loops.size());
        OldGeneration.collectEarly();
        NodeRunner run = new NodeRunner(vertx, output);
        WorkerProcess node = new WorkerProcess(vertx, loops, run::exited);
        return run.run(
                node,
                () -> output.event(
                        "started",
                        "Worker " + node.id() + " is listening on "
                                + node.first().httpAddress()
                                + node.first()
                                        .redisAddress()
                                        .map(address -> ", Redis protocol on " + address)
                                        .orElse("")));
    }
}
