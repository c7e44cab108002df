package io.quorate.cli.command.key;

import io.quorate.cli.command.DatabaseOption;
import io.quorate.cli.command.RemoteCommand;
import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateClientBuilder;
import io.quorate.client.QuorateException;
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

    /** Sends the requests with the client of the database, and prints the result. It may throw what the client does. */
    abstract void run(QuorateClient client) throws CommandFailedException;

    /** Runs the command with a client that has the default settings. */
    void run() throws CommandFailedException {
        try (QuorateClient client = client(builder -> {
            if (transfersFile()) {
                builder.deadline(FILE_TIMEOUT.multipliedBy(2)).attemptTimeout(FILE_TIMEOUT);
            }
        })) {
            run(database.select(client));
        }
    }

    boolean transfersFile() {
        return false;
    }

    QuorateClient client(Consumer<QuorateClientBuilder> settings) throws CommandFailedException {
        return worker.client(cluster, settings);
    }

    @Override
    protected void execute() throws CommandFailedException {
        try {
            run();
        } catch (RequestFailedException failure) {
            throw worker.withAdvice(failure);
        } catch (QuorateException failure) {
            throw worker.withAdvice(RequestFailedException.of(failure));
        } catch (IllegalArgumentException invalid) {
            // The client rejects an argument that HTTP cannot express.
            throw RequestFailedException.badRequest(String.valueOf(invalid.getMessage()));
        }
    }
}
