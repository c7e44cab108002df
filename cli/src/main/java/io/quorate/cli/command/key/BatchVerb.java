package io.quorate.cli.command.key;

import io.quorate.api.Command;
import io.quorate.api.Problem;
import io.quorate.cli.CommandRefusedException;
import io.quorate.cli.ExitCode;
import io.quorate.cli.client.AnswerRefusedException;
import io.quorate.cli.client.KeyClient;
import io.quorate.cli.command.Output;
import io.quorate.client.AtomicResult;
import io.quorate.client.BatchItem;
import io.quorate.client.BatchItemResult;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate batch}: several writes and reads at once. */
@picocli.CommandLine.Command(
        name = "batch",
        description = {
            "Carries out the writes and reads in a file, and prints the outcome of each.",
            "The file holds items, one JSON object after another, or the body of a POST /batch. Items are"
                    + " sent up to 128 at a time, and each is done on its own; with \"atomic\":true in a body, either"
                    + " all are done or none.",
            "The exit code is that of the first item that was not done."
        })
public final class BatchVerb extends KeyClientVerb {
    /** After these there is no use in sending more. */
    private static final Set<Integer> ENDS_ALL =
            Set.of(ExitCode.UNREACHED, ExitCode.UNKNOWN, Problem.DISK_FULL.exitCode());

    private static final String CHANGED = "The file changed while it was sent; only the items above were sent.";

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "FILE",
            description =
                    "Lines such as {\"op\":\"put\",\"key\":\"a\",\"value\":\"1\"}; - for the standard input. Default:"
                            + " -.")
    private String file = "-";

    @Option(
            names = "--idempotency-key",
            paramLabel = "TEXT",
            description =
                    "Names the batch: sending it again with the same text and items returns the first outcomes and"
                            + " changes nothing. Default: a new name.")
    private @Nullable String idempotencyKey;

    @Override
    void run(KeyClient client, Output out) throws AnswerRefusedException, CommandRefusedException {
        ValueFile.Repeatable content = new ValueFile(file).repeatable();
        long parts = BatchInput.check(content);
        if (idempotencyKey != null && parts > 1) {
            throw CommandRefusedException.usage(
                    "--idempotency-key names one batch, and " + file + " holds " + parts + ". Nothing was sent.");
        }
        Optional<AnswerRefusedException> first = Optional.empty();
        try (BatchInput input = new BatchInput(content, CHANGED)) {
            for (long left = parts; left > 0; left--) {
                BatchInput.Part part = input.next().orElseThrow(() -> CommandRefusedException.usage(CHANGED));
                Optional<AnswerRefusedException> failure = send(client, part, out);
                first = first.or(() -> failure);
                if (failure.filter(why -> ENDS_ALL.contains(why.exitCode())).isPresent() && left > 1) {
                    out.note("The items after these were not sent.");
                    break;
                }
            }
        }
        if (first.isPresent()) {
            throw first.get();
        }
    }

    /** Sends a part of the input and answers its first failure. */
    private Optional<AnswerRefusedException> send(KeyClient client, BatchInput.Part part, Output out)
            throws AnswerRefusedException {
        return switch (part) {
            case BatchInput.Part.Items(List<BatchItem> items) -> each(client, items, out);
            case BatchInput.Part.Together(List<Command> commands) -> together(client, commands, out);
        };
    }

    private Optional<AnswerRefusedException> each(KeyClient client, List<BatchItem> items, Output out)
            throws AnswerRefusedException {
        List<BatchItemResult> results = client.batch(items, Optional.ofNullable(idempotencyKey));
        Optional<AnswerRefusedException> first = Optional.empty();
        for (int i = 0; i < items.size(); i++) {
            ItemLine line = ItemLine.of(items.get(i), results.get(i));
            out.print(line.text(), line.json());
            first = first.or(line::failure);
        }
        return first;
    }

    private Optional<AnswerRefusedException> together(KeyClient client, List<Command> commands, Output out) {
        try {
            AtomicResult.Applied applied = client.atomicBatch(commands, Optional.ofNullable(idempotencyKey));
            for (int i = 0; i < commands.size(); i++) {
                ItemLine line = ItemLine.of(commands.get(i), applied, i);
                out.print(line.text(), line.json());
            }
            return Optional.empty();
        } catch (AnswerRefusedException refused) {
            return Optional.of(refused);
        }
    }
}
