package io.quorate.transfer.load;

import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.message.KeyCounts;
import io.quorate.platform.threads.Pause;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Ends a load whose data the node would evict at once, or to which it could add nothing (ADR 84). Both suppliers return empty
 * while they cannot tell.
 *
 * @param limits the settings that hold once the node serves
 * @param counts counts all databases, with every acknowledged write
 */
public record SizeCheck(Supplier<Optional<RedisConfig>> limits, Supplier<Optional<List<KeyCounts>>> counts) {
    /** The pages that a replay has trimmed or deleted are removed in the background, and count until then. */
    private static final long PAUSE_MILLIS = 1_000;

    private static final int MAX_ATTEMPTS = 600;

    void run() throws IOException {
        long previousBytes = Long.MAX_VALUE;
        for (int attempt = 0; attempt < MAX_ATTEMPTS && (attempt == 0 || Pause.millis(PAUSE_MILLIS)); attempt++) {
            RedisConfig config = limits.get().orElse(null);
            if (config != null && config.limits().stream().allMatch(limit -> limit.maxBytes() == 0)) {
                return;
            }
            List<KeyCounts> sizes = config == null ? null : counts.get().orElse(null);
            if (config == null || sizes == null) {
                continue;
            }
            Optional<KeyCounts> largest = sizes.stream()
                    .filter(each -> !config.limitOf(each.database()).holds(each.bytes()))
                    .max(Comparator.comparingLong(KeyCounts::bytes));
            if (largest.isEmpty()) {
                return;
            } else if (largest.get().bytes() >= previousBytes) {
                throw tooLarge(config, largest.get());
            }
            previousBytes = largest.get().bytes();
        }
        throw new IOException("the size of the loaded data cannot be counted");
    }

    private static LoadException tooLarge(RedisConfig config, KeyCounts size) {
        SizeLimit limit = config.limitOf(size.database());
        return new LoadException(String.format(
                Locale.ROOT,
                "Redis's data needs a maxmemory of %1$dmb: database %2$d takes %3$,d bytes, and with its limit of %4$,d the node"
                        + " would %5$s. "
                        + (config.hasOwnLimit(size.database())
                                ? "Start the node without these files, run 'quorate database limit %2$d %1$dMiB', and restore again."
                                : "Set 'maxmemory %1$dmb', or for 'quorate serve' --maxmemory %1$dMiB, and start again."),
                SizeLimit.mebibytesFor(size.bytes()),
                config.numbering().number(size.database()),
                size.bytes(),
                limit.maxBytes(),
                limit.policy().mayEvict(true) ? "evict keys" : "refuse writes"));
    }
}
