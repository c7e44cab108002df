package io.quorate.core.redis;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.SizeLimit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The commands that workers send themselves, as far as the core creates or recognizes them. No client can call them.
 */
public final class InternalCommands {
    /** The pages of this many fields fit into a short budget. */
    public static final int MAX_SWEPT_FIELDS = 256;

    /** Deletes a database's keys in one partition. Only a gateway sends it, because ALLOW_FLUSH is its setting. */
    public static final AtomicCommand FLUSH = new Arguments(List.of(Bytes.utf8("FLUSHDB")));

    public static final String SWEEP_FIELDS = "QUORATE.HSWEEP";
    public static final String FUNCTIONS = "QUORATE.FUNCTIONS";
    public static final String EVICT = "QUORATE.FREE";
    public static final String UNMARK = "QUORATE.UNMARK";
    public static final String UPLOAD = "QUORATE.WRITE";

    /** With the next two, the commands of redelivery (ADR 55). */
    public static final String POP = "QUORATE.POP";

    public static final String CONFIRM = "QUORATE.CONFIRM";
    public static final String SWEEP = "QUORATE.SWEEP";

    private static final int POP_INDEX = 3;
    private static final List<Bytes> HOUSEKEEPING = List.of(Bytes.utf8(CONFIRM), Bytes.utf8(SWEEP));
    private static final List<String> MAINTENANCE = List.of(SWEEP_FIELDS, FUNCTIONS, EVICT, UNMARK, CONFIRM, SWEEP);

    private InternalCommands() {}

    /** Whether a command runs in a read-only database too, as expiry, eviction and redelivery do. */
    public static boolean isMaintenance(AtomicCommand command) {
        return command instanceof Arguments own && MAINTENANCE.contains(own.keyword(0));
    }

    /** Whether a request is a gateway's own, and so needs no permission. */
    public static boolean isHousekeeping(RedisBatch request) {
        for (AtomicCommand each : request.atomicCommands()) {
            if (each.isTransaction()
                    || !HOUSEKEEPING.contains(each.commands().getFirst().at(0))) {
                return false;
            }
        }
        return true;
    }

    /** Returns the client's command. */
    public static Arguments unwrap(Arguments command) {
        return command.keyword(0).equals(POP) ? new Arguments(command.from(POP_INDEX)) : command;
    }

    /**
     * Whether a command adds to an upload that has begun. A size limit admits it like the rest of one RESTORE. An upload
     * cannot be evicted, so those that fill a database would otherwise wait for each other until they expire.
     */
    public static boolean continuesUpload(AtomicCommand command) {
        return command instanceof Arguments arguments
                && arguments.keyword(0).equals(UPLOAD)
                && !arguments.at(2).isEmpty();
    }

    /** Returns a command that removes some expired fields of a hash, and replies with their number. */
    public static AtomicCommand sweepFields(Bytes storedKey) {
        return new Arguments(List.of(Bytes.utf8(SWEEP_FIELDS), storedKey));
    }

    /**
     * The reply of {@link #evict}.
     *
     * @param examined how many of the keys it has reached; at least one
     */
    public record Evicted(int examined, long keys, long bytes) {
        /** Returns empty for an error. */
        public static Optional<Evicted> of(Reply reply) {
            return reply instanceof Reply.Array(List<Reply> items)
                            && items.get(0) instanceof Reply.Int(long examined)
                            && items.get(1) instanceof Reply.Int(long keys)
                            && items.get(2) instanceof Reply.Int(long bytes)
                    ? Optional.of(new Evicted((int) examined, keys, bytes))
                    : Optional.empty();
        }
    }

    /** Returns a command that deletes those of the keys that the policy still allows, in order, until it has freed enough. */
    public static AtomicCommand evict(SizeLimit limit, long wantedBytes, List<Bytes> storedKeys) {
        Stream<String> head = Stream.of(
                EVICT, Integer.toString(limit.database().code()), limit.policy().name(), Long.toString(wantedBytes));
        return new Arguments(Stream.concat(
                        head.map(Bytes::utf8),
                        storedKeys.stream().map(key -> limit.database().name(key)))
                .toList());
    }

    /**
     * Returns a command that replaces the libraries of functions if they have a revision. It then replies with OK, and
     * otherwise with their revision and content.
     *
     * @param replacement nothing to keep them; no bytes for no libraries
     */
    public static AtomicCommand swapFunctions(Bytes revision, Optional<Bytes> replacement) {
        return new Arguments(Stream.concat(Stream.of(Bytes.utf8(FUNCTIONS), revision), replacement.stream())
                .toList());
    }
}
