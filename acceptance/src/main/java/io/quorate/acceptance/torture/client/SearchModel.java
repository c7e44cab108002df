package io.quorate.acceptance.torture.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The keys that {@link SearchClients} change and search. Each <em>step</em> replaces or deletes several items at once, each of
 * which is stored as a hash and as a document. The number of steps determines all items, and so the reply to any query.
 */
final class SearchModel {
    private static final int ITEMS = 24;

    /** An item changes once in this many steps. */
    private static final int PERIOD = 6;

    private static final int PRICES = 40 * ITEMS;
    private static final int NEIGHBORS = 4;
    private static final double DELETIONS = 0.25;
    private static final List<String> COLORS = List.of("red", "green", "blue");

    private SearchModel() {}

    /** A type of key, which has its own index. */
    enum KeyType {
        HASH(""),
        JSON("$.");

        private final String path;

        KeyType(String path) {
            this.path = path;
        }

        String key(Object item) {
            return "search/" + this + "/" + item;
        }

        List<String> create() {
            return words(
                    ("FT.CREATE %1$s ON %1$s PREFIX 1 %2$s SCHEMA %3$scolor AS color TAG %3$sprice AS price NUMERIC"
                                    + " %3$sposition AS position VECTOR FLAT 6 TYPE FLOAT32 DIM 2 DISTANCE_METRIC L2")
                            .formatted(this, key(""), path));
        }
    }

    /**
     * @param step the one that has written it. It is not indexed, so a reply has it from the store
     * @param price differs between any two items, and is also the first coordinate of the vector
     */
    record Item(int number, long step, String color, int price) {}

    /** Returns the items after that many steps. */
    static List<Item> items(long steps) {
        return IntStream.range(0, ITEMS)
                .mapToObj(number -> item(number, steps))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<Item> item(int number, long steps) {
        long step = steps - Math.floorMod(steps - number, PERIOD);
        SplittableRandom random = new SplittableRandom(step * ITEMS + number);
        return step <= 0 || random.nextDouble() < DELETIONS
                ? Optional.empty()
                : Optional.of(new Item(
                        number,
                        step,
                        COLORS.get(random.nextInt(COLORS.size())),
                        random.nextInt(PRICES / ITEMS) * ITEMS + number));
    }

    /** Returns the commands of a step, counted from 1. */
    static List<List<String>> commands(long step) {
        List<List<String>> commands = new ArrayList<>();
        for (int number = (int) (step % PERIOD); number < ITEMS; number += PERIOD) {
            String hash = KeyType.HASH.key(number);
            String document = KeyType.JSON.key(number);
            Item item = item(number, step).orElse(null);
            if (item == null) {
                commands.add(List.of("DEL", hash, document));
            } else {
                commands.add(List.of(
                        "HSET",
                        hash,
                        "step",
                        Long.toString(step),
                        "color",
                        item.color(),
                        "price",
                        Integer.toString(item.price()),
                        "position",
                        vector(item.price())));
                commands.add(List.of(
                        "JSON.SET",
                        document,
                        "$",
                        "{\"step\":%s,\"color\":\"%s\",\"price\":%3$s,\"position\":[%3$s,0]}"
                                .formatted(step, item.color(), item.price())));
            }
        }
        return commands;
    }

    private static String vector(float first) {
        return new String(
                ByteBuffer.allocate(2 * Float.BYTES)
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .putFloat(first)
                        .array(),
                ISO_8859_1);
    }

    private static List<String> words(String line) {
        return List.of(line.split(" ", -1));
    }

    /**
     * A query whose results have one possible order.
     *
     * @param nearest the point whose neighbors are returned. It is never halfway between two prices
     */
    record Query(KeyType type, Optional<String> color, int minPrice, int maxPrice, Optional<Float> nearest) {
        static Query all(KeyType type) {
            return new Query(type, Optional.empty(), 0, PRICES, Optional.empty());
        }

        static Query random(RandomGenerator random) {
            boolean hasRange = random.nextBoolean();
            return new Query(
                    random.nextBoolean() ? KeyType.HASH : KeyType.JSON,
                    Optional.of(COLORS.get(random.nextInt(COLORS.size()))).filter(_ -> random.nextBoolean()),
                    hasRange ? random.nextInt(PRICES / 2) : 0,
                    hasRange ? random.nextInt(PRICES / 2, PRICES) : PRICES,
                    Optional.of(random.nextInt(PRICES) + 0.25f).filter(_ -> random.nextInt(3) == 0));
        }

        List<String> command() {
            String terms = color.map("@color:{%s} "::formatted).orElse("")
                    + (maxPrice == PRICES ? "" : "@price:[" + minPrice + " " + maxPrice + "]");
            String filter = terms.isEmpty() ? "*" : "(" + terms.strip() + ")";
            List<String> command = new ArrayList<>(List.of(
                    "FT.SEARCH",
                    type.name(),
                    nearest.isEmpty() ? filter : filter + "=>[KNN " + NEIGHBORS + " @position $point AS distance]"));
            nearest.ifPresent(point -> command.addAll(List.of("PARAMS", "2", "point", vector(point))));
            command.addAll(words("RETURN 3 %sstep AS step SORTBY %s LIMIT 0 %s DIALECT 2"
                    .formatted(type.path, nearest.isEmpty() ? "price" : "distance", ITEMS)));
            return command;
        }

        /** Returns the reply that a scan of these items gives, as a {@code RedisConnection} reads it. */
        String scan(List<Item> items) {
            List<String> found = items.stream()
                    .filter(item -> color.orElse(item.color()).equals(item.color()))
                    .filter(item -> item.price() >= minPrice && item.price() <= maxPrice)
                    .sorted(Comparator.comparingDouble(item -> Math.abs(item.price() - nearest.orElse(0f))))
                    .limit(nearest.isEmpty() ? ITEMS : NEIGHBORS)
                    .map(item -> type.key(item.number()) + ", [step, " + item.step() + "]")
                    .toList();
            return Stream.concat(Stream.of(":" + found.size()), found.stream())
                    .toList()
                    .toString();
        }

        /** Returns the least number of steps within these bounds after which the query has this reply. */
        OptionalLong explain(String reply, long minSteps, long maxSteps) {
            return LongStream.rangeClosed(minSteps, maxSteps)
                    .filter(steps -> scan(items(steps)).equals(reply))
                    .findFirst();
        }
    }
}
