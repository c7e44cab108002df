package io.quorate.cli.command.admin;

import io.quorate.cli.command.AdminCommand;
import io.quorate.core.port.AdminRequest;
import io.quorate.http.controller.AdminApi;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.RequestFailedException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code quorate forget}. */
@Command(name = "forget", description = "Removes permanently lost workers from the cluster.")
public final class ForgetCommand extends AdminCommand {
    @Parameters(
            arity = "1..*",
            paramLabel = "ID",
            description = "The workers. They must be down and hold no replica that is still needed.")
    private List<String> workers = List.of();

    @Override
    protected void run(AdminClient admin) throws RequestFailedException {
        AdminApi.Forgotten response =
                admin.post("/admin/forget", new AdminRequest.Forget(workers), AdminApi.Forgotten.class);
        out.print("forgotten: " + String.join(", ", workers), response);
    }
}
