package io.quorate.benchmarks.search;

import static io.quorate.benchmarks.search.SearchPlan.MATCHES;

import io.quorate.benchmarks.load.LargeData;
import io.quorate.benchmarks.load.LostWriteException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.search.SearchProtocol;
import redis.clients.jedis.util.SafeEncoder;

/**
 * Hashes with two tags and two numbers, their index, and queries whose replies are verified. The fields of a document
 * follow from its number. Ten documents share a customer, and no two a price; both are unrelated to the order of writing.
 * Documents with numbers from {@code count} on match none of the queries for the others.
 */
record Documents(int count) {
    private static final String INDEX = "documents";
    private static final String PREFIX = "doc:";
    private static final int COLORS = 16;
    private static final int MAX_STOCK = 1_000;

    /** Multiplying by a prime above the count permutes the numbers below the count. */
    private static final long CUSTOMER_PRIME = 2_654_435_761L;

    private static final long PRICE_PRIME = 2_246_822_519L;

    static String key(int number) {
        return PREFIX + number;
    }

    Map<String, String> fields(int number) {
        return Map.of(
                "customer",
                "c" + customer(number),
                "color",
                "k" + number % COLORS,
                "price",
                Integer.toString(price(number)),
                "stock",
                Integer.toString(number % MAX_STOCK));
    }

    int customer(int number) {
        return permuted(number, CUSTOMER_PRIME) / MATCHES;
    }

    int price(int number) {
        return permuted(number, PRICE_PRIME);
    }

    private int permuted(int number, long prime) {
        return number < count ? (int) (number * prime % count) : number;
    }

    static void createIndex(Jedis redis) {
        String schema = "SCHEMA customer TAG color TAG price NUMERIC stock NUMERIC";
        redis.sendCommand(
                SearchProtocol.SearchCommand.CREATE,
                "%s ON HASH PREFIX 1 %s %s".formatted(INDEX, PREFIX, schema).split(" ", -1));
    }

    static boolean isIndexing(Jedis redis) {
        List<?> info = (List<?>) SafeEncoder.encodeObject(redis.sendCommand(SearchProtocol.SearchCommand.INFO, INDEX));
        return !info.get(info.indexOf("indexing") + 1).toString().equals("0");
    }

    void load(Jedis redis) {
        LargeData.pipelined(redis, count, (pipeline, number) -> pipeline.hset(key(number), fields(number)));
    }

    void write(Jedis redis, int number) {
        redis.hset(key(number), fields(number));
    }

    void searchTag(Jedis redis, SplittableRandom random) {
        int customer = random.nextInt(count / MATCHES);
        search(redis, "@customer:{c" + customer + "}", MATCHES, number -> customer(number) == customer);
    }

    void searchRange(Jedis redis, SplittableRandom random) {
        searchPrices(redis, random.nextInt(count - MATCHES + 1), MATCHES);
    }

    /** Searches for one document by its price. */
    void searchFor(Jedis redis, int number) {
        searchPrices(redis, price(number), 1);
    }

    private void searchPrices(Jedis redis, int lowest, int matches) {
        int highest = lowest + matches - 1;
        search(
                redis,
                "@price:[" + lowest + " " + highest + "]",
                matches,
                number -> price(number) >= lowest && price(number) <= highest);
    }

    private void search(Jedis redis, String query, int matches, IntPredicate isMatch) {
        // Kvrocks counts only the documents that it returns, so the limit leaves room for a surplus.
        Object reply = redis.sendCommand(SearchProtocol.SearchCommand.SEARCH, INDEX, query, "LIMIT", "0", "20");
        List<?> decoded = (List<?>) SafeEncoder.encodeObject(reply);
        if (!isCorrect(decoded, matches, isMatch)) {
            throw new LostWriteException("The reply to '%s' is wrong: %s".formatted(query, decoded));
        }
    }

    /** Whether a reply has so many different documents that match, each with all its fields. */
    boolean isCorrect(List<?> reply, int matches, IntPredicate isMatch) {
        if (reply.size() != 1 + 2 * matches || !reply.getFirst().equals((long) matches)) {
            return false;
        }
        Set<Integer> seen = new HashSet<>();
        for (int at = 1; at < reply.size(); at += 2) {
            int number = Integer.parseInt(reply.get(at).toString().substring(PREFIX.length()));
            List<?> content = (List<?>) reply.get(at + 1);
            Map<Object, Object> returned = new HashMap<>();
            for (int field = 0; field + 1 < content.size(); field += 2) {
                returned.put(content.get(field), content.get(field + 1));
            }
            if (!seen.add(number) || !isMatch.test(number) || !returned.equals(fields(number))) {
                return false;
            }
        }
        return true;
    }
}
