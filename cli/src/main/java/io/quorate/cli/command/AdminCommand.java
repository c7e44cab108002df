package io.quorate.cli.command;

import io.quorate.cli.CommandFailedException;
import io.quorate.cli.client.AdminClient;
import io.quorate.cli.client.RequestFailedException;
import io.quorate.server.config.InvalidSettingsException;

/** A command that uses the admin API of a running cluster. */
public abstract class AdminCommand extends RemoteCommand {
    protected abstract void run(AdminClient admin, Output out)
            throws RequestFailedException, CommandFailedException, InvalidSettingsException;

    @Override
    protected void execute(ControllerOption cluster, Output out)
            throws RequestFailedException, CommandFailedException, InvalidSettingsException {
        try (AdminClient admin = new AdminClient(cluster.client())) {
            run(admin, out);
        }
    }
}
