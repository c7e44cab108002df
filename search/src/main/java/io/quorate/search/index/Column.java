package io.quorate.search.index;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.redis.json.JsonPath;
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
        List<JsonPath.Value> selected = source.select(document);
        List<Bytes> values = new ArrayList<>();
        for (JsonPath.Value value : selected) {
            int before = values.size();
            for (JsonPath.Value element : value.isArray() ? value.children() : List.of(value)) {
                if (fits(element, value.isArray())) {
                    values.add(element.text());
                } else if (!element.isNull() || (value.isArray() && type() instanceof FieldType.Vector)) {
                    throw invalid("Invalid JSON type");
                }
            }
            if (value.isArray()
                    && type() instanceof FieldType.Vector vector
                    && values.size() - before != vector.dimensions()) {
                throw invalid("Invalid vector length");
            }
        }
        return selected.isEmpty() ? null : values;
    }

    private boolean fits(JsonPath.Value value, boolean isElement) {
        return switch (type()) {
            case FieldType.Text _, FieldType.Geo _ -> value.isString();
            case FieldType.Tag _ -> value.isString() || value.isBoolean();
            case FieldType.Numeric _ -> value.isNumber();
            case FieldType.Vector _ -> value.isNumber() && isElement;
        };
    }

    CommandException invalid(String reason) {
        return new CommandException(
                reason + " for " + type().keyword() + " field `" + Errors.abbreviate(field.name()) + "`");
    }
}
