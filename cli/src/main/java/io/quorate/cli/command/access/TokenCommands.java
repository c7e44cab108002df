package io.quorate.cli.command.access;

import io.quorate.cli.client.ClusterClient;
import io.quorate.cli.client.RequestFailedException;
import io.quorate.cli.command.ClientCommand;
import io.quorate.cli.command.CommandGroup;
import io.quorate.cli.command.Output;
import io.quorate.cli.command.Table;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code quorate token}: what programs sign in with. */
@Command(
        name = "token",
        description = "Makes, shows and removes tokens, with which programs sign in as a user.",
        subcommands = {TokenCommands.Create.class, TokenCommands.ListTokens.class, TokenCommands.Delete.class})
public final class TokenCommands extends CommandGroup {
    /** Makes one. */
    @Command(name = "create", description = "Makes a token and prints it, this once.")
    static final class Create extends ClientCommand {
        @Parameters(index = "0", paramLabel = "USER", description = "Whom it is for; it may do what the user may.")
        private String user = "";

        @Option(
                names = "--days",
                paramLabel = "N",
                defaultValue = "90",
                description = "How long it lasts, 1 to 3650 days. Default: 90.")
        private int days;

        @Override
        protected void run(ClusterClient client, Output out) throws RequestFailedException {
            JsonNode token = client.post("/admin/tokens", Map.of("user", user, "days", days));
            out.print(token.path("token").asString(""), token);
            if (!out.isJson()) {
                out.note("It lasts " + days + " days and is not shown again. 'quorate token delete "
                        + token.path("id").asString("") + "' ends it.");
            }
        }
    }

    /** Shows them. */
    @Command(
            name = "list",
            description = "Shows whose tokens there are and when they end; the tokens themselves are not kept.")
    static final class ListTokens extends ClientCommand {
        @Override
        protected void run(ClusterClient client, Output out) throws RequestFailedException {
            JsonNode tokens = client.controller("/admin/access").path("tokens");
            Table table = new Table("ID", "USER", "ENDS");
            tokens.forEachEntry((id, token) -> table.row(
                    id, token.path("user").asString(""), token.path("ends").asString("")));
            out.print(table.toString(), tokens);
        }
    }

    /** Ends one. */
    @Command(name = "delete", description = "Ends a token.")
    static final class Delete extends ClientCommand {
        @Parameters(index = "0", paramLabel = "ID", description = "Its id, as 'quorate token list' shows it.")
        private String id = "";

        @Override
        protected void run(ClusterClient client, Output out) throws RequestFailedException {
            client.delete("/admin/tokens/" + ClusterClient.encoded(id));
            out.print("the token " + id + " has ended", Map.of("deleted", id));
        }
    }
}
