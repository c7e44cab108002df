package io.quorate.cli.command.key;

import io.quorate.cli.CommandRefusedException;
import io.quorate.cli.client.AnswerRefusedException;
import io.quorate.cli.client.KeyClient;
import io.quorate.cli.command.AskingVerb;
import io.quorate.cli.command.ControllerOption;
import io.quorate.cli.command.Output;
import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateClientBuilder;
import io.quorate.server.config.SettingsRefusedException;
import java.util.function.Consumer;
import picocli.CommandLine.Mixin;

/** A verb that goes through the Java client. */
abstract class KeyClientVerb extends AskingVerb {
    @Mixin
    private WorkerOption worker = new WorkerOption();

    /** Asks through the client and prints the answer. */
    abstract void run(KeyClient client, Output out) throws AnswerRefusedException, CommandRefusedException;

    /** Runs the command with a client that has the default settings. */
    void run(ControllerOption controller, Output out)
            throws AnswerRefusedException, CommandRefusedException, SettingsRefusedException {
        try (KeyClient client = new KeyClient(client(controller, _ -> {}))) {
            run(client, out);
        }
    }

    QuorateClient client(ControllerOption controller, Consumer<QuorateClientBuilder> settings)
            throws AnswerRefusedException, CommandRefusedException, SettingsRefusedException {
        return worker.client(controller, settings);
    }

    @Override
    protected void ask(ControllerOption controller, Output out)
            throws AnswerRefusedException, CommandRefusedException, SettingsRefusedException {
        try {
            run(controller, out);
        } catch (AnswerRefusedException refused) {
            throw worker.advised(refused);
        }
    }
}
