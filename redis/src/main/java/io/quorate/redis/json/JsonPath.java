package io.quorate.redis.json;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import java.util.List;
import java.util.stream.IntStream;

/** A parsed path, for code that reads documents outside of a JSON command. Thread-safe. */
public final class JsonPath {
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
    public List<Node> select(Bytes document) throws CommandException {
        Meter meter = new Meter();
        meter.allowFor(document.length());
        Path own = mayHaveFilter ? PathParser.parse(given, new Meter()) : path;
        return own.select(Node.of(document, meter));
    }
}
