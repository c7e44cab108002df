package io.quorate.cli.command.access;

import io.quorate.cli.command.AdminCommand;
import io.quorate.cli.command.CommandGroup;
import io.quorate.cli.command.Table;
import io.quorate.core.access.AccessRules;
import io.quorate.http.controller.AdminApi;
import io.quorate.http.controller.AdminApi.Access;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.text.Urls;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.RequestFailedException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate user}. */
@Command(
        name = "user",
        description = "Manages users, their passwords and their roles.",
        subcommands = {UserCommands.ListUsers.class, UserCommands.Set.class, UserCommands.Delete.class})
public final class UserCommands extends CommandGroup {
    @Command(name = "list", description = "Lists the users and their roles.")
    static final class ListUsers extends AdminCommand {
        @Override
        protected void run(AdminClient admin) throws RequestFailedException {
            Map<String, Access.User> users = admin.access().users();
            Table table = new Table("USER", "ROLES", "PASSWORD");
            users.forEach((name, user) -> table.row(name, RoleCommands.listed(user.roles()), passwords(user)));
            out.print(table.toString(), users);
        }

        private static String passwords(Access.User user) {
            if (user.oldPassword().orElse(false)) {
                return "current and old";
            }
            return user.password() ? "yes" : "no";
        }
    }

    @Command(
            name = "set",
            description = {
                "Creates a user, or changes a user's password or roles.",
                "Prompts for a password unless the user exists and --role or --discard-old-password is given. --role replaces all roles."
            })
    static final class Set extends AdminCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "The user.")
        private String name = "";

        @Option(names = "--role", paramLabel = "ROLE", description = "A role of the user; may be repeated.")
        private List<String> roles = List.of();

        @Mixin
        private PasswordOption password = new PasswordOption();

        @Option(
                names = "--retain-current-password",
                description = "Keeps the current password valid as the old password, until clients have the new one.")
        private boolean retainCurrent;

        @Option(
                names = "--discard-old-password",
                description = "Revokes the old password, and closes the connections that use it.")
        private boolean discardOld;

        @Override
        protected void run(AdminClient admin) throws CommandFailedException {
            RoleCommands.require(
                    roles.size() <= AccessRules.MAX_LIST_LENGTH,
                    "A user can have at most " + AccessRules.MAX_LIST_LENGTH + " roles.");
            boolean exists = admin.access().users().containsKey(name);
            RoleCommands.require(
                    !(retainCurrent && discardOld),
                    "Give only one of --retain-current-password and --discard-old-password.");
            boolean keepsPassword =
                    password.isInteractive() && !retainCurrent && (discardOld || (exists && !roles.isEmpty()));
            AdminApi.UserUpdate update = new AdminApi.UserUpdate(
                    roles.isEmpty() ? Optional.empty() : Optional.of(roles),
                    keepsPassword ? Optional.empty() : Optional.of(password.get(name)),
                    retainCurrent ? Optional.of(true) : Optional.empty(),
                    discardOld ? Optional.of(true) : Optional.empty());
            Access.User user = Objects.requireNonNull(
                    admin.put("/admin/users", name, update).users().get(name));
            out.print(
                    name
                            + (user.roles().isEmpty()
                                    ? " has no role yet"
                                    : " has the roles " + RoleCommands.listed(user.roles()))
                            + (user.oldPassword().orElse(false)
                                    ? "\nThe old password is valid too, until you run 'quorate user set " + name
                                            + " --discard-old-password'."
                                    : ""),
                    user);
        }
    }

    @Command(name = "delete", description = "Deletes a user and revokes the user's tokens.")
    static final class Delete extends AdminCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "The user.")
        private String name = "";

        @Override
        protected void run(AdminClient admin) throws RequestFailedException {
            admin.delete("/admin/users/" + Urls.encode(name));
            out.print("deleted user " + name, Map.of("deleted", name));
        }
    }
}
