package io.quorate.cli.command.key;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Problem;
import io.quorate.cli.command.DatabaseOption;
import io.quorate.client.BatchItem;
import io.quorate.client.BatchItemResult;
import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateException;
import io.quorate.client.ReadResult;
import io.quorate.client.WriteOptions;
import io.quorate.client.transaction.CommitResult;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.cluster.ClusterKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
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
            "An item may name its own database, as in \"db\":0.",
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

    /** Only the first missing key is looked for in database 0. */
    private boolean hasMissed;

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
                        ? sendAtomic(client, request.entries())
                        : sendIndependent(client, request.entries());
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
    private Optional<RequestFailedException> sendIndependent(QuorateClient client, List<BatchInput.Entry> entries)
            throws CommandFailedException {
        List<BatchItem> items = entries.stream().map(BatchInput.Entry::item).toList();
        Sent sent = sent(client, entries);
        List<BatchItemResult> results = sent.client()
                .batch(sent.entries().stream().map(BatchInput.Entry::item).toList(), idempotencyKey());
        Optional<RequestFailedException> firstFailure = Optional.empty();
        for (int i = 0; i < items.size(); i++) {
            ItemLine line = ItemLine.of(items.get(i), results.get(i));
            out.print(line.text(), line.json());
            firstFailure = firstFailure.or(line::failure);
            if (results.get(i) instanceof ReadResult.Missing
                    && entries.get(i).database().isEmpty()
                    && !hasMissed) {
                hasMissed = true;
                database.keyHint(client, items.get(i).key()).ifPresent(out::note);
            }
        }
        return firstFailure;
    }

    private record Sent(QuorateClient client, List<BatchInput.Entry> entries) {}

    /** If an item has its own database, all items get their stored keys. */
    private Sent sent(QuorateClient client, List<BatchInput.Entry> entries) throws CommandFailedException {
        if (entries.stream().allMatch(each -> each.database().isEmpty())) {
            return new Sent(client, entries);
        }
        ClusterKeys keys = new ClusterKeys(client);
        List<BatchInput.Entry> stored = new ArrayList<>();
        for (BatchInput.Entry each : entries) {
            Bytes name = each.item().key();
            stored.add(each.withKey(DatabaseOption.of(each.database().or(database::number), name, keys.numbering())
                    .stored(name)));
        }
        return new Sent(keys.stored(), stored);
    }

    private String idempotencyKey() {
        return idempotencyKey == null ? UUID.randomUUID().toString() : idempotencyKey;
    }

    private Optional<RequestFailedException> sendAtomic(QuorateClient client, List<BatchInput.Entry> entries)
            throws CommandFailedException {
        Sent sent = sent(client, entries);
        List<Command> commands =
                sent.entries().stream().map(BatchInput.Entry::command).toList();
        try {
            CommitResult.Applied applied = sent.client()
                    .commit(commands, WriteOptions.defaults().idempotencyKey(idempotencyKey()))
                    .orThrow();
            for (int i = 0; i < entries.size(); i++) {
                ItemLine line =
                        ItemLine.of(entries.get(i).command(), applied.items().get(i));
                out.print(line.text(), line.json());
            }
            return Optional.empty();
        } catch (QuorateException failure) {
            return Optional.of(RequestFailedException.of(failure));
        }
    }
}
