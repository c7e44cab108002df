package io.quorate.cli.command.access;

import io.quorate.cli.command.AdminCommand;
import io.quorate.cli.command.CommandGroup;
import io.quorate.cli.command.Table;
import io.quorate.http.controller.AdminApi;
import io.quorate.http.controller.AdminApi.CreateToken;
import io.quorate.http.controller.AdminApi.CreatedToken;
import io.quorate.platform.text.Urls;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.RequestFailedException;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate token}. */
@Command(
        name = "token",
        description = "Manages the tokens with which applications authenticate as a user.",
        subcommands = {TokenCommands.Create.class, TokenCommands.ListTokens.class, TokenCommands.Delete.class})
public final class TokenCommands extends CommandGroup {
    @Command(name = "create", description = "Creates a token and prints it. It cannot be shown again.")
    static final class Create extends AdminCommand {
        @Parameters(index = "0", paramLabel = "USER", description = "The user whose permissions the token has.")
        private String user = "";

        @Option(names = "--days", paramLabel = "N", description = "The validity period, 1 to 3650 days. Default: 90.")
        private int days = 90;

        @Override
        protected void run(AdminClient admin) throws RequestFailedException {
            RoleCommands.require(
                    days >= 1 && days <= CreateToken.MAX_DAYS,
                    "--days must be between 1 and " + CreateToken.MAX_DAYS + ", not " + days + ".");
            CreatedToken token =
                    admin.post("/admin/tokens", new CreateToken(user, Optional.of(days)), CreatedToken.class);
            out.print(token.token(), token);
            if (!out.isJson()) {
                out.note("The token expires in " + days
                        + " days and cannot be shown again. Revoke it with 'quorate token delete " + token.id() + "'.");
            }
        }
    }

    @Command(name = "list", description = "Lists the tokens with their users and expiry times. Secrets are not stored.")
    static final class ListTokens extends AdminCommand {
        @Override
        protected void run(AdminClient admin) throws RequestFailedException {
            Map<String, AdminApi.Access.Token> tokens = admin.access().tokens();
            Table table = new Table("ID", "USER", "EXPIRES");
            tokens.forEach((id, token) -> table.row(id, token.user(), token.ends()));
            out.print(table.toString(), tokens);
        }
    }

    @Command(name = "delete", description = "Revokes a token.")
    static final class Delete extends AdminCommand {
        @Parameters(index = "0", paramLabel = "ID", description = "The token's ID, from 'quorate token list'.")
        private String id = "";

        @Override
        protected void run(AdminClient admin) throws RequestFailedException {
            admin.delete("/admin/tokens/" + Urls.encode(id));
            out.print("revoked token " + id, Map.of("deleted", id));
        }
    }
}
