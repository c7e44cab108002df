package io.quorate.cli.command;

import io.quorate.cli.CommandFailedException;
import io.quorate.cli.client.ClusterClient;
import io.quorate.cli.client.RequestFailedException;
import io.quorate.server.config.InvalidSettingsException;

/** A command that sends requests to the controllers of a running cluster. */
public abstract class ClientCommand extends RemoteCommand {
    /** Sends the requests and prints the result. */
    protected abstract void run(ClusterClient client, Output out) throws RequestFailedException, CommandFailedException;

    @Override
    protected void execute(ControllerOption controller, Output out)
            throws RequestFailedException, CommandFailedException, InvalidSettingsException {
        try (ClusterClient client = controller.client()) {
            run(client, out);
        }
    }
}
