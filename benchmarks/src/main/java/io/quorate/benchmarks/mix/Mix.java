package io.quorate.benchmarks.mix;

import io.quorate.benchmarks.load.LargeData;
import io.quorate.benchmarks.wire.Content;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.SetParams;
import redis.clients.jedis.params.XAddParams;

/** The data and the commands of an application. */
public enum Mix {
    /** Sessions with a TTL, a rate limiter, a queue, a capped stream and a leaderboard. */
    SESSIONS(0) {
        @Override
        public void load(Jedis redis, int scale) {
            SplittableRandom random = new SplittableRandom(0);
            LargeData.pipelined(
                    redis,
                    SESSION_KEYS * scale,
                    (pipeline, n) -> pipeline.set("session:" + n, Content.hex(random, SESSION_BYTES), sessionTtl()));
            LargeData.BOARD.load(redis, BOARD, SESSION_KEYS * scale);
        }

        @Override
        public Consumer<Jedis> next(SplittableRandom random, int scale) {
            String session = "session:" + skewed(random, SESSION_KEYS * scale);
            String member = Content.member(random.nextInt(SESSION_KEYS * scale / 3 * 2));
            String limiter = "limit:" + random.nextInt(LIMITER_KEYS);
            return switch (random.nextInt(20)) {
                case 0, 1, 2, 3, 4, 5, 6, 7 -> redis -> require(redis.get(session) != null, session);
                case 8, 9, 10 -> redis -> require(redis.expire(session, SESSION_SECONDS) == 1, session);
                case 11 -> redis -> redis.set(session, Content.hex(random, SESSION_BYTES), sessionTtl());
                case 12, 13 -> redis -> redis.eval(LIMITER, 1, limiter);
                case 14 -> redis -> redis.lpush("queue", Content.hex(random, ELEMENT_BYTES));
                case 15 -> redis -> redis.rpop("queue");
                case 16, 17 ->
                    redis -> redis.xadd(
                            "events",
                            XAddParams.xAddParams().maxLen(STREAM_ENTRIES).approximateTrimming(),
                            Map.of("event", Content.hex(random, ELEMENT_BYTES)));
                case 18 -> redis -> redis.zincrby(BOARD, random.nextInt(1, 100), member);
                default -> redis -> require(redis.zrevrank(BOARD, member) != null, member);
            };
        }
    },

    /** Profiles in hashes, sets of followers, counters and a cache of pages, beside a BullMQ queue. */
    JOBS(50) {
        @Override
        public void load(Jedis redis, int scale) {
            SplittableRandom random = new SplittableRandom(0);
            LargeData.pipelined(redis, PROFILES * scale, (pipeline, n) -> pipeline.hset("user:" + n, profile(random)));
        }

        @Override
        public Consumer<Jedis> next(SplittableRandom random, int scale) {
            int user = skewed(random, PROFILES * scale);
            String hash = "user:" + user;
            String field = "field" + random.nextInt(FIELDS);
            String followers = "followers:" + user % FOLLOWED_USERS;
            String follower = Integer.toString(random.nextInt(MAX_FOLLOWERS));
            String page = "page:" + skewed(random, PAGES);
            return switch (random.nextInt(20)) {
                case 0, 1, 2, 3, 4 -> redis -> require(redis.hgetAll(hash).size() >= FIELDS, hash);
                case 5, 6, 7, 8 -> redis -> require(redis.hget(hash, field) != null, hash);
                case 9, 10 -> redis -> redis.hset(hash, field, Content.hex(random, FIELD_BYTES));
                case 11, 12 -> redis -> redis.hincrBy(hash, "visits", 1);
                case 13 -> redis -> redis.sadd(followers, follower);
                case 14, 15 -> redis -> redis.sismember(followers, follower);
                case 16 ->
                    redis -> redis.set(
                            page,
                            Content.hex(random, PAGE_BYTES),
                            SetParams.setParams().ex(PAGE_SECONDS));
                default -> redis -> redis.get(page);
            };
        }
    },

    /** Requests of a web shop, which arrive at random. Each has five round trips, two of which write. */
    SHOP(0) {
        @Override
        public void load(Jedis redis, int scale) {
            SplittableRandom random = new SplittableRandom(0);
            LargeData.pipelined(redis, SHOP_USERS * scale, (pipeline, n) -> {
                pipeline.set("session:" + n, Content.hex(random, SESSION_BYTES), sessionTtl());
                pipeline.hset("product:" + n, profile(random));
            });
        }

        @Override
        public Consumer<Jedis> next(SplittableRandom random, int scale) {
            int user = random.nextInt(SHOP_USERS * scale);
            String session = "session:" + user;
            String cart = "cart:" + user;
            String product = "product:" + skewed(random, SHOP_USERS * scale);
            String line = "line" + random.nextInt(FIELDS);
            return redis -> {
                require(redis.get(session) != null, session);
                require(redis.hgetAll(product).size() == FIELDS, product);
                redis.hset(cart, line, product);
                require(redis.hgetAll(cart).containsKey(line), cart);
                require(redis.expire(session, SESSION_SECONDS) == 1, session);
            };
        }

        @Override
        public long gapNanos(SplittableRandom random) {
            return (long) (random.nextExponential() * SHOP_ROUND_TRIPS * COMMAND_GAP_NANOS);
        }
    };

    /** The commands of a request of {@link #SHOP} that write. */
    static final int SHOP_WRITES = 2;

    private static final int SHOP_ROUND_TRIPS = 5;
    private static final int SHOP_USERS = 20_000;

    /** Every mix has 2,000 commands a second. */
    private static final long COMMAND_GAP_NANOS = 500_000;

    private static final int SESSION_KEYS = 300_000;
    private static final int SESSION_BYTES = 1_000;
    private static final long SESSION_SECONDS = 2 * 60 * 60;
    private static final String BOARD = "board";
    private static final int STREAM_ENTRIES = 50_000;
    private static final int ELEMENT_BYTES = 100;
    private static final int LIMITER_KEYS = 50_000;
    private static final String LIMITER = """
            local calls = redis.call('INCR', KEYS[1])
            if calls == 1 then redis.call('PEXPIRE', KEYS[1], 30000) end
            return {calls, redis.call('PTTL', KEYS[1])}""";

    private static final int PROFILES = 200_000;
    private static final int FIELDS = 12;
    private static final int FIELD_BYTES = 40;
    private static final int FOLLOWED_USERS = 1_000;
    private static final int MAX_FOLLOWERS = 500;
    private static final int PAGES = 20_000;
    private static final int PAGE_BYTES = 4_000;
    private static final long PAGE_SECONDS = 60;

    /** The rate of BullMQ jobs beside the commands. */
    final int jobsPerSecond;

    Mix(int jobsPerSecond) {
        this.jobsPerSecond = jobsPerSecond;
    }

    /** Writes the initial data, in multiples of its usual size. */
    public abstract void load(Jedis redis, int scale);

    /** Chooses a request. It throws {@link IllegalStateException} if data is missing. */
    public abstract Consumer<Jedis> next(SplittableRandom random, int scale);

    /** Chooses the time between two requests. */
    public long gapNanos(SplittableRandom random) {
        return COMMAND_GAP_NANOS;
    }

    /** Half of the results are in the first eighth of the range, and a fifth in its first hundredth. */
    static int skewed(SplittableRandom random, int bound) {
        double uniform = random.nextDouble();
        return (int) (uniform * uniform * uniform * bound);
    }

    private static SetParams sessionTtl() {
        return SetParams.setParams().ex(SESSION_SECONDS);
    }

    private static Map<String, String> profile(SplittableRandom random) {
        return IntStream.range(0, FIELDS)
                .boxed()
                .collect(Collectors.toMap(n -> "field" + n, _ -> Content.hex(random, FIELD_BYTES)));
    }

    private static void require(boolean exists, String name) {
        if (!exists) {
            throw new IllegalStateException(name + " is missing");
        }
    }

    /** The name on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
