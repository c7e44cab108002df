package io.quorate.cli.command.run;

import io.quorate.node.Node;
import io.quorate.node.config.InvalidSettingsException;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.PropertiesFile;
import io.quorate.node.config.Role;
import io.quorate.node.config.Setting;
import io.quorate.node.config.Settings;
import io.quorate.node.jvm.EventLoops;
import io.quorate.node.logging.LogSetup;
import io.quorate.platform.failure.ExitCode;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.fault.InjectedFaults;
import io.vertx.core.Vertx;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/**
 * {@code quorate test-host}: a helper process of the JUnit extension. It runs one node at a time and is reused, so that
 * only the first test waits for a JVM to start.
 *
 * <p>It reads one tab-separated command per line and replies {@code done}, or {@code refused} and the reason. It exits
 * when stdin closes, and therefore with the test JVM.
 */
@Command(name = "test-host", hidden = true)
public final class TestHost implements Callable<Integer> {
    private @Nullable Node node;

    @Override
    public Integer call() throws IOException {
        LogSetup.select("text", "info");
        Vertx vertx = EventLoops.open(1);
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = commands.readLine(); line != null; line = commands.readLine()) {
            try {
                execute(vertx, List.of(line.split("\t")));
                System.out.println("done");
            } catch (InvalidSettingsException | StartupException rejected) {
                System.out.println("refused " + rejected.getMessage());
            }
            System.out.flush();
        }
        return ExitCode.OK;
    }

    private void execute(Vertx vertx, List<String> args) throws InvalidSettingsException, StartupException {
        switch (args.getFirst()) {
            case "worker" -> start(vertx, Role.WORKER, args);
            case "controller" -> start(vertx, Role.CONTROLLER, args);
            case "ahead" -> InjectedFaults.advanceClocks(Long.parseLong(args.get(1)));
            case "cut" -> InjectedFaults.setPartitioned(Boolean.parseBoolean(args.get(1)));
            case "end" -> stop();
            default ->
                throw new InvalidSettingsException("quorate-test and the Quorate runtime have different versions.");
        }
    }

    private void stop() {
        if (node != null) {
            node.abort();
        }
        node = null;
        InjectedFaults.setPartitioned(false);
    }

    private void start(Vertx vertx, Role role, List<String> args) throws InvalidSettingsException, StartupException {
        Map<String, String> variables = new HashMap<>();
        for (String arg : args.subList(1, args.size())) {
            String[] pair = arg.split("=", 2);
            if (pair.length < 2 || Setting.forVariable(pair[0]).isEmpty()) {
                throw new InvalidSettingsException("'" + arg + "' is not a setting such as REPLICAS=3.");
            }
            variables.put(pair[0], pair[1]);
        }
        // The extension has reserved one peer port.
        Settings settings = Settings.of(role, Map.of(Setting.LOOPS, "1"), variables, PropertiesFile.NONE);
        Node next = Node.sharingProcess(NodeConfig.of(settings, false), vertx, 1, System.err::println);
        next.start();
        node = next;
    }
}
