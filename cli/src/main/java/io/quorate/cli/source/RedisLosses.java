package io.quorate.cli.source;

import io.quorate.api.Bytes;
import io.quorate.cli.Printable;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.SafeEncoder;

/** Finds the keys of a Redis server that an import writes, but cannot keep as they are. Not thread-safe. */
public final class RedisLosses {
    private static final int STEP_FIELDS = 1_000;
    private static final int MAX_NAMED_KEYS = 5;
    private static final Bytes HYPERLOGLOG_MAGIC = Bytes.utf8("HYLL");
    private static final int HYPERLOGLOG_HEADER_BYTES = 16;

    /** What happens to a key. */
    public enum Loss {
        FIELD_TTL("the TTLs of hash fields are not imported, so those fields no longer expire"),
        UNKNOWN_FIELD_TTL("the server denied HPTTL, so it is unknown whether hash fields have lost their TTLs"),
        HYPERLOGLOG("HyperLogLogs are imported as strings, and PFADD and PFCOUNT are not supported"),
        OTHER_DATABASE("keys that have the prefix of another imported database become keys of that database");

        private final String text;

        Loss(String text) {
            this.text = text;
        }
    }

    private static final class Tally {
        final List<String> named = new ArrayList<>();
        long keys;
    }

    private final Jedis redis;
    private final Map<Loss, Tally> tallies = new EnumMap<>(Loss.class);

    /** Redis before 7.4 and Valkey before 9 have no TTLs on fields, and reject the command that reads them. */
    private boolean mayHaveFieldTtls = true;

    public RedisLosses(Jedis redis) {
        this.redis = redis;
    }

    public void add(Loss loss, byte[] key) {
        Tally tally = tallies.computeIfAbsent(loss, _ -> new Tally());
        if (++tally.keys <= MAX_NAMED_KEYS) {
            tally.named.add(Printable.of(Bytes.wrap(key).toString()));
        }
    }

    public void checkString(byte[] key, Bytes value) {
        if (value.length() > HYPERLOGLOG_HEADER_BYTES && value.startsWith(HYPERLOGLOG_MAGIC)) {
            add(Loss.HYPERLOGLOG, key);
        }
    }

    /** Asks the server whether any of these fields of a hash has a TTL. */
    public void checkHash(byte[] key, Iterator<byte[]> fields) {
        try {
            while (mayHaveFieldTtls && fields.hasNext()) {
                if (anyHasTtl(key, fields)) {
                    add(Loss.FIELD_TTL, key);
                    return;
                }
            }
        } catch (JedisDataException error) {
            String message = String.valueOf(error.getMessage());
            if (message.startsWith("ERR unknown command")) {
                mayHaveFieldTtls = false;
            } else if (!message.startsWith("WRONGTYPE")) {
                add(Loss.UNKNOWN_FIELD_TTL, key);
            }
        }
    }

    /** Checks the next fields, few enough not to block the server. */
    private boolean anyHasTtl(byte[] key, Iterator<byte[]> fields) {
        List<byte[]> arguments = new ArrayList<>();
        while (arguments.size() < STEP_FIELDS && fields.hasNext()) {
            arguments.add(fields.next());
        }
        byte[] count = SafeEncoder.encode(Integer.toString(arguments.size()));
        arguments.addAll(0, List.of(key, SafeEncoder.encode("FIELDS"), count));
        return redis.sendCommand(Command.HPTTL, arguments.toArray(byte[][]::new)) instanceof List<?> ttls
                && ttls.stream().anyMatch(ttl -> ttl instanceof Long millis && millis >= 0);
    }

    /** Returns one warning for each kind of loss, with its first keys. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        tallies.forEach((loss, tally) -> warnings.add("Warning: " + loss.text + ". Affected keys: "
                + String.join(", ", tally.named)
                + (tally.keys > MAX_NAMED_KEYS ? " and " + (tally.keys - MAX_NAMED_KEYS) + " more." : ".")));
        return warnings;
    }
}
