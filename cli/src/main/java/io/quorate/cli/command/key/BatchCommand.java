package io.quorate.cli.command.key;

import io.quorate.api.Command;
import io.quorate.api.Problem;
import io.quorate.cli.command.KeyCalls;
import io.quorate.client.BatchItem;
import io.quorate.client.BatchItemResult;
import io.quorate.client.QuorateClient;
import io.quorate.client.transaction.CommitResult;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;
import io.quorate.transfer.admin.RequestFailedException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate batch}: runs the writes and reads in a file. */
@picocli.CommandLine.Command(
        name = "batch",
        description = {
            "Runs the writes and reads in a file, and prints the outcome of each.",
            "The file contains a sequence of JSON items, or the body of a POST /batch. Up to 128 items"
                    + " are sent per request, and each succeeds or fails independently. A body with"
                    + " \"atomic\":true is applied all or nothing, on keys of any partitions.",
            "The exit code is that of the first item that failed."
        })
public final class BatchCommand extends KeyClientCommand {
    /** After one of these failures, the remaining items are not sent. */
    private static final Set<Integer> FATAL_EXIT_CODES =
            Set.of(ExitCode.UNREACHABLE, ExitCode.UNKNOWN, Problem.DISK_FULL.exitCode());

    private static final String CHANGED = "The file changed while it was being sent; only the items above were sent.";

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "FILE",
            description = "Lines such as {\"op\":\"put\",\"key\":\"a\",\"value\":\"1\"}; - for standard input."
                    + " Default: -.")
    private String file = "-";

    @Option(
            names = "--idempotency-key",
            paramLabel = "TEXT",
            description = "Makes the batch idempotent: repeating it with the same key and items returns the"
                    + " original outcomes and changes nothing. Default: a random key.")
    private @Nullable String idempotencyKey;

    @Option(names = "--atomic", description = "Applies all items of the file, at most 128, as one transaction.")
    private boolean atomic;

    @Override
    void run(QuorateClient client) throws CommandFailedException {
        ValueFile.Repeatable content = new ValueFile(file).repeatable();
        long requests = BatchInput.validate(content, atomic);
        if (idempotencyKey != null && requests > 1) {
            throw CommandFailedException.usage("--idempotency-key applies to a single batch, but " + file + " contains "
                    + requests + ". Nothing was sent.");
        }
        Optional<RequestFailedException> firstFailure = Optional.empty();
        try (BatchInput input = new BatchInput(content, atomic, CHANGED)) {
            for (long left = requests; left > 0; left--) {
                BatchInput.Request request = input.next().orElseThrow(() -> CommandFailedException.usage(CHANGED));
                Optional<RequestFailedException> failure = request.atomic()
                        ? sendAtomic(client, request.commands())
                        : sendIndependent(client, request.items());
                firstFailure = firstFailure.or(() -> failure);
                if (failure.filter(why -> FATAL_EXIT_CODES.contains(why.exitCode()))
                                .isPresent()
                        && left > 1) {
                    out.note("The remaining items were not sent.");
                    break;
                }
            }
        }
        if (firstFailure.isPresent()) {
            throw firstFailure.get();
        }
    }

    /** Returns the first failure. */
    private Optional<RequestFailedException> sendIndependent(QuorateClient client, List<BatchItem> items)
            throws RequestFailedException {
        List<BatchItemResult> results = KeyCalls.batch(client, items, Optional.ofNullable(idempotencyKey));
        Optional<RequestFailedException> firstFailure = Optional.empty();
        for (int i = 0; i < items.size(); i++) {
            ItemLine line = ItemLine.of(items.get(i), results.get(i));
            out.print(line.text(), line.json());
            firstFailure = firstFailure.or(line::failure);
        }
        return firstFailure;
    }

    private Optional<RequestFailedException> sendAtomic(QuorateClient client, List<Command> commands) {
        try {
            CommitResult.Applied applied = KeyCalls.commit(client, commands, Optional.ofNullable(idempotencyKey));
            for (int i = 0; i < commands.size(); i++) {
                ItemLine line = ItemLine.of(commands.get(i), applied.items().get(i));
                out.print(line.text(), line.json());
            }
            return Optional.empty();
        } catch (RequestFailedException failure) {
            return Optional.of(failure);
        }
    }
}
