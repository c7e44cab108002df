package io.quorate.redis.json;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** A parsed path, for code that reads documents outside of a JSON command. Thread-safe. */
public final class JsonPath {

    /** A selected value. Not thread-safe. */
    public static final class Value {
        private final Node node;

        private Value(Node node) {
            this.node = node;
        }

        public boolean isNull() {
            return node.type() == Node.Type.NULL;
        }

        public boolean isBoolean() {
            return node.type() == Node.Type.BOOLEAN;
        }

        public boolean isNumber() {
            return node.type() == Node.Type.NUMBER;
        }

        public boolean isString() {
            return node.type() == Node.Type.STRING;
        }

        public boolean isArray() {
            return node.type() == Node.Type.ARRAY;
        }

        /** Returns the canonical text. */
        public Bytes json() {
            return node.text();
        }

        /** Returns the content of a string, or the canonical text of any other value. */
        public Bytes text() throws CommandException {
            return isString() ? node.string() : node.text();
        }

        /** Returns the elements of an array, or the values of an object. */
        public List<Value> children() throws CommandException {
            return values(node.children());
        }
    }

    private final Bytes given;
    private final Path path;

    /** A filter has the state of one evaluation, so a path that may have one is parsed for each document. */
    private final boolean mayHaveFilter;

    private JsonPath(Bytes given, Path path) {
        this.given = given;
        this.path = path;
        this.mayHaveFilter = IntStream.range(0, given.length()).anyMatch(at -> given.at(at) == '?');
    }

    public static JsonPath parse(Bytes given) throws CommandException {
        return new JsonPath(given, PathParser.parse(given, new Meter()));
    }

    /** Whether the path selects at most one value. */
    public boolean isDefinite() {
        return path.isDefinite();
    }

    /**
     * @param document canonical text
     * @throws CommandException if the work is out of proportion to the document
     */
    public List<Value> select(Bytes document) throws CommandException {
        Meter meter = new Meter();
        meter.allowFor(document.length());
        Path own = mayHaveFilter ? PathParser.parse(given, new Meter()) : path;
        return values(own.select(Node.of(document, meter)));
    }

    private static List<Value> values(List<Node> nodes) {
        List<Value> values = new ArrayList<>(nodes.size());
        for (Node node : nodes) {
            values.add(new Value(node));
        }
        return values;
    }
}
