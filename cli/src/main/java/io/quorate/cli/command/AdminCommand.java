package io.quorate.cli.command;

import io.quorate.cli.CommandFailedException;
import io.quorate.cli.client.AdminClient;
import io.quorate.cli.client.RequestFailedException;

/** A command that uses the admin API of a running cluster. */
public abstract class AdminCommand extends RemoteCommand {
    protected abstract void run(AdminClient admin, Output out) throws RequestFailedException, CommandFailedException;

    @Override
    protected void execute(ControllerOption cluster, Output out) throws RequestFailedException, CommandFailedException {
        try (AdminClient admin = cluster.client()) {
            run(admin, out);
        }
    }
}
