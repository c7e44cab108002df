package io.quorate.cli.command.access;

import io.quorate.cli.command.AdminCommand;
import io.quorate.http.controller.AdminApi;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.RequestFailedException;
import picocli.CommandLine.Command;

/** {@code quorate whoami}. */
@Command(name = "whoami", description = "Shows the authenticated user, and the user's roles and grants.")
public final class WhoAmICommand extends AdminCommand {
    @Override
    protected void run(AdminClient admin) throws RequestFailedException {
        AdminApi.Identity identity = admin.get("/admin/whoami", AdminApi.Identity.class);
        String roles = ", with the roles " + RoleCommands.listed(identity.roles());
        out.print(
                identity.user().map(user -> user + roles).orElse("anonymous") + System.lineSeparator() + "grants: "
                        + RoleCommands.listed(identity.grants()),
                identity);
    }
}
