package io.quorate.cli.command.admin;

import io.quorate.api.Problem;
import io.quorate.cli.CommandFailedException;
import io.quorate.cli.Pause;
import io.quorate.cli.client.ClusterClient;
import io.quorate.cli.client.RequestFailedException;
import io.quorate.cli.command.ClientCommand;
import io.quorate.cli.command.Output;
import io.quorate.cli.command.Table;
import io.quorate.core.controller.state.GroupChange;
import io.quorate.server.http.outgoing.HttpAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code quorate controller list|add|remove|replace}: the group of controllers changes while it runs. */
public final class ControllerGroupCommands {
    private static final String PATH = "/admin/controllers";
    private static final String URL_HELP =
            "The HTTP address of a controller that was started on an empty folder with JOIN=yes.";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final long RETRY_MILLIS = 250;

    private ControllerGroupCommands() {}

    /** Shows the members. */
    @Command(name = "list", description = "Shows the group of controllers.")
    public static final class Members extends ClientCommand {
        @Override
        protected void run(ClusterClient client, Output out) throws RequestFailedException {
            print(client.controller(PATH), out);
        }
    }

    /** Adds a member. */
    @Command(name = "add", description = "Adds a controller to the group.")
    public static final class Add extends ClientCommand {
        @Parameters(paramLabel = "URL", description = URL_HELP)
        private String address = "";

        @Override
        protected void run(ClusterClient client, Output out) throws RequestFailedException, CommandFailedException {
            print(add(client, address), out);
        }
    }

    /** Removes a member. */
    @Command(name = "remove", description = "Removes a controller from the group; if it runs, it ends.")
    public static final class Remove extends ClientCommand {
        @Parameters(paramLabel = "ID", description = "The controller.")
        private String id = "";

        @Override
        protected void run(ClusterClient client, Output out) throws RequestFailedException, CommandFailedException {
            requireMember(client, id);
            print(change(client, Map.of("remove", id)), out);
        }
    }

    /** Adds before it removes, so that there are never fewer copies of the log, unless the one that leaves is in the way. */
    @Command(name = "replace", description = "Adds a controller to the group, then removes another.")
    public static final class Replace extends ClientCommand {
        @Parameters(index = "0", paramLabel = "ID", description = "The controller that leaves.")
        private String id = "";

        @Parameters(index = "1", paramLabel = "URL", description = URL_HELP)
        private String address = "";

        @Override
        protected void run(ClusterClient client, Output out) throws RequestFailedException, CommandFailedException {
            int before = requireMember(client, id);
            requireAddress(address);
            if (holdsLevelBack(client.controller("/health"))) {
                change(client, Map.of("remove", id));
                try {
                    print(add(client, address), out);
                    return;
                } catch (RequestFailedException refused) {
                    throw refused.withAdvice("Controller " + id + " was removed: 'quorate controller add " + address
                            + "' does the rest.");
                }
            }
            String advice = "'quorate controller remove " + id + "' does the rest.";
            JsonNode grown = add(client, address);
            client.fallBackOn(grown.findValuesAsString("address"));
            if (grown.path("controllers").size() == before) {
                throw CommandFailedException.usage(
                        "The controller at " + address + " is a member already. If it is the new one, " + advice);
            }
            try {
                print(change(client, Map.of("remove", id)), out);
            } catch (RequestFailedException refused) {
                throw refused.withAdvice("The new controller was added: " + advice);
            }
        }

        /** No controller can be added beside one that has never reported its release. */
        private boolean holdsLevelBack(JsonNode health) {
            return health.path("clusterLevel").asInt(0) < GroupChange.LEVEL
                    && health.path("controllers")
                            .valueStream()
                            .anyMatch(member -> member.path("id").asString("").equals(id)
                                    && member.path("version").asString("").isEmpty());
        }
    }

    /** The size of the group, which must have that member. The client learns of the others, as it may be asking that one. */
    private static int requireMember(ClusterClient client, String id)
            throws RequestFailedException, CommandFailedException {
        JsonNode group = client.controller(PATH);
        client.fallBackOn(group.findValuesAsString("address"));
        List<String> ids = group.findValuesAsString("id");
        if (!ids.contains(id)) {
            throw CommandFailedException.usage(
                    "There is no controller " + id + ": the group is " + String.join(", ", ids) + ".");
        }
        return ids.size();
    }

    private static JsonNode add(ClusterClient client, String address)
            throws RequestFailedException, CommandFailedException {
        requireAddress(address);
        return change(client, Map.of("add", address));
    }

    private static void requireAddress(String address) throws CommandFailedException {
        if (HttpAddress.parse(address).isEmpty()) {
            throw CommandFailedException.usage(
                    "'" + address + "' is not the address of a controller, such as http://10.0.0.4:8000.");
        }
    }

    /** Repeats a change, which does no harm, while another controller takes over or the change is under way. */
    private static JsonNode change(ClusterClient client, Map<String, String> change) throws RequestFailedException {
        long deadlineNanos = System.nanoTime() + TIMEOUT.toNanos();
        Optional<RequestFailedException> unknownOutcome = Optional.empty();
        while (true) {
            try {
                return client.post(PATH, change);
            } catch (RequestFailedException refused) {
                if (refused.isUnknown()) {
                    unknownOutcome = Optional.of(refused);
                } else if (refused.exitCode() != Problem.NOT_READY.exitCode()) {
                    throw refused;
                }
                if (refused.isUnreachable() || System.nanoTime() - deadlineNanos > 0) {
                    throw unknownOutcome.orElse(refused);
                }
                Pause.millis(RETRY_MILLIS);
            }
        }
    }

    private static void print(JsonNode group, Output out) {
        Table table = new Table("CONTROLLER", "ADDRESS", "PEER");
        JsonNode members = group.path("controllers");
        members.forEach(member -> table.row(
                member.path("id").asString(""),
                member.path("address").asString(""),
                member.path("peer").asString("")));
        out.print(table.toString(), group);
        if (members.size() % 2 == 0 && !out.isJson()) {
            out.note(members.size() + " controllers are no safer than " + (members.size() - 1)
                    + ": add or remove one more.");
        }
    }
}
