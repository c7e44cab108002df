package io.quorate.cli.command.admin;

import io.quorate.cli.client.AnswerRefusedException;
import io.quorate.cli.client.ClusterClient;
import io.quorate.cli.command.ClientVerb;
import io.quorate.cli.command.Output;
import picocli.CommandLine.Command;
import tools.jackson.databind.JsonNode;

/** {@code quorate events}: what the active controller noticed and decided lately. */
@Command(name = "events", description = "Shows who was suspected, elected or replaced lately, when and why.")
public final class Events extends ClientVerb {
    @Override
    protected void run(ClusterClient client, Output out) throws AnswerRefusedException {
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
