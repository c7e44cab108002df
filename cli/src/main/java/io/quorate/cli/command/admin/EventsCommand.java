package io.quorate.cli.command.admin;

import io.quorate.cli.command.AdminCommand;
import io.quorate.http.controller.AdminApi;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.RequestFailedException;
import picocli.CommandLine.Command;

/** {@code quorate events}. */
@Command(name = "events", description = "Shows recent failures, elections and replica moves, with their causes.")
public final class EventsCommand extends AdminCommand {
    @Override
    protected void run(AdminClient admin) throws RequestFailedException {
        for (AdminApi.Event event : admin.events()) {
            out.print(event.time() + "  " + event.what() + (event.why().isEmpty() ? "" : ": " + event.why()), event);
        }
    }
}
