package io.quorate.cli.command.access;

import io.quorate.cli.command.AdminCommand;
import io.quorate.cli.command.CommandGroup;
import io.quorate.cli.command.DatabaseOption;
import io.quorate.cli.command.Table;
import io.quorate.core.access.AccessRules;
import io.quorate.core.access.GrantSyntax;
import io.quorate.core.key.Numbering;
import io.quorate.http.controller.AdminApi;
import io.quorate.platform.text.Urls;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.RequestFailedException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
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
                description = "read:PREFIX or write:PREFIX for the keys with that prefix in the database of --db;"
                        + " read-db:N[:PREFIX] or write-db:N[:PREFIX] for those of database N;"
                        + " read-functions or write-functions for the libraries of functions;"
                        + " monitor for metrics and status; admin for settings and users;"
                        + " 'redis:RULES', such as 'redis:+@all -@dangerous', to allow only these Redis commands.")
        private List<String> grants = List.of();

        @Option(
                names = "--db",
                paramLabel = "N",
                converter = DatabaseOption.Parser.class,
                description =
                        "The database of the read: and write: grants. Redis clients start in 0. Without it, a prefix"
                                + " covers keys of the sharded database and pub/sub channels, and the empty prefix covers everything.")
        private @Nullable Integer database;

        @Override
        protected void run(AdminClient admin) throws RequestFailedException {
            require(
                    grants.size() <= AccessRules.MAX_LIST_LENGTH,
                    "A role can have at most " + AccessRules.MAX_LIST_LENGTH + " grants.");
            for (String grant : grants) {
                // Only the controller knows the right spelling.
                require(
                        GrantSyntax.parse(grant, Numbering.DEFAULT).isPresent()
                                || GrantSyntax.misspelling(grant, Numbering.DEFAULT)
                                        .isPresent(),
                        "Invalid grant '" + grant + "'. Use read:PREFIX, write:PREFIX (which includes read), read-db:N,"
                                + " write-db:N, read-functions, write-functions, monitor, admin or redis:RULES."
                                + " Example: quorate role set " + name + " write:app: monitor --db 0");
            }
            List<String> sent = grants.stream()
                    .map(grant ->
                            database == null ? grant : grant.replaceFirst("^(read|write):", "$1-db:" + database + ":"))
                    .toList();
            AdminApi.Access access = admin.put("/admin/roles", name, new AdminApi.RoleUpdate(sent));
            List<String> stored = Objects.requireNonNull(access.roles().get(name));
            out.print(name + " allows " + listed(stored), stored);
            int sharded = access.shardedDatabase().orElse(0);
            if (sharded != 0 && sent.stream().anyMatch(grant -> grant.matches("(?s)(read|write):.+"))) {
                out.note("Without --db, a prefix covers channels and the keys of database " + sharded
                        + ". Redis clients start in database 0; for their keys, add --db 0.");
            }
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
