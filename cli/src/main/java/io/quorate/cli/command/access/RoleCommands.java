package io.quorate.cli.command.access;

import io.quorate.cli.command.AdminCommand;
import io.quorate.cli.command.CommandGroup;
import io.quorate.cli.command.Table;
import io.quorate.core.access.AccessRules;
import io.quorate.core.access.Grant;
import io.quorate.http.controller.AdminApi;
import io.quorate.http.controller.DatabaseGrants;
import io.quorate.platform.text.Urls;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.RequestFailedException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code quorate role}. */
@Command(
        name = "role",
        description = "Manages roles, which grant permissions to users.",
        subcommands = {RoleCommands.ListRoles.class, RoleCommands.Set.class, RoleCommands.Delete.class})
public final class RoleCommands extends CommandGroup {
    static String listed(List<String> names) {
        return names.isEmpty() ? "-" : String.join(", ", names);
    }

    /** Fails like a request that the controller rejected, but with a message in terms of the command line. */
    static void require(boolean valid, String message) throws RequestFailedException {
        if (!valid) {
            throw RequestFailedException.badRequest(message);
        }
    }

    @Command(name = "list", description = "Lists the roles and their grants.")
    static final class ListRoles extends AdminCommand {
        @Override
        protected void run(AdminClient admin) throws RequestFailedException {
            Map<String, List<String>> roles = admin.access().roles();
            Table table = new Table("ROLE", "GRANTS");
            roles.forEach((name, grants) -> table.row(name, listed(grants)));
            out.print(table.toString(), roles);
        }
    }

    @Command(name = "set", description = "Creates a role, or replaces its grants.")
    static final class Set extends AdminCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "The role.")
        private String name = "";

        @Parameters(
                index = "1..*",
                arity = "1..*",
                paramLabel = "GRANT",
                description = "read:PREFIX or write:PREFIX for the keys with that prefix, or all keys if it is empty;"
                        + " read-db:N or write-db:N for a Redis database;"
                        + " monitor for metrics and status; admin for settings and users;"
                        + " 'redis:RULES', such as 'redis:+@all -@dangerous', to allow only these Redis commands.")
        private List<String> grants = List.of();

        @Override
        protected void run(AdminClient admin) throws RequestFailedException {
            require(
                    grants.size() <= AccessRules.MAX_LIST_LENGTH,
                    "A role can have at most " + AccessRules.MAX_LIST_LENGTH + " grants.");
            for (String grant : grants) {
                require(
                        Grant.parse(grant).isPresent() || DatabaseGrants.matches(grant),
                        "Invalid grant '" + grant + "'. Use read:PREFIX, write:PREFIX (which includes read), monitor,"
                                + " admin or redis:RULES. Example: quorate role set " + name + " write:app/ monitor");
            }
            AdminApi.Access access = admin.put("/admin/roles", name, new AdminApi.RoleUpdate(grants));
            List<String> stored = Objects.requireNonNull(access.roles().get(name));
            out.print(name + " allows " + listed(stored), stored);
        }
    }

    @Command(name = "delete", description = "Deletes a role.")
    static final class Delete extends AdminCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "The role.")
        private String name = "";

        @Override
        protected void run(AdminClient admin) throws RequestFailedException {
            admin.delete("/admin/roles/" + Urls.encode(name));
            out.print("deleted role " + name, Map.of("deleted", name));
        }
    }
}
