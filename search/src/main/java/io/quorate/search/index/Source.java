package io.quorate.search.index;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import io.quorate.redis.json.JsonPath;
import io.quorate.redis.json.Node;
import io.quorate.redis.search.Content;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads a field of a hash, or a path of a document. Thread-safe. */
public record Source(Bytes identifier, @Nullable JsonPath path) {
    /** An identifier that is not a valid path selects nothing in a document. */
    public static Source of(Bytes identifier, boolean isJson) {
        try {
            return new Source(identifier, isJson ? JsonPath.parse(identifier) : null);
        } catch (CommandException malformed) {
            return new Source(identifier, null);
        }
    }

    boolean isPath() {
        return path != null;
    }

    /** Whether this is a path that can select several values. */
    public boolean isMultiple() {
        return path != null && !path.isDefinite();
    }

    public List<Node> select(Content.Json document) throws CommandException {
        return path == null ? List.of() : path.select(document.text());
    }

    /** Returns the field, or the first value of the path: the content of a string, and otherwise its JSON text. */
    public @Nullable Bytes first(Content content) throws CommandException {
        return switch (content) {
            case Content.Hash hash -> hash.fields().get(identifier);
            case Content.Json document -> {
                List<Node> values = select(document);
                yield values.isEmpty() || values.getFirst().is(Node.Type.NULL)
                        ? null
                        : values.getFirst().content();
            }
        };
    }
}
