package io.quorate.cli.command;

import io.quorate.platform.failure.CommandFailedException;
import io.quorate.transfer.admin.AdminClient;

/** A command that uses the admin API of a running cluster. */
public abstract class AdminCommand extends RemoteCommand {
    protected abstract void run(AdminClient admin) throws CommandFailedException;

    @Override
    protected void execute() throws CommandFailedException {
        try (AdminClient admin = cluster.client()) {
            run(admin);
        }
    }
}
