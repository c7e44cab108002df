package io.quorate.core.wire;

import io.quorate.api.Bytes;
import io.quorate.api.ScanOutcome;
import io.quorate.api.ScanRequest;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Reply;
import java.util.List;
import java.util.stream.Stream;

/**
 * The Redis commands with which exports and migrations use a partition's leader (ADR 86, 87). They
 * take stored keys. A {@code key} stands for the part of its database that is in its partition.
 *
 * <pre>
 * QUORATE.SNAPSHOT id prefix idleMillis
 * QUORATE.AT       id QUORATE.LIST prefix from limit maxBytes
 * QUORATE.AT       id QUORATE.READ key cursor limit
 * QUORATE.CHANGES  key revision
 * QUORATE.READONLY key ON|OFF|NOWAIT [key ...]
 * </pre>
 *
 * <p>{@code ON} takes effect when no key of the partition is locked. {@code NOWAIT} takes effect at once, and replies with
 * those of the keys whose databases an earlier write may still change (ADR 87). Further keys must be in the
 * same partition.
 */
public final class CopyCommandsV1 {
    public static final Bytes PREFIX = Bytes.utf8("QUORATE.");
    public static final String SNAPSHOT = "QUORATE.SNAPSHOT";
    public static final String AT = "QUORATE.AT";
    public static final String LIST = "QUORATE.LIST";
    public static final String CHANGES = "QUORATE.CHANGES";
    public static final String READ_ONLY = "QUORATE.READONLY";
    public static final String NO_WAIT = "NOWAIT";

    private CopyCommandsV1() {}

    public static Arguments snapshot(String id, Bytes prefix, long idleMillis) {
        return new Arguments(List.of(text(SNAPSHOT), text(id), prefix, text(idleMillis)));
    }

    public static Arguments at(String id, Arguments read) {
        return new Arguments(Stream.concat(Stream.of(text(AT), text(id)), read.argv().stream())
                .toList());
    }

    public static Arguments list(ScanRequest scan) {
        return new Arguments(
                List.of(text(LIST), scan.prefix(), scan.from(), text(scan.limit()), text(scan.maxBytes())));
    }

    /** The reply to {@link #list}. */
    public static Reply encode(ScanOutcome page) {
        return new Reply.Bulk(ScanCodecV1.OUTCOME.encode(page));
    }

    public static ScanOutcome decode(Bytes page) {
        return ScanCodecV1.OUTCOME.read(new ByteReader(page));
    }

    private static Bytes text(Object value) {
        return Bytes.utf8(value.toString());
    }
}
