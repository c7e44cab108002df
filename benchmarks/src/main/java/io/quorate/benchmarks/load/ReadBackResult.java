package io.quorate.benchmarks.load;

import java.util.List;

/**
 * The result of reading back acknowledged writes.
 *
 * @param read the number of keys read
 * @param lost the number of keys that are missing or older than an acknowledged write
 * @param examples descriptions of some lost writes
 */
public record ReadBackResult(int read, int lost, List<String> examples) {
    public ReadBackResult {
        examples = List.copyOf(examples);
    }

    public String text() {
        String counts = lost == 0
                ? "%,d keys read back: no acknowledged write was lost".formatted(read)
                : "LOST: %,d of %,d keys read back are missing an acknowledged write".formatted(lost, read);
        return String.join(System.lineSeparator() + "  ", counts, String.join(System.lineSeparator() + "  ", examples))
                .strip();
    }
}
