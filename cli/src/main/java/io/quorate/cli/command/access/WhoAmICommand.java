package io.quorate.cli.command.access;

import io.quorate.cli.client.ClusterClient;
import io.quorate.cli.client.RequestFailedException;
import io.quorate.cli.command.ClientCommand;
import io.quorate.cli.command.Output;
import picocli.CommandLine.Command;
import tools.jackson.databind.JsonNode;

/** {@code quorate whoami}: as whom the cluster knows who asks. */
@Command(name = "whoami", description = "Shows as whom you are signed in, and with which roles.")
public final class WhoAmICommand extends ClientCommand {
    @Override
    protected void run(ClusterClient client, Output out) throws RequestFailedException {
        JsonNode who = client.controller("/admin/whoami");
        String user = who.path("user").asString("");
        out.print(user.isEmpty() ? "nobody" : user + ", with the roles " + Words.in(who.path("roles")), who);
    }
}
