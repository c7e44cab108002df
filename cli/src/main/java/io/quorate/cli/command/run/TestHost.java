package io.quorate.cli.command.run;

import io.quorate.cli.ExitCode;
import io.quorate.cli.LogSetup;
import io.quorate.cli.node.ControllerPart;
import io.quorate.cli.node.EventLoops;
import io.quorate.cli.node.Part;
import io.quorate.cli.node.PartListener;
import io.quorate.cli.node.PartOptions;
import io.quorate.cli.node.WorkerPart;
import io.quorate.server.config.PropertiesFile;
import io.quorate.server.config.Role;
import io.quorate.server.config.Setting;
import io.quorate.server.config.Settings;
import io.quorate.server.config.SettingsRefusedException;
import io.quorate.server.fault.Staged;
import io.quorate.server.wiring.StartRefusedException;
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
 * {@code quorate test-host}: a process of the JUnit extension, which runs one part after the other, so that only the first
 * waits for a JVM.
 *
 * <p>It reads a command from each line, with tabs between the words, and answers {@code done} or {@code refused} with the
 * reason. It ends with its input, and so with the JVM of the tests.
 */
@Command(name = "test-host", hidden = true)
public final class TestHost implements Callable<Integer> {
    private @Nullable Part part;

    @Override
    public Integer call() throws IOException {
        LogSetup.want("text", "info");
        Vertx vertx = EventLoops.open(1);
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = commands.readLine(); line != null; line = commands.readLine()) {
            try {
                obey(vertx, List.of(line.split("\t")));
                System.out.println("done");
            } catch (SettingsRefusedException | StartRefusedException refused) {
                System.out.println("refused " + refused.getMessage());
            }
            System.out.flush();
        }
        return ExitCode.DONE;
    }

    private void obey(Vertx vertx, List<String> words) throws SettingsRefusedException, StartRefusedException {
        PartListener listener = (_, line) -> System.err.println(line);
        switch (words.getFirst()) {
            case "worker" ->
                start(new WorkerPart(vertx, options(Role.WORKER, words).worker(), listener));
            case "controller" ->
                start(new ControllerPart(vertx, options(Role.CONTROLLER, words).controller(), listener));
            case "ahead" -> Staged.ahead(Long.parseLong(words.get(1)));
            case "cut" -> Staged.cut(Boolean.parseBoolean(words.get(1)));
            case "end" -> end();
            default -> throw new SettingsRefusedException("quorate-test and the runtime are of different releases.");
        }
    }

    private void start(Part next) throws StartRefusedException {
        next.start();
        part = next;
    }

    private void end() {
        if (part instanceof WorkerPart worker) {
            worker.abort();
        } else if (part != null) {
            part.stop();
        }
        part = null;
        Staged.cut(false);
    }

    private static PartOptions options(Role role, List<String> words) throws SettingsRefusedException {
        Map<String, String> variables = new HashMap<>();
        for (String word : words.subList(1, words.size())) {
            String[] pair = word.split("=", 2);
            if (pair.length < 2 || Setting.named(pair[0]).isEmpty()) {
                throw new SettingsRefusedException("'" + word + "' is not a setting such as REPLICAS=3.");
            }
            variables.put(pair[0], pair[1]);
        }
        Settings settings = Settings.of(role, Map.of(), variables, PropertiesFile.NONE);

        return new PartOptions(settings, false);
    }
}
