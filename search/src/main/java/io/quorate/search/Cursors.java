package io.quorate.search;

import io.quorate.core.port.SearchEngine;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import io.quorate.redis.search.IndexInfo;
import io.quorate.search.aggregate.Aggregation;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** The results of {@code FT.AGGREGATE} that clients read in parts, at the leader that has computed them. Thread-safe. */
final class Cursors {
    private static final int MAX_CURSORS = 4_096;

    /** Scripts and JavaScript clients represent an ID up to this size exactly. */
    private static final long MAX_ID = 1L << 52;

    private record Cursor(
            DerivedIndex index, String user, Aggregation result, int position, int count, long endNanos) {}

    private final long maxBytes;
    private final Map<Long, Cursor> open = new HashMap<>();

    Cursors(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Returns the whole result, or its first rows and a cursor if the command asks for one. */
    Reply reply(DerivedIndex index, SearchEngine.Query query, Aggregation result) throws CommandException {
        return result.cursor().isEmpty()
                ? result.reply()
                : open(new Cursor(
                        index,
                        query.scope().user(),
                        result,
                        0,
                        result.cursor().get().count(),
                        0));
    }

    private synchronized Reply open(Cursor cursor) throws CommandException {
        expire();
        long bytes = open.values().stream()
                .mapToLong(each -> each.result().memoryBytes())
                .sum();
        if (cursor.count() <= cursor.result().rows().size()
                && (open.size() == MAX_CURSORS || bytes + cursor.result().memoryBytes() > maxBytes)) {
            throw new CommandException(
                    "OOM a leader keeps at most " + MAX_CURSORS + " cursors, whose rows have at most " + maxBytes
                            + " bytes: load fewer fields, or delete cursors with FT.CURSOR DEL");
        }
        return read(ThreadLocalRandom.current().nextLong(1, MAX_ID), cursor, cursor.count());
    }

    /** Runs {@code FT.CURSOR}. */
    synchronized Reply run(DerivedIndex index, SearchEngine.Query query) throws CommandException {
        Arguments command = query.command();
        boolean reads = command.keyword(1).equals("READ");
        if (!reads && !command.keyword(1).equals("DEL")) {
            throw Errors.subcommand("FT.CURSOR", command.at(1));
        }
        boolean hasCount = reads && command.count() == 6 && command.keyword(4).equals("COUNT");
        if (command.count() != 4 && !hasCount) {
            throw Errors.syntax();
        }
        long id = Arguments.number(command.at(3)).orElseThrow(() -> new CommandException("Bad cursor ID"));
        long count = hasCount ? command.integer(5) : 0;
        Cursor cursor = open.get(id);
        if (cursor == null
                || !cursor.index().equals(index)
                || !cursor.user().equals(query.scope().user())
                || cursor.endNanos() - System.nanoTime() < 0) {
            throw new CommandException(reads ? "Cursor not found, id: " + id : "Cursor does not exist");
        }
        open.remove(id);
        if (reads && query.isRetry()) {
            throw new CommandException("Cursor not found: it was deleted, because a reply may have been lost");
        }
        return reads
                ? read(id, cursor, count > 0 ? Math.clamp(count, 1, Integer.MAX_VALUE) : cursor.count())
                : Reply.OK;
    }

    private Reply read(long id, Cursor cursor, int count) {
        Aggregation result = cursor.result();
        boolean continues = count <= result.rows().size() - cursor.position();
        if (continues) {
            long idleNanos =
                    TimeUnit.MILLISECONDS.toNanos(result.cursor().orElseThrow().maxIdleMillis());
            open.put(
                    id,
                    new Cursor(
                            cursor.index(),
                            cursor.user(),
                            result,
                            cursor.position() + count,
                            count,
                            System.nanoTime() + idleNanos));
        }
        return Reply.array(result.reply(cursor.position(), count), new Reply.Int(continues ? id : 0));
    }

    synchronized IndexInfo.CursorCounts count(DerivedIndex index) {
        expire();
        long own = open.values().stream()
                .filter(cursor -> cursor.index().equals(index))
                .count();
        return new IndexInfo.CursorCounts(own, open.size(), MAX_CURSORS);
    }

    synchronized void expire() {
        open.values().removeIf(cursor -> cursor.endNanos() - System.nanoTime() < 0);
    }

    synchronized void closeAll(DerivedIndex index) {
        open.values().removeIf(cursor -> cursor.index().equals(index));
    }
}
