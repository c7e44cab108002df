package io.quorate.cli.command;

import io.quorate.cli.CommandRefusedException;
import io.quorate.cli.client.AnswerRefusedException;
import io.quorate.cli.client.ClusterClient;
import io.quorate.server.config.SettingsRefusedException;

/** A verb that asks the controllers of a running cluster and prints what they say. */
public abstract class ClientVerb extends AskingVerb {
    /** Asks the controllers and prints the answer. */
    protected abstract void run(ClusterClient client, Output out)
            throws AnswerRefusedException, CommandRefusedException;

    @Override
    protected void ask(ControllerOption controller, Output out)
            throws AnswerRefusedException, CommandRefusedException, SettingsRefusedException {
        try (ClusterClient client = controller.client()) {
            run(client, out);
        }
    }
}
