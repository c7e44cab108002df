package io.quorate.benchmarks.load;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.benchmarks.wire.Content;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.util.SafeEncoder;

/** The commands of {@code bench large}, in the order in which they run. One that removes data is the last to use it. */
public enum LargeOperation {
    DBSIZE("`DBSIZE`", LargeData.KEYS, 0),
    INFO("`INFO`", LargeData.KEYS, 0),
    KEYS("`KEYS`", LargeData.KEYS, 15),
    DEL("`DEL` of all keys", LargeData.KEYS, 3),
    SCAN("`SCAN` after that", LargeData.KEYS, 0),
    XTRIM("`XTRIM`", LargeData.STREAM, 0),
    LPOS("`LPOS`", LargeData.LIST, 15),
    LREM("`LREM`", LargeData.LIST, 15),
    LTRIM("`LTRIM`", LargeData.LIST, 0),
    LREM_WIDE("`LREM`, elements of 500 bytes", LargeData.WIDE_LIST, 15),
    SUNIONSTORE("`SUNIONSTORE`", LargeData.SET, 5),
    ZUNIONSTORE("`ZUNIONSTORE`", LargeData.SORTED_SET, 5),
    COPY("`COPY`", LargeData.SORTED_SET, 5),
    ZREMRANGEBYSCORE("`ZREMRANGEBYSCORE`", LargeData.SORTED_SET, 2),
    ZUNIONSTORE_BOARD("`ZUNIONSTORE`, two thirds of the size", LargeData.BOARD, 5),
    ZREMRANGEBYRANK("`ZREMRANGEBYRANK`, two thirds of the size", LargeData.BOARD, 2),
    SET("`SET` of a large value", LargeData.NONE, 5),
    BITCOUNT("`BITCOUNT`", LargeData.BITMAP, 5),
    CLEAN("A script that cleans a queue", LargeData.JOBS, Double.POSITIVE_INFINITY);

    /** The key that a command stores its result in. */
    public static final String RESULT = "result";

    /** The elements that a trim leaves. */
    public static final int KEPT = 1_000;

    private static final int MAX_VALUE_BYTES = 64 << 20;

    /** The keys of the short commands that run beside it. */
    public static final int SHORT_KEYS = 100;

    /** The keys of a database besides those of {@link LargeData#KEYS} and {@link LargeData#JOBS}, at most. */
    private static final int OTHER_KEYS = 2 * SHORT_KEYS;

    /** Like BullMQ's {@code clean}, it declares the set of jobs but not their keys. */
    private static final String CLEAN_SCRIPT = """
            local jobs = redis.call('ZRANGEBYSCORE', KEYS[1], '-inf', '+inf')
            for _, id in ipairs(jobs) do
              local job = KEYS[1] .. ':' .. id
              if redis.call('HGET', job, 'finishedOn') then redis.call('DEL', job) end
            end
            for from = 1, #jobs, 5000 do
              redis.call('ZREM', KEYS[1], unpack(jobs, from, math.min(from + 4999, #jobs)))
            end
            return #jobs""";

    private final String title;
    private final LargeData data;
    private final double requiredRatio;

    LargeOperation(String title, LargeData data, double requiredRatio) {
        this.title = title;
        this.data = data;
        this.requiredRatio = requiredRatio;
    }

    public String title() {
        return title;
    }

    public LargeData data() {
        return data;
    }

    /** How many times as long as in Valkey it may take: 0 if its size must not matter, and infinity for no limit. */
    public double requiredRatio() {
        return requiredRatio;
    }

    /** Whether its data has to be loaded again afterwards. */
    public boolean removes() {
        return switch (this) {
            case DEL, SCAN, XTRIM, LTRIM, ZREMRANGEBYSCORE, ZREMRANGEBYRANK, CLEAN -> true;
            default -> false;
        };
    }

    /** A command that is encoded in advance, so that sending it costs the client little. */
    public static final class Call {
        private final Jedis redis;
        private final Command command;
        private final byte[][] arguments;
        private final Predicate<Object> isCorrect;

        private Call(Jedis redis, Command command, Predicate<Object> isCorrect, String... arguments) {
            this.redis = redis;
            this.command = command;
            this.isCorrect = isCorrect;
            this.arguments =
                    Stream.of(arguments).map(each -> each.getBytes(ISO_8859_1)).toArray(byte[][]::new);
        }

        /** Sends the command, and returns its reply. */
        public Object send() {
            Object reply = redis.sendCommand(command, arguments);
            return reply == null ? "nil" : SafeEncoder.encodeObject(reply);
        }

        /** Throws {@link IllegalStateException} if the reply, or the data that the command has left, is wrong. */
        public void check(Object reply) {
            if (!isCorrect.test(reply)) {
                throw new IllegalStateException("%s had a wrong result. Its reply: %.200s".formatted(command, reply));
            }
        }
    }

    /** @param name that of the data, which is loaded */
    public Call prepare(Jedis redis, String name, int size) {
        long count = data.count(size);
        Predicate<Object> all = is(count);
        Predicate<Object> trimmed = is(count - KEPT);
        return switch (this) {
            case DBSIZE -> {
                long most = count + LargeData.JOBS.count(size) + OTHER_KEYS;
                yield new Call(
                        redis, Command.DBSIZE, reply -> reply instanceof Long keys && keys >= count && keys <= most);
            }
            case INFO -> new Call(redis, Command.INFO, reply -> reply.toString().contains("# Keyspace"));
            case KEYS ->
                new Call(
                        redis,
                        Command.KEYS,
                        reply -> reply instanceof List<?> keys && keys.size() == count / 1_000,
                        name + ":*999");
            case DEL -> new Call(redis, Command.DEL, all, keys(name, size));
            case SCAN -> {
                if (redis.exists(LargeData.key(name, 0))) {
                    DEL.prepare(redis, name, size).send();
                }
                yield new Call(
                        redis,
                        Command.SCAN,
                        reply -> reply instanceof List<?> && !reply.toString().contains(name),
                        "0");
            }
            case XTRIM ->
                new Call(redis, Command.XTRIM, trimmed.and(_ -> redis.xlen(name) == KEPT), name, "MAXLEN", "" + KEPT);
            case LPOS -> new Call(redis, Command.LPOS, "nil"::equals, name, "absent");
            case LREM, LREM_WIDE -> new Call(redis, Command.LREM, is(0), name, "0", "absent");
            case LTRIM -> new Call(redis, Command.LTRIM, _ -> redis.llen(name) == KEPT, name, "-" + KEPT, "-1");
            case SUNIONSTORE ->
                new Call(redis, Command.SUNIONSTORE, all.and(_ -> redis.scard(RESULT) == count), RESULT, name);
            case ZUNIONSTORE, ZUNIONSTORE_BOARD ->
                new Call(redis, Command.ZUNIONSTORE, all.and(_ -> redis.zcard(RESULT) == count), RESULT, "1", name);
            case COPY -> new Call(redis, Command.COPY, is(1).and(_ -> redis.zcard(RESULT) == count), name, RESULT);
            case ZREMRANGEBYSCORE ->
                new Call(redis, Command.ZREMRANGEBYSCORE, trimmed, name, "-inf", "(" + (count - KEPT));
            case ZREMRANGEBYRANK -> new Call(redis, Command.ZREMRANGEBYRANK, trimmed, name, "0", "-" + (KEPT + 1));
            case SET -> {
                int bytes = (int) Math.min(MAX_VALUE_BYTES, size * 160L / 3);
                yield new Call(
                        redis, Command.SET, _ -> redis.strlen(RESULT) == bytes, RESULT, new Content(bytes).value(0));
            }
            case BITCOUNT -> new Call(redis, Command.BITCOUNT, is(LargeData.BITS), name);
            case CLEAN ->
                new Call(
                        redis,
                        Command.EVAL,
                        all.and(_ -> redis.exists(name, LargeData.key(name, 0)) == 0),
                        CLEAN_SCRIPT,
                        "1",
                        name);
        };
    }

    private static String[] keys(String name, int size) {
        return IntStream.range(0, size).mapToObj(n -> LargeData.key(name, n)).toArray(String[]::new);
    }

    private static Predicate<Object> is(long number) {
        return reply -> reply instanceof Long found && found == number;
    }

    /** The name on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
