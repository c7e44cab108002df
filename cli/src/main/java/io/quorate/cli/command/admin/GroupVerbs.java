package io.quorate.cli.command.admin;

import io.quorate.api.Problem;
import io.quorate.cli.CommandRefusedException;
import io.quorate.cli.Pause;
import io.quorate.cli.client.AnswerRefusedException;
import io.quorate.cli.client.ClusterClient;
import io.quorate.cli.command.ClientVerb;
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
public final class GroupVerbs {
    private static final String PATH = "/admin/controllers";
    private static final String NEW_ONE =
            "The HTTP address of a controller that was started on an empty folder with JOIN=yes.";
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final long PAUSE_MILLIS = 250;

    private GroupVerbs() {}

    /** Shows the members. */
    @Command(name = "list", description = "Shows the group of controllers.")
    public static final class Members extends ClientVerb {
        @Override
        protected void run(ClusterClient client, Output out) throws AnswerRefusedException {
            print(client.controller(PATH), out);
        }
    }

    /** Adds a member. */
    @Command(name = "add", description = "Adds a controller to the group.")
    public static final class Add extends ClientVerb {
        @Parameters(paramLabel = "URL", description = NEW_ONE)
        private String address = "";

        @Override
        protected void run(ClusterClient client, Output out) throws AnswerRefusedException, CommandRefusedException {
            print(add(client, address), out);
        }
    }

    /** Removes a member. */
    @Command(name = "remove", description = "Removes a controller from the group; if it runs, it ends.")
    public static final class Remove extends ClientVerb {
        @Parameters(paramLabel = "ID", description = "The controller.")
        private String id = "";

        @Override
        protected void run(ClusterClient client, Output out) throws AnswerRefusedException, CommandRefusedException {
            sizeWith(client, id);
            print(change(client, Map.of("remove", id)), out);
        }
    }

    /** Adds before it removes, so that there are never fewer copies of the log, unless the one that leaves is in the way. */
    @Command(name = "replace", description = "Adds a controller to the group, then removes another.")
    public static final class Replace extends ClientVerb {
        @Parameters(index = "0", paramLabel = "ID", description = "The controller that leaves.")
        private String id = "";

        @Parameters(index = "1", paramLabel = "URL", description = NEW_ONE)
        private String address = "";

        @Override
        protected void run(ClusterClient client, Output out) throws AnswerRefusedException, CommandRefusedException {
            int before = sizeWith(client, id);
            expectAddress(address);
            if (holdsLevelBack(client.controller("/health"))) {
                change(client, Map.of("remove", id));
                try {
                    print(add(client, address), out);
                    return;
                } catch (AnswerRefusedException refused) {
                    throw refused.advising("Controller " + id + " was removed: 'quorate controller add " + address
                            + "' does the rest.");
                }
            }
            String rest = "'quorate controller remove " + id + "' does the rest.";
            JsonNode grown = add(client, address);
            client.fallBackOn(grown.findValuesAsString("address"));
            if (grown.path("controllers").size() == before) {
                throw CommandRefusedException.usage(
                        "The controller at " + address + " is a member already. If it is the new one, " + rest);
            }
            try {
                print(change(client, Map.of("remove", id)), out);
            } catch (AnswerRefusedException refused) {
                throw refused.advising("The new controller was added: " + rest);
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
    private static int sizeWith(ClusterClient client, String id)
            throws AnswerRefusedException, CommandRefusedException {
        JsonNode group = client.controller(PATH);
        client.fallBackOn(group.findValuesAsString("address"));
        List<String> ids = group.findValuesAsString("id");
        if (!ids.contains(id)) {
            throw CommandRefusedException.usage(
                    "There is no controller " + id + ": the group is " + String.join(", ", ids) + ".");
        }
        return ids.size();
    }

    private static JsonNode add(ClusterClient client, String address)
            throws AnswerRefusedException, CommandRefusedException {
        expectAddress(address);
        return change(client, Map.of("add", address));
    }

    private static void expectAddress(String address) throws CommandRefusedException {
        if (HttpAddress.parse(address).isEmpty()) {
            throw CommandRefusedException.usage(
                    "'" + address + "' is not the address of a controller, such as http://10.0.0.4:8000.");
        }
    }

    /** Repeats a change, which does no harm, while another controller takes over or the change is under way. */
    private static JsonNode change(ClusterClient client, Map<String, String> change) throws AnswerRefusedException {
        long deadlineNanos = System.nanoTime() + PATIENCE.toNanos();
        Optional<AnswerRefusedException> undecided = Optional.empty();
        while (true) {
            try {
                return client.post(PATH, change);
            } catch (AnswerRefusedException refused) {
                if (refused.isUnknown()) {
                    undecided = Optional.of(refused);
                } else if (refused.exitCode() != Problem.NOT_READY.exitCode()) {
                    throw refused;
                }
                if (refused.isUnreached() || System.nanoTime() - deadlineNanos > 0) {
                    throw undecided.orElse(refused);
                }
                Pause.millis(PAUSE_MILLIS);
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
