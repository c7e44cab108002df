package io.quorate.cli.command.admin;

import io.quorate.api.Limits;
import io.quorate.cli.CommandFailedException;
import io.quorate.cli.Pause;
import io.quorate.cli.client.ClusterClient;
import io.quorate.cli.client.RequestFailedException;
import io.quorate.cli.command.ClientCommand;
import io.quorate.cli.command.Output;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code quorate config}: the settings that belong to the cluster as a whole. */
@Command(
        name = "config",
        description = "Shows the settings of the cluster as a whole.",
        subcommands = ConfigCommand.Set.class)
public final class ConfigCommand extends ClientCommand {
    @Override
    protected void run(ClusterClient client, Output out) throws RequestFailedException {
        print(client.controller("/admin/settings"), out);
    }

    /** What was set, and what is not so everywhere yet. */
    private static void print(JsonNode settings, Output out) {
        out.print(
                "PARTITIONS=" + settings.path("partitions").asInt(0) + System.lineSeparator()
                        + "REPLICAS=" + settings.path("replicas").asInt(0) + System.lineSeparator()
                        + "WRITE_QUORUM=" + settings.path("writeQuorum").asInt(0) + System.lineSeparator()
                        + "SECURITY=" + settings.path("security").asString("off"),
                settings);
        if (!out.isJson()) {
            SettingsRollout.describe(settings).ifPresent(out::note);
        }
    }

    /** Changes one of them, and waits until it is in force wherever it can be. */
    @Command(name = "set", description = "Changes a setting of the cluster: REPLICAS, WRITE_QUORUM or SECURITY.")
    public static final class Set extends ClientCommand {
        /** After this time the verb ends, and copies of much data go on by themselves. */
        private static final Duration TIMEOUT = Duration.ofSeconds(60);

        private static final long POLL_MILLIS = 100;
        private static final List<String> MODES = List.of("off", "optional", "required");

        @Parameters(index = "0", paramLabel = "NAME", description = "REPLICAS, WRITE_QUORUM or SECURITY.")
        private String name = "";

        @Parameters(
                index = "1",
                paramLabel = "VALUE",
                description = "A whole number from 1 to 7; for SECURITY off, optional or required.")
        private String value = "";

        @Option(names = "--plan", description = "Only says what would move, and which keys would wait.")
        private boolean plan;

        @Override
        protected void run(ClusterClient client, Output out) throws RequestFailedException, CommandFailedException {
            if (plan) {
                PlanText.print(plan(client), out);
                return;
            }
            JsonNode settings = client.post("/admin/settings", change());
            long deadlineNanos = System.nanoTime() + TIMEOUT.toNanos();
            while (SettingsRollout.isInProgress(settings) && System.nanoTime() < deadlineNanos) {
                Pause.millis(POLL_MILLIS);
                settings = client.controller("/admin/settings");
            }
            print(settings, out);
        }

        private JsonNode plan(ClusterClient client) throws RequestFailedException, CommandFailedException {
            String member = change().keySet().iterator().next();
            if (member.equals("security")) {
                throw CommandFailedException.usage("SECURITY moves nothing: --plan is for REPLICAS and WRITE_QUORUM.");
            }
            return PlanText.ask(client, member, value);
        }

        private Map<String, Object> change() throws CommandFailedException {
            return switch (name.toUpperCase(Locale.ROOT).replace('-', '_')) {
                case "REPLICAS" -> Map.of("replicas", number());
                case "WRITE_QUORUM" -> Map.of("writeQuorum", number());
                case "SECURITY" -> Map.of("security", mode());
                case "PARTITIONS" ->
                    throw CommandFailedException.usage("PARTITIONS is fixed when a cluster is created.");
                default ->
                    throw CommandFailedException.usage("'" + name
                            + "' is not a setting of the cluster: those are REPLICAS, WRITE_QUORUM and SECURITY. Others"
                            + " are given to a process at its start.");
            };
        }

        private String mode() throws CommandFailedException {
            String mode = value.toLowerCase(Locale.ROOT);
            if (MODES.contains(mode)) {
                return mode;
            }
            throw invalidValue(String.join(", ", MODES));
        }

        private int number() throws CommandFailedException {
            if (value.matches("\\d{1,3}")
                    && Integer.parseInt(value) >= 1
                    && Integer.parseInt(value) <= Limits.MAX_REPLICAS) {
                return Integer.parseInt(value);
            }
            throw invalidValue("a whole number from 1 to " + Limits.MAX_REPLICAS);
        }

        private CommandFailedException invalidValue(String form) {
            return CommandFailedException.usage(
                    "'" + value + "' is not a value for " + name + ": it must be " + form + ".");
        }
    }
}
