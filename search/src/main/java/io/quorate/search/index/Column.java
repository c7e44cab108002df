package io.quorate.search.index;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.redis.json.Node;
import io.quorate.redis.search.Content;
import io.quorate.redis.search.FieldType;
import io.quorate.redis.search.SchemaField;
import io.quorate.search.text.Words;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A field of the schema, and where the index keeps it.
 *
 * @param name the Lucene field with its tags, numbers, points or vectors, and its term in {@link Layout#MISSING} and {@link
 *     Layout#EMPTY}
 * @param sortName the Lucene field with the sort key of a {@code SORTABLE} field that is not numeric
 * @param textNumber its number among the {@code TEXT} fields
 */
public record Column(SchemaField field, Source source, String name, String sortName, int textNumber) {

    public FieldType type() {
        return field.type();
    }

    /** Returns the form in which a tag is indexed. */
    public Bytes tag(Bytes given) {
        return Words.bounded(field.has(SchemaField.Flag.CASESENSITIVE) ? given : Words.lowerCase(given));
    }

    /** Returns the values to index; null if the key lacks the field. The elements of an array are separate values. */
    public @Nullable List<Bytes> values(Content content) throws CommandException {
        if (!(content instanceof Content.Json document)) {
            Bytes value = source.first(content);
            return value == null ? null : List.of(value);
        }
        List<Node> selected = source.select(document);
        List<Bytes> values = new ArrayList<>();
        for (Node value : selected) {
            int before = values.size();
            for (Node element : value.is(Node.Type.ARRAY) ? value.children() : List.of(value)) {
                if (fits(element, value.is(Node.Type.ARRAY))) {
                    values.add(element.content());
                } else if (!element.is(Node.Type.NULL)
                        || (value.is(Node.Type.ARRAY) && type() instanceof FieldType.Vector)) {
                    throw invalid("Invalid JSON type");
                }
            }
            if (value.is(Node.Type.ARRAY)
                    && type() instanceof FieldType.Vector vector
                    && values.size() - before != vector.dimensions()) {
                throw invalid("Invalid vector length");
            }
        }
        return selected.isEmpty() ? null : values;
    }

    private boolean fits(Node value, boolean isElement) {
        return switch (type()) {
            case FieldType.Text _, FieldType.Geo _ -> value.is(Node.Type.STRING);
            case FieldType.Tag _ -> value.is(Node.Type.STRING) || value.is(Node.Type.BOOLEAN);
            case FieldType.Numeric _ -> value.is(Node.Type.NUMBER);
            case FieldType.Vector _ -> value.is(Node.Type.NUMBER) && isElement;
        };
    }

    CommandException invalid(String reason) {
        return new CommandException(
                reason + " for " + type().keyword() + " field `" + Errors.abbreviate(field.name()) + "`");
    }
}
