package io.quorate.search.query;

import io.quorate.core.redis.CommandException;
import io.quorate.search.index.Corpus;
import java.io.IOException;
import java.io.UncheckedIOException;

/** The limits of one query on its time, its memory and its size. */
final class Limits {

    /** Carries an error through Lucene, whose callbacks may throw only an {@link IOException}. */
    static final class Aborted extends IOException {
        final CommandException reason;

        Aborted(CommandException reason) {
            this.reason = reason;
        }
    }

    interface Work<T> {
        T run() throws IOException, CommandException;
    }

    /** The terms to which all prefixes, wildcards and fuzzy terms of a query may expand. */
    static final int MAX_EXPANSIONS = 100_000;

    /** An estimate of the heap memory of an open list of postings. */
    static final int POSTINGS_BYTES = 4_096;

    /** An estimate of the heap memory of a term or a hit, without its text. */
    static final int ITEM_BYTES = 96;

    private static final int STEPS_PER_CHECK = 64;

    private final Corpus corpus;
    private final long startNanos = System.nanoTime();
    private final long timeoutMillis;
    private int steps;
    private int expansions;

    /** @param timeoutMillis shortens the deadline of the corpus, unless it is 0 */
    Limits(Corpus corpus, long timeoutMillis) {
        this.corpus = corpus;
        this.timeoutMillis = timeoutMillis;
    }

    /** @throws UncheckedIOException if the index cannot be read */
    static <T> T run(Work<T> work) throws CommandException {
        try {
            return work.run();
        } catch (Aborted aborted) {
            throw aborted.reason;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    void checkDeadline() throws Aborted {
        if (corpus.isExpired()
                || (timeoutMillis > 0 && (System.nanoTime() - startNanos) / 1_000_000 >= timeoutMillis)) {
            throw new Aborted(new CommandException("Timeout limit was reached"));
        }
    }

    /** Counts a small piece of work, and checks the deadline now and then. */
    void step() throws Aborted {
        if (++steps % STEPS_PER_CHECK == 0) {
            checkDeadline();
        }
    }

    void hold(long bytes) throws Aborted {
        try {
            corpus.hold(bytes);
        } catch (CommandException refused) {
            throw new Aborted(refused);
        }
    }

    void countExpansion(int termBytes) throws Aborted {
        if (++expansions > MAX_EXPANSIONS) {
            throw new Aborted(CommandException.limit(
                    "ERR the query expands to more than " + MAX_EXPANSIONS + " terms: use a longer prefix or pattern"));
        }
        hold(ITEM_BYTES + (long) termBytes);
    }
}
