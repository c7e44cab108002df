package io.quorate.transfer.key;

import static io.quorate.transfer.redis.Resp.number;

import io.quorate.api.Bytes;
import io.quorate.api.Element;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.platform.text.Printable;
import io.quorate.redis.json.JsonCommands;
import io.quorate.redis.rdb.Payload;
import io.quorate.redis.rdb.RdbException;
import io.quorate.transfer.redis.Resp;
import java.util.List;

/** What a comparison looks at in a key. It does not depend on the key's encoding, and performs no I/O. */
final class Fingerprint {
    /** Allows for the clocks of the two sides, and for sources that report only relative TTLs. */
    static final long TOLERANCE_MILLIS = 1_000;

    private static final Bytes HYPERLOGLOG = Bytes.utf8("HYLL");
    private static final int ESTIMATE_START = 8;
    private static final int ESTIMATE_END = 16;

    private final long expiresMillis;
    private final long horizonMillis;
    private String error;

    /** Empty if the key does not exist. */
    private String type = "";

    private long elements;
    private long content;
    private long fieldTimes;

    /** Keys and fields that are about to expire count as absent, because one side may have removed them already. */
    Fingerprint(KeyDump dump, long nowMillis) {
        expiresMillis = dump.expiresMillis();
        horizonMillis = nowMillis + TOLERANCE_MILLIS;
        error = dump.error();
        if (!dump.payload().isEmpty() && (expiresMillis == Record.NEVER || expiresMillis > horizonMillis)) {
            try {
                Payload.decode(dump.payload(), this::add).ifPresent(this::addString);
            } catch (RdbException e) {
                error = Printable.of(String.valueOf(e.getMessage()));
            }
        }
    }

    private void addString(Value string) {
        Bytes value = string.bytes();
        type = string.isDocument() ? JsonCommands.TYPE : "string";
        // PFCOUNT caches its estimate in the value, but not in Quorate.
        content = value.startsWith(HYPERLOGLOG) && value.length() >= ESTIMATE_END
                ? hash(0, List.of(value.view(0, ESTIMATE_START), value.view(ESTIMATE_END, value.length())))
                : value.hash(0);
    }

    /** The times and counters of a stream are left out, because they differ even between a primary and its replicas. */
    private void add(Element element) {
        List<Bytes> parts = element.parts();
        if (element.kind() == Element.Kind.EXPIRING_FIELD) {
            if (number(parts.getLast()) <= horizonMillis) {
                return;
            }
            fieldTimes += hash(0, parts);
        }
        type = element.kind().type();
        elements++;
        content += switch (element.kind()) {
            case VALUE -> hash(elements, parts);
            case MEMBER, ENTRY, CHUNK -> hash(0, parts);
            case SCORED_MEMBER ->
                hash(0, parts.getLast().toString().equals("-0") ? Resp.command(parts.getFirst(), 0) : parts);
            case STREAM_STATE, STRING_HEADER -> hash(1, parts.subList(0, 1));
            case FIELD, EXPIRING_FIELD, GROUP -> hash(2, parts.subList(0, 2));
            case PENDING -> hash(3, parts.subList(0, 3));
            case CONSUMER -> 0;
        };
    }

    private static long hash(long seed, List<Bytes> parts) {
        long hash = Bytes.utf8(Long.toString(seed)).hash(0);
        for (Bytes part : parts) {
            hash = part.hash(hash);
        }
        return hash;
    }

    /** Returns how the target's key differs from this one; an empty string if it does not. */
    String difference(Fingerprint target) {
        if (!error.isEmpty() || !target.error.isEmpty()) {
            return "unreadable (" + (error.isEmpty() ? target.error : error) + ")";
        }
        if (!type.equals(target.type)) {
            return type.isEmpty() ? "extra" : target.type.isEmpty() ? KeyDump.MISSING : "type";
        }
        if (content != target.content) {
            return "value";
        }
        return type.isEmpty()
                        || (fieldTimes == target.fieldTimes
                                && Math.abs(expiresMillis - target.expiresMillis) <= TOLERANCE_MILLIS)
                ? ""
                : "ttl";
    }
}
