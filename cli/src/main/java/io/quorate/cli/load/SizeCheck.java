package io.quorate.cli.load;

import io.quorate.cli.Pause;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.message.KeyCounts;
import io.quorate.server.config.Setting;
import io.quorate.server.config.Settings;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Ends a load whose data the node would evict at once, or to which it could add nothing (ADR 128).
 *
 * @param counts counts all databases with every acknowledged write; empty while they are being recounted
 */
public record SizeCheck(SizeLimit maxmemory, Supplier<Optional<List<KeyCounts>>> counts) {
    /** The pages that a replay has trimmed or deleted are removed in the background, and count until then. */
    private static final long PAUSE_MILLIS = 1_000;

    private static final int MAX_COUNTS = 600;

    /** Returns the check for the limit that a node gives to the cluster that it creates. */
    public static SizeCheck of(Settings settings, Supplier<Optional<List<KeyCounts>>> counts) {
        return new SizeCheck(
                new SizeLimit(
                        0,
                        settings.isGiven(Setting.MAXMEMORY)
                                ? SizeLimit.supported(settings.bytes(Setting.MAXMEMORY))
                                : 0,
                        SizeLimit.Policy.parse(settings.text(Setting.MAXMEMORY_POLICY))
                                .orElse(SizeLimit.Policy.NOEVICTION)),
                counts);
    }

    void run() throws IOException {
        long previous = Long.MAX_VALUE;
        for (int count = 0; maxmemory.maxBytes() > 0; count++) {
            if (count == MAX_COUNTS || (count > 0 && !Pause.millis(PAUSE_MILLIS))) {
                throw new IOException("the size of the loaded data cannot be counted");
            }
            Optional<Long> bytes = counts.get().map(SizeCheck::largestDatabase);
            if (bytes.filter(maxmemory::holds).isPresent()) {
                return;
            } else if (bytes.isPresent() && bytes.get() >= previous) {
                throw tooLarge(bytes.get());
            }
            previous = bytes.orElse(previous);
        }
    }

    private static long largestDatabase(List<KeyCounts> counts) {
        return counts.stream()
                .filter(each -> each.owner() > 0)
                .mapToLong(KeyCounts::bytes)
                .max()
                .orElse(0);
    }

    private LoadException tooLarge(long bytes) {
        return new LoadException(String.format(
                Locale.ROOT,
                "Redis's data needs a maxmemory of %1$dmb: a database takes %2$,d bytes, so with %3$,d the node would %4$s."
                        + " Set 'maxmemory %1$dmb', or for 'quorate serve' --maxmemory %1$dMiB, and start again.",
                SizeLimit.mebibytesFor(bytes),
                bytes,
                maxmemory.maxBytes(),
                maxmemory.policy().mayEvict(true) ? "evict keys" : "refuse writes"));
    }
}
