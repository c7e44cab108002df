package io.quorate.http.message;

import io.quorate.api.Bytes;
import io.quorate.api.Consistency;
import io.quorate.api.Limits;
import io.quorate.api.Problem;
import io.quorate.api.ReadOutcome;
import io.quorate.api.Revision;
import io.quorate.api.ScanOutcome;
import io.quorate.api.ScanRequest;
import io.quorate.core.collection.BytePacker;
import io.quorate.core.key.Database;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.core.wire.CopyCommandsV1;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Pagination cursors, in URL-safe Base64. */
public final class Cursors {
    private static final byte SHARDED = 1;
    private static final byte UNSHARDED = 2;

    private Cursors() {}

    /**
     * Encodes the lower bound of the next page. It is inclusive for {@code /kv}, and exclusive for {@code /keys}.
     *
     * <pre>cursor = (1 | 2 databaseCode:u8) positionAmongNames</pre>
     */
    public static String ofNext(Bytes stored) {
        Database database = Database.of(stored);
        byte[] head = database.isSharded() ? new byte[] {SHARDED} : new byte[] {UNSHARDED, (byte) database.code()};
        Bytes cursor = BytePacker.join(List.of(Bytes.wrap(head), database.namePrefix(stored)));
        return Base64.getUrlEncoder().withoutPadding().encodeToString(cursor.toArray());
    }

    /** Returns the lower bound of the requested page; empty for the first page. */
    public static Bytes next(Optional<String> text) {
        return text.map(Cursors::decode).map(Cursors::position).orElse(Bytes.EMPTY);
    }

    private static Bytes position(Bytes cursor) {
        int head = cursor.isEmpty() ? 0 : cursor.at(0);
        if ((head != SHARDED && head != UNSHARDED) || cursor.length() < head) {
            throw invalid();
        }
        Database database = Database.ALL.get(head == SHARDED ? 0 : Byte.toUnsignedInt(cursor.at(1)));
        Bytes position = database.storedPrefix(cursor.slice(head, cursor.length()));
        if (position.length() > Limits.MAX_STORED_KEY_BYTES + 1) {
            throw invalid();
        }
        return position;
    }

    private static Bytes decode(String text) {
        try {
            return Bytes.wrap(Base64.getUrlDecoder().decode(text));
        } catch (IllegalArgumentException malformed) {
            throw invalid();
        }
    }

    private static ProblemException invalid() {
        return ProblemException.badRequest("Invalid cursor. Restart the listing without a cursor.");
    }

    /**
     * The cursor of a listing or collection, which may name a snapshot: {@code snapshot} for a new one, or its ID, a period and
     * an ordinary cursor (ADR 86).
     *
     * @param id empty without a snapshot
     * @param position the ordinary cursor
     */
    public record Snapshot(String id, boolean isNew, Optional<String> position) {
        static final long LISTING_IDLE_MILLIS = 60_000;
        public static final long COLLECTION_IDLE_MILLIS = 15_000;

        private static final Pattern NAMED = Pattern.compile("([0-9a-f]{16})\\.(.+)?");

        public static Snapshot of(Optional<String> text) {
            Matcher named = NAMED.matcher(text.orElse(""));
            if (named.matches()) {
                return new Snapshot(named.group(1), false, Optional.ofNullable(named.group(2)));
            }
            return text.equals(Optional.of("snapshot")) ? create() : new Snapshot("", false, text);
        }

        /** Returns the cursor of a snapshot that has yet to be taken. */
        public static Snapshot create() {
            return new Snapshot(
                    HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong()), true, Optional.empty());
        }

        /** Returns the text of a later cursor. */
        public String at(String next) {
            return id.isEmpty() ? next : id + "." + next;
        }

        /** Returns what reads a partition's part of a page. For a new snapshot, it takes that instead, and reads nothing. */
        public ClientRequest request(ScanRequest scan, int partitions) {
            Arguments command = isNew
                    ? CopyCommandsV1.snapshot(id, scan.prefix(), LISTING_IDLE_MILLIS)
                    : CopyCommandsV1.at(id, CopyCommandsV1.list(scan));
            return new ClientRequest.Redis(RedisBatch.of(scan.partition(), partitions, false, List.of(command)));
        }

        /** Converts the reply to a {@link #request}, or to an ordinary scan. */
        public static ScanOutcome page(ClientReply reply) {
            if (!(reply instanceof ClientReply.Executed(RedisOutcome outcome))) {
                return ((ClientReply.Scanned) reply).outcome();
            }
            return switch (outcome) {
                case RedisOutcome.Done done ->
                    switch (done.replies().getFirst()) {
                        case Reply.Bulk(Bytes page) -> CopyCommandsV1.decode(page);
                        case Reply.Simple _ ->
                            new ScanOutcome.Page(
                                    List.of(),
                                    0,
                                    Optional.empty(),
                                    new ReadOutcome.Served("", "", Consistency.LINEARIZABLE, Revision.NONE));
                        default ->
                            new ScanOutcome.NotServed(Problem.POSITION_GONE, "the leader does not have the snapshot");
                    };
                case RedisOutcome.NotServed(Problem problem, String detail) ->
                    new ScanOutcome.NotServed(problem, detail);
                default -> new ScanOutcome.NotServed(Problem.DEADLINE, "the leader did not respond in time");
            };
        }
    }
}
