package io.quorate.cli.command.access;

import io.quorate.cli.CommandFailedException;
import io.quorate.cli.client.ClusterClient;
import io.quorate.cli.client.RequestFailedException;
import io.quorate.cli.command.ClientCommand;
import io.quorate.cli.command.CommandGroup;
import io.quorate.cli.command.Output;
import io.quorate.cli.command.Table;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code quorate user}: who may sign in. */
@Command(
        name = "user",
        description = "Shows and changes who may sign in.",
        subcommands = {UserCommands.ListUsers.class, UserCommands.Set.class, UserCommands.Delete.class})
public final class UserCommands extends CommandGroup {
    /** Shows them. */
    @Command(name = "list", description = "Shows the users and their roles.")
    static final class ListUsers extends ClientCommand {
        @Override
        protected void run(ClusterClient client, Output out) throws RequestFailedException {
            JsonNode users = client.controller("/admin/access").path("users");
            Table table = new Table("USER", "ROLES", "PASSWORD");
            users.forEachEntry((name, user) -> table.row(
                    name, Words.in(user.path("roles")), user.path("password").asBoolean(false) ? "yes" : "no"));
            out.print(table.toString(), users);
        }
    }

    /** Makes or changes one. */
    @Command(
            name = "set",
            description = {
                "Makes a user, or changes the password or the roles.",
                "A new user's password is asked for, and that of another one if no --role is given. Roles are replaced."
            })
    static final class Set extends ClientCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "The user.")
        private String name = "";

        @Option(names = "--role", paramLabel = "ROLE", description = "A role of the user; may be repeated.")
        private List<String> roles = List.of();

        @Mixin
        private PasswordOption password = new PasswordOption();

        @Override
        protected void run(ClusterClient client, Output out) throws RequestFailedException, CommandFailedException {
            Map<String, Object> user = new LinkedHashMap<>();
            if (!roles.isEmpty()) {
                user.put("roles", roles);
            }
            boolean isNew = !client.controller("/admin/access").path("users").has(name);
            if (!password.isInteractive() || isNew || roles.isEmpty()) {
                user.put("password", password.get(name));
            }
            JsonNode now = client.change("PUT", "/admin/users/" + ClusterClient.encoded(name), user)
                    .path("users")
                    .path(name);
            String has = now.path("roles").isEmpty() ? "no role yet" : "the roles " + Words.in(now.path("roles"));
            out.print(name + " has " + has, now);
        }
    }

    /** Removes one. */
    @Command(name = "delete", description = "Removes a user, whose tokens end with that.")
    static final class Delete extends ClientCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "The user.")
        private String name = "";

        @Override
        protected void run(ClusterClient client, Output out) throws RequestFailedException {
            client.delete("/admin/users/" + ClusterClient.encoded(name));
            out.print(name + " is removed", Map.of("deleted", name));
        }
    }
}
