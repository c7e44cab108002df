package io.quorate.cli.command.access;

import io.quorate.cli.client.ClusterClient;
import io.quorate.cli.client.RequestFailedException;
import io.quorate.cli.command.ClientCommand;
import io.quorate.cli.command.CommandGroup;
import io.quorate.cli.command.Output;
import io.quorate.cli.command.Table;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code quorate role}: what users may do. */
@Command(
        name = "role",
        description = "Shows and changes roles, which say what users may do.",
        subcommands = {RoleCommands.ListRoles.class, RoleCommands.Set.class, RoleCommands.Delete.class})
public final class RoleCommands extends CommandGroup {
    /** Shows them. */
    @Command(name = "list", description = "Shows the roles and what they allow.")
    static final class ListRoles extends ClientCommand {
        @Override
        protected void run(ClusterClient client, Output out) throws RequestFailedException {
            JsonNode roles = client.controller("/admin/access").path("roles");
            Table table = new Table("ROLE", "GRANTS");
            roles.forEachEntry((name, grants) -> table.row(name, Words.in(grants)));
            out.print(table.toString(), roles);
        }
    }

    /** Makes or changes one. */
    @Command(name = "set", description = "Makes a role, or replaces what it allows.")
    static final class Set extends ClientCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "The role.")
        private String name = "";

        @Parameters(
                index = "1..*",
                arity = "1..*",
                paramLabel = "GRANT",
                description =
                        "read:PREFIX or write:PREFIX for keys that begin so, all without PREFIX; monitor for metrics and"
                                + " status; admin for settings and users.")
        private List<String> grants = List.of();

        @Override
        protected void run(ClusterClient client, Output out) throws RequestFailedException {
            JsonNode now = client.change("PUT", "/admin/roles/" + ClusterClient.encoded(name), Map.of("grants", grants))
                    .path("roles")
                    .path(name);
            out.print(name + " allows " + Words.in(now), now);
        }
    }

    /** Removes one. */
    @Command(name = "delete", description = "Removes a role.")
    static final class Delete extends ClientCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "The role.")
        private String name = "";

        @Override
        protected void run(ClusterClient client, Output out) throws RequestFailedException {
            client.delete("/admin/roles/" + ClusterClient.encoded(name));
            out.print(name + " is removed", Map.of("deleted", name));
        }
    }
}
