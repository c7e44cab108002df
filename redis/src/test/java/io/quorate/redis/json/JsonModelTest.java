package io.quorate.redis.json;

import static io.quorate.redis.json.RandomJson.MAPPER;
import static io.quorate.redis.json.RandomJson.NAMES;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.core.key.Database;
import io.quorate.core.redis.Reply;
import io.quorate.redis.PartitionFixture;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ContainerNode;
import tools.jackson.databind.node.ObjectNode;

/** Compares the commands, which edit text, with a model that edits a tree. */
class JsonModelTest {
    private static final int ROUNDS = 20_000;

    /** A value by its container and its name or index. The root is the only element of an array. */
    private record Place(JsonNode parent, String name, int index, int depth) {
        JsonNode value() {
            return parent.isObject() ? parent.get(name) : parent.get(index);
        }

        void set(JsonNode value) {
            if (parent instanceof ObjectNode object) {
                object.set(name, value);
            } else {
                ((ArrayNode) parent).set(index, value);
            }
        }

        Stream<Place> children() {
            JsonNode value = value();
            return value.isObject()
                    ? List.copyOf(value.propertyNames()).stream().map(each -> new Place(value, each, -1, depth + 1))
                    : IntStream.range(0, value.size()).mapToObj(at -> new Place(value, "", at, depth + 1));
        }

        Stream<Place> withDescendants() {
            return Stream.concat(Stream.of(this), children().flatMap(Place::withDescendants));
        }
    }

    /** A segment of a path, as text and as the test of a child with the number of its siblings. */
    private record Segment(String text, BiPredicate<Place, Integer> selects) {}

    private final RandomJson json = new RandomJson();
    private final Random random = json.random();
    private final PartitionFixture partition = new PartitionFixture();
    private String path = "";

    private Segment segment() {
        String name = json.oneOf(NAMES);
        int index = random.nextInt(-2, 3);
        int end = random.nextInt(-1, 4);
        return json.oneOf(List.of(
                new Segment("[*]", (_, _) -> true),
                new Segment("['" + name + "']", (child, _) -> child.name().equals(name)),
                new Segment("[" + index + "]", (child, size) -> child.index() == position(index, size)),
                new Segment(
                        "[" + index + ":" + end + "]",
                        (child, size) -> child.index() >= position(index, size) && child.index() < position(end, size)),
                filter(
                        "@ > 1 || @ == 'a'",
                        value -> value.doubleValue(0) > 1
                                || value.stringValue("").equals("a")),
                filter(
                        "@.a && @.b != null",
                        value -> value.has("a") && !value.path("b").isNull()),
                filter("@ =~ '^b.*\\\\\\\\$'", value -> value.stringValue("").startsWith("b"))));
    }

    private static int position(int index, int size) {
        return index < 0 ? Math.max(0, size + index) : index;
    }

    private static Segment filter(String text, Predicate<JsonNode> test) {
        return new Segment("[?(" + text + ")]", (child, _) -> test.test(child.value()));
    }

    /** Chooses a {@link #path}, and returns its matches. */
    private List<Place> select(Place root) {
        path = "$";
        List<Place> places = List.of(root);
        for (int left = 1 + random.nextInt(2); left > 0; left--) {
            Segment segment = segment();
            boolean isRecursive = random.nextBoolean();
            path += (isRecursive ? ".." : "") + segment.text();
            places = places.stream()
                    .flatMap(place -> isRecursive ? place.withDescendants() : Stream.of(place))
                    .flatMap(place -> place.children()
                            .filter(child ->
                                    segment.selects().test(child, place.value().size())))
                    .toList();
        }
        return places;
    }

    @Test
    void everyCommandAgreesWithTheModel() {
        int matched = 0;
        for (int round = 0; round < ROUNDS; round++) {
            ArrayNode holder = MAPPER.createArrayNode().add(json.value(4));
            String before = holder.get(0).toString();
            partition.call("JSON.SET", "k", "$", holder.get(0).toPrettyString());
            List<Place> matches = select(new Place(holder, "", 0, 0));
            assertThat(get(path)).as("%s in %s", path, before).hasToString(texts(matches));
            if (!matches.isEmpty()) {
                matched++;
                List<Object> command = change(matches);
                assertThat(partition.call(command.toArray())).isNotInstanceOf(Reply.ErrorReply.class);
                boolean isDeleted =
                        command.contains("JSON.DEL") && holder.get(0).isEmpty();
                assertThat(get("."))
                        .as("%s on %s", command, before)
                        .hasToString(isDeleted ? "null" : "" + holder.get(0));
            }
        }
        assertThat(matched).isGreaterThan(ROUNDS / 10);
    }

    private static String texts(List<Place> places) {
        return MAPPER.createArrayNode()
                .addAll(places.stream().map(Place::value).toList())
                .toString();
    }

    private JsonNode get(String selected) {
        return partition.call("JSON.GET", "k", selected) instanceof Reply.Bulk(Bytes text)
                ? MAPPER.readTree(text.toArray())
                : MAPPER.nullNode();
    }

    /** Applies a random change to the model, and returns its command. */
    private List<Object> change(List<Place> matches) {
        JsonNode operand = json.value(2);
        int from = random.nextInt(-3, 4);
        int to = random.nextInt(-3, 4);
        return switch (random.nextInt(10)) {
            case 0 -> edit(matches, _ -> true, _ -> operand.deepCopy(), "SET", operand);
            case 1 -> edit(matches, _ -> true, value -> merged(value, operand), "MERGE", operand);
            case 2 -> edit(matches, JsonNode::isNumber, JsonModelTest::doubled, "NUMMULTBY", 2);
            case 3 -> edit(matches, JsonNode::isBoolean, flag -> MAPPER.valueToTree(!flag.asBoolean()), "TOGGLE");
            case 4 ->
                edit(
                        matches,
                        JsonNode::isString,
                        text -> MAPPER.stringNode(text.asString() + "\t"),
                        "STRAPPEND",
                        "\"\\t\"");
            case 5 ->
                edit(
                        matches,
                        JsonNode::isArray,
                        array -> array.asArray().add(operand.deepCopy()),
                        "ARRAPPEND",
                        operand);
            case 6 ->
                edit(
                        matches,
                        JsonNode::isArray,
                        array -> array.asArray().insert(0, operand.deepCopy()),
                        "ARRINSERT",
                        0,
                        operand);
            case 7 ->
                edit(
                        matches,
                        JsonNode::isArray,
                        array -> kept(array, at -> at != nearest(from, array)),
                        "ARRPOP",
                        from);
            case 8 ->
                edit(
                        matches,
                        JsonNode::isArray,
                        array -> kept(
                                array,
                                at -> from < array.size() && at >= nearest(from, array) && at <= nearest(to, array)),
                        "ARRTRIM",
                        from,
                        to);
            default -> {
                matches.forEach(place -> place.set(MAPPER.getNodeFactory().pojoNode(this)));
                matches.forEach(place -> ((ContainerNode<?>) place.parent()).removeIf(JsonNode::isPojo));
                yield List.of("JSON.DEL", "k", path);
            }
        };
    }

    private List<Object> edit(
            List<Place> matches,
            Predicate<JsonNode> qualifies,
            UnaryOperator<JsonNode> edit,
            String name,
            Object... rest) {
        matches.stream()
                .filter(place -> qualifies.test(place.value()))
                .sorted(Comparator.comparingInt(Place::depth).reversed())
                .forEach(place -> place.set(edit.apply(place.value())));
        List<Object> command = new ArrayList<>(List.of("JSON." + name, "k", path));
        command.addAll(List.of(rest));
        return command;
    }

    private static JsonNode doubled(JsonNode number) {
        return number.isDouble()
                ? MAPPER.valueToTree(2 * number.doubleValue())
                : MAPPER.valueToTree(2 * number.longValue());
    }

    private static int nearest(int index, JsonNode array) {
        return Math.min(position(index, array.size()), array.size() - 1);
    }

    private static JsonNode kept(JsonNode array, IntPredicate keeps) {
        return MAPPER.createArrayNode()
                .addAll(IntStream.range(0, array.size())
                        .filter(keeps)
                        .mapToObj(array::get)
                        .toList());
    }

    private static JsonNode merged(JsonNode target, JsonNode patch) {
        if (!patch.isObject()) {
            return patch.deepCopy();
        }
        ObjectNode result = target instanceof ObjectNode object ? object : MAPPER.createObjectNode();
        patch.forEachEntry((name, change) -> {
            if (change.isNull()) {
                result.remove(name);
            } else {
                result.set(name, merged(result.path(name), change));
            }
        });
        return result;
    }

    /** An earlier release can have stored any bytes with the content type of documents. */
    @Test
    void noDamagedPathOrDocumentCrashesACommand() {
        Bytes key = new Database(1).stored(Bytes.utf8("k"));
        int rejected = 0;
        for (int round = 0; round < 3 * ROUNDS; round++) {
            JsonNode document = json.value(3);
            select(new Place(MAPPER.createArrayNode().add(document), "", 0, 0));
            boolean isIntact = round % 2 == 0;
            Bytes text = isIntact ? Bytes.utf8(document.toString()) : Bytes.wrap(json.damaged(document.toString()));
            Record stored = Record.of(Value.raw(text, Value.DOCUMENT), new Revision(1, 1), 0, Record.NEVER);
            partition.keys.put(key, stored);
            var spec = json.oneOf(JsonCommands.all());
            List<Object> command = new ArrayList<>(List.of(spec.name(), "k"));
            command.add(Bytes.wrap(json.damaged(json.oneOf(List.of(path, path, "..*", "$..*", ".")))));
            while (command.size() < Math.abs(spec.arity()) || (spec.arity() < 0 && random.nextInt(4) == 0)) {
                command.add(json.oneOf(List.of("0", "-1", "\"a\"", "{\"a\":null}", "INDENT")));
            }
            if (partition.call(command.toArray()) instanceof Reply.ErrorReply) {
                rejected++;
                assertThat(partition.keys.get(key)).as("%s", command).isSameAs(stored);
            } else if (isIntact) {
                assertThat(get(".").isMissingNode()).as("%s", command).isFalse();
            }
        }
        assertThat(rejected).isBetween(ROUNDS / 2, 5 * ROUNDS / 2);
    }
}
