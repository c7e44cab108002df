package io.quorate.cli.command.admin;

import io.quorate.cli.client.ClusterClient;
import io.quorate.cli.client.RequestFailedException;
import io.quorate.cli.command.ClientCommand;
import io.quorate.cli.command.Output;
import picocli.CommandLine.Command;
import tools.jackson.databind.JsonNode;

/** {@code quorate events}: what the active controller noticed and decided lately. */
@Command(name = "events", description = "Shows who was suspected, elected or replaced lately, when and why.")
public final class EventsCommand extends ClientCommand {
    @Override
    protected void run(ClusterClient client, Output out) throws RequestFailedException {
        for (JsonNode event : client.controller("/ui/api/events").path("events")) {
            String why = event.path("why").asString("");
            out.print(
                    "%s  %s%s"
                            .formatted(
                                    event.path("time").asString(""),
                                    event.path("what").asString(""),
                                    why.isEmpty() ? "" : ": " + why),
                    event);
        }
    }
}
