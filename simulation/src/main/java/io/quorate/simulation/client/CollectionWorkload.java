package io.quorate.simulation.client;

import io.quorate.simulation.client.RedisCall.Form;
import io.quorate.simulation.cluster.Feature;
import io.quorate.simulation.cluster.FeatureClient;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedWorker;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Sends calls on two collections of each type. Elements are unique, and so large that a few of them need pages. A string that
 * replaces a collection expires soon.
 */
final class CollectionWorkload extends FeatureClient {

    /** The keys that blocking pops wait for. */
    static final String QUEUE = key(Type.LIST, 0);

    static final String PRIORITY_QUEUE = key(Type.ZSET, 0);

    /** The destination of BLMOVE. */
    static final String TAKEN = key(Type.LIST, 1);

    /** A hash whose fields expire. One field does not, so that the key's existence does not depend on the sweep. */
    private static final String EXPIRING_FIELDS = RedisLog.HASH_TAG + "fields";

    private static final double SHARE = 0.12;
    private static final int MAX_IN_FLIGHT = 6;
    private static final double HTTP_WRITES = 0.1;
    private static final double FIELD_CALLS = 0.15;
    private static final int MAX_CALLS = 4;
    private static final int MAX_COMMANDS = 3;
    private static final int MAX_ELEMENTS = 6;
    private static final int MAX_PADDING = 400;
    private static final int MAX_TTL_MILLIS = 2_000;
    private static final double READS = 0.25;
    private static final double BULK = 0.03;

    /** Enough for a tree of three levels. */
    private static final int BULK_ELEMENTS = 70;

    private static final double TRIMS = 0.04;

    /** Enough for several subtrees, which a trim detaches and the leader deletes in several steps. */
    private static final int TRIMMED_ELEMENTS = 240;

    private enum Type {
        LIST,
        HASH,
        SET,
        ZSET,
        STREAM
    }

    private final RandomGenerator random;
    private final RedisConnections redis;
    private final BlockingPops blocking;
    private final List<RedisConnections.Connection> inFlight = new ArrayList<>();
    private long elements;

    CollectionWorkload(SimulatedCluster cluster, RedisConnections redis) {
        super(cluster, SHARE, Feature.COLLECTIONS);
        this.random = time.random;
        this.redis = redis;
        this.blocking = new BlockingPops(cluster);
    }

    @Override
    public void operate(SimulatedWorker worker, boolean faultFree) {
        RedisLog log = time.any(redis.shared);
        blocking.maintain(log, worker, faultFree);
        inFlight.removeIf(connection -> connection.isIdle || !connection.isOpen());
        if (faultFree || inFlight.size() < MAX_IN_FLIGHT) {
            boolean isHttp = log.database.isSharded() && time.chance(HTTP_WRITES);
            inFlight.add(redis.new Connection(worker, Feature.COLLECTIONS));
            inFlight.getLast().send(log, isHttp ? List.of(httpWrite()) : pipeline(log), faultFree);
        }
    }

    /** Checks that, without faults, blocked clients get the elements that are there, and those that are added. */
    @Override
    public void awaitEnd() {
        blocking.awaitEnd(
                (log, worker) -> redis.new Connection(worker, Feature.COLLECTIONS).send(log, List.of(refill()), true));
    }

    @Override
    public void check() {
        redis.shared.forEach(blocking::check);
    }

    static List<String> keys() {
        return Stream.of(Type.values())
                .flatMap(type -> Stream.of(key(type, 0), key(type, 1)))
                .toList();
    }

    private static String key(Type type, int number) {
        return RedisLog.HASH_TAG + type.name().toLowerCase(Locale.ROOT) + "-" + number;
    }

    /** Returns calls that mostly use one type, so that their changes merge. */
    private List<RedisCall> pipeline(RedisLog log) {
        if (random.nextDouble() < FIELD_CALLS) {
            return List.of(onFields(log), onFields(log));
        }
        if (random.nextDouble() < TRIMS) {
            return List.of(
                    call(Form.TRANSACTION, List.of(add(Type.LIST, TAKEN, TRIMMED_ELEMENTS))),
                    call(Form.SCRIPT, List.of(List.of("LTRIM", TAKEN, "0", Integer.toString(MAX_ELEMENTS)))));
        }
        Type type = anyType();
        List<RedisCall> calls = new ArrayList<>();
        for (int i = random.nextInt(MAX_CALLS); i >= 0; i--) {
            if (random.nextDouble() < READS) {
                calls.add(call(Form.READ, List.of(read(type))));
            } else {
                List<List<String>> commands = Stream.generate(() -> write(type, log))
                        .limit(1L + random.nextInt(MAX_COMMANDS))
                        .toList();
                calls.add(call(random.nextBoolean() ? Form.SCRIPT : Form.TRANSACTION, commands));
            }
        }
        return List.copyOf(calls);
    }

    private RedisCall onFields(RedisLog log) {
        String key = EXPIRING_FIELDS;
        if (random.nextBoolean()) {
            return call(Form.READ, List.of(List.of(random.nextBoolean() ? "HKEYS" : "HLEN", key)));
        }
        List<String> added = add(Type.HASH, key, 2);
        List<String> known = new ArrayList<>(log.elements(key));
        known.remove(RedisModel.ELEMENT_PREFIX);
        String field = known.isEmpty() ? added.get(2) : known.get(random.nextInt(known.size()));
        String ttl = Integer.toString(1 + random.nextInt(MAX_TTL_MILLIS));
        List<String> change = switch (random.nextInt(5)) {
            case 0 -> List.of("HPERSIST", key, "FIELDS", "1", field);
            case 1 -> List.of("HSET", key, field, "value");
            case 2 -> List.of("HDEL", key, field);
            default -> List.of("HPEXPIRE", key, ttl, "FIELDS", "1", field);
        };
        return call(
                random.nextBoolean() ? Form.SCRIPT : Form.TRANSACTION,
                List.of(
                        List.of("HSET", key, RedisModel.ELEMENT_PREFIX, "value"),
                        added,
                        List.of("HPEXPIRE", key, ttl, "FIELDS", "2", added.get(2), added.get(4)),
                        change));
    }

    private RedisCall httpWrite() {
        String token = redis.nextToken();
        return RedisCall.of(Form.HTTP, token, List.of(deleteOrExpire(key(anyType(), random.nextInt(2)), token)));
    }

    /** Replaces both queues by an element for each waiter. */
    private RedisCall refill() {
        int count = BlockingPops.MAX_WAITERS;
        return call(
                Form.TRANSACTION,
                List.of(
                        List.of("DEL", QUEUE),
                        List.of("DEL", PRIORITY_QUEUE),
                        add(Type.LIST, QUEUE, count),
                        add(Type.ZSET, PRIORITY_QUEUE, count)));
    }

    private RedisCall call(Form form, List<List<String>> commands) {
        return RedisCall.of(form, redis.nextToken(), commands);
    }

    private Type anyType() {
        return random.nextInt(3) == 0 ? Type.LIST : Type.values()[random.nextInt(Type.values().length)];
    }

    private List<String> read(Type type) {
        String key = key(type, random.nextInt(2));
        return switch (type) {
            case LIST -> List.of("LRANGE", key, "0", "-1");
            case HASH -> List.of("HKEYS", key);
            case SET -> List.of("SMEMBERS", key);
            case ZSET -> List.of("ZRANGE", key, "0", "-1");
            case STREAM -> List.of("XRANGE", key, "-", "+");
        };
    }

    private List<String> write(Type type, RedisLog log) {
        int number = random.nextInt(2);
        String key = key(type, number);
        String other = key(type, 1 - number);
        int count = 1 + random.nextInt(MAX_ELEMENTS);
        return switch (random.nextInt(24)) {
            case 0 -> deleteOrExpire(key, "text");
            case 1 -> List.of("RENAME", key, other);
            case 2 -> random.nextBoolean() ? List.of("COPY", key, other, "REPLACE") : deleteOrExpire(key, "text");
            case 3, 4, 5, 6, 7, 8, 9, 10 -> remove(type, key, other, count, log.elements(key));
            default -> add(type, key, random.nextDouble() < BULK ? BULK_ELEMENTS : count);
        };
    }

    private List<String> deleteOrExpire(String key, String text) {
        String ttl = Integer.toString(1 + random.nextInt(MAX_TTL_MILLIS));
        return switch (random.nextInt(3)) {
            case 0 -> List.of("DEL", key);
            case 1 -> List.of("SET", key, text, "PX", ttl);
            default -> List.of("PEXPIRE", key, ttl);
        };
    }

    /** An element's score is its number, so all types but lists are ordered by name. */
    private List<String> add(Type type, String key, int count) {
        List<String> command = new ArrayList<>(
                switch (type) {
                    case LIST -> List.of(random.nextBoolean() ? "LPUSH" : "RPUSH", key);
                    case HASH -> List.of("HSET", key);
                    case SET -> List.of("SADD", key);
                    case ZSET -> List.of("ZADD", key);
                    case STREAM -> List.of("XADD", key, "*", "field");
                });
        for (int i = type == Type.STREAM ? 1 : count; i > 0; i--) {
            String number = Long.toString(1_000_000 + ++elements);
            String element = RedisModel.ELEMENT_PREFIX + number + RedisCall.PADDING.repeat(random.nextInt(MAX_PADDING));
            command.addAll(
                    switch (type) {
                        case HASH -> List.of(element, "value");
                        case ZSET -> List.of(number, element);
                        case LIST, SET, STREAM -> List.of(element);
                    });
        }
        return command;
    }

    /** @param present the key's committed elements */
    private List<String> remove(Type type, String key, String other, int count, List<String> present) {
        String number = Integer.toString(count);
        String half = Integer.toString(present.size() / 2);
        return switch (type) {
            case LIST ->
                switch (random.nextInt(6)) {
                    case 0 -> List.of("LTRIM", key, "0", half);
                    case 1, 2 -> List.of("LMOVE", key, other, "RIGHT", "LEFT");
                    default -> List.of(random.nextBoolean() ? "LPOP" : "RPOP", key, number);
                };
            case HASH -> removeSome("HDEL", key, count, present);
            case SET -> removeSome("SREM", key, count, present);
            case ZSET ->
                random.nextBoolean() ? List.of("ZPOPMIN", key, number) : removeSome("ZREM", key, count, present);
            case STREAM -> List.of("XTRIM", key, "MAXLEN", half);
        };
    }

    private List<String> removeSome(String name, String key, int count, List<String> present) {
        List<String> command = new ArrayList<>(List.of(name, key, "absent"));
        for (int i = Math.min(2 * count, present.size()); i > 0; i--) {
            command.add(present.get(random.nextInt(present.size())));
        }
        return command;
    }
}
