package io.quorate.cli.command.key;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.cli.command.ShutdownHook;
import io.quorate.client.QuorateClient;
import io.quorate.client.Watch;
import io.quorate.client.WatchEndedException;
import io.quorate.client.WatchEvent;
import io.quorate.client.WatchOptions;
import io.quorate.transfer.admin.RequestFailedException;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate watch}: streams changes to keys. */
@Command(
        name = "watch",
        description = {
            "Streams changes to the keys with a prefix, until Ctrl-C.",
            "On exit, it prints the position to resume from, so that no change is missed or repeated."
        })
public final class WatchCommand extends KeyClientCommand {
    /** How long shutdown waits for a line that is blocked on a full pipe. */
    private static final long PRINT_SECONDS = 1;

    @Parameters(index = "0", arity = "0..1", paramLabel = "PREFIX", description = "The key prefix. Default: all keys.")
    private String prefix = "";

    @Option(
            names = "--from",
            paramLabel = "POSITION",
            description = "Resumes an earlier watch of the same prefix. Default: starts now.")
    private @Nullable String from;

    @Option(names = "--no-values", description = "Omits the values.")
    private boolean withoutValues;

    /** Held while a line is printed, so that the position reported at shutdown matches the output. */
    private final ReentrantLock printing = new ReentrantLock();

    /** The position of the last event that was printed. */
    private volatile @Nullable String position;

    @Override
    void run(QuorateClient client) throws RequestFailedException {
        WatchOptions options = new WatchOptions(Bytes.utf8(prefix), Optional.ofNullable(from), !withoutValues);
        try (ShutdownHook _ = ShutdownHook.graceful(this::stopOnSignal);
                Watch watch = client.watch(options)) {
            print(watch, client);
            printPosition();
        } catch (WatchEndedException ended) {
            if (position != null && !ended.why().is(Problem.POSITION_GONE)) {
                printPosition();
            }
            throw RequestFailedException.notApplied(ended.why());
        }
    }

    private void print(Watch watch, QuorateClient client) {
        ZoneId zone = ZoneId.systemDefault();
        for (WatchEvent event : watch) {
            if (position == null) {
                database.prefixHint(client, prefix).ifPresent(out::note);
            }
            printing.lock();
            try {
                if (out.isJson()) {
                    out.print("", WatchLines.json(event));
                } else if (event instanceof WatchEvent.Change change) {
                    out.line(WatchLines.text(change, zone));
                }
                if (out.isClosed()) {
                    return;
                }
                position = event.position();
            } finally {
                printing.unlock();
            }
        }
    }

    /** Never releases the lock, so that no event is printed after the position. */
    private void stopOnSignal() {
        try {
            boolean betweenLines = printing.tryLock(PRINT_SECONDS, TimeUnit.SECONDS);
            printPosition();
            if (!betweenLines) {
                out.note("The line that was being printed will be repeated.");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void printPosition() {
        String reached = position == null ? from : position;
        if (reached != null) {
            List<String> args = spec.root().commandLine().getParseResult().originalArgs();
            out.note("Position: " + reached);
            out.note("Continue with: " + ResumeCommandLine.of(args, reached));
        }
    }
}
