package io.quorate.search.aggregate;

import io.quorate.core.redis.CommandException;
import io.quorate.search.index.Corpus;
import io.quorate.search.query.Matches;

/** The time and memory of one aggregation. The corpus is charged for the peak of the memory that the stages keep. */
final class Budget {
    /** Memory is reserved in portions, because a reservation may contend with other queries. */
    private static final int PORTION_BYTES = 8 << 10;

    private final Corpus corpus;
    private final Matches matches;
    private long spareBytes;

    Budget(Corpus corpus, Matches matches) {
        this.matches = matches;
        this.corpus = corpus;
    }

    void checkTime() throws CommandException {
        matches.checkDeadline();
    }

    /** Accounts for memory that is now kept or, if the number is negative, no longer kept. */
    void keep(long bytes) throws CommandException {
        spareBytes -= bytes;
        if (spareBytes < 0) {
            corpus.hold(PORTION_BYTES - spareBytes);
            spareBytes = PORTION_BYTES;
        }
    }

    /** Memory that a stage needs for one row at a time. */
    final class Scratch {
        private long peakBytes;

        void use(long bytes) throws CommandException {
            keep(Math.max(0, bytes - peakBytes));
            peakBytes = Math.max(peakBytes, bytes);
        }
    }
}
