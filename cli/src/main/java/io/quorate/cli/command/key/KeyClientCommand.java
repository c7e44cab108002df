package io.quorate.cli.command.key;

import io.quorate.cli.command.ControllerOption;
import io.quorate.cli.command.KeyClient;
import io.quorate.cli.command.Output;
import io.quorate.cli.command.RemoteCommand;
import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateClientBuilder;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.transfer.admin.RequestFailedException;
import java.time.Duration;
import java.util.function.Consumer;
import picocli.CommandLine.Mixin;

/** A command that uses the Java client and accepts {@code --worker}. */
abstract class KeyClientCommand extends RemoteCommand {

    /** Enough for one attempt with the largest value. */
    private static final Duration FILE_TIMEOUT = Duration.ofSeconds(15);

    @Mixin
    private WorkerOption worker = new WorkerOption();

    @Mixin
    DatabaseOption database = new DatabaseOption();

    /** Sends the requests and prints the result. */
    abstract void run(KeyClient client, Output out) throws CommandFailedException;

    /** Runs the command with a client that has the default settings. */
    void run(ControllerOption controller, Output out) throws CommandFailedException {
        try (KeyClient client = new KeyClient(client(controller, builder -> {
            if (transfersFile()) {
                builder.deadline(FILE_TIMEOUT.multipliedBy(2)).attemptTimeout(FILE_TIMEOUT);
            }
        }))) {
            run(client, out);
        }
    }

    boolean transfersFile() {
        return false;
    }

    QuorateClient client(ControllerOption controller, Consumer<QuorateClientBuilder> settings)
            throws CommandFailedException {
        return worker.client(controller, settings);
    }

    @Override
    protected void execute(ControllerOption controller, Output out) throws CommandFailedException {
        try {
            database.resolve(controller);
            run(controller, out);
        } catch (RequestFailedException failure) {
            throw worker.withAdvice(failure);
        }
    }
}
