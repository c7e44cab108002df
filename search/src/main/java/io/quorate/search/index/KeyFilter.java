package io.quorate.search.index;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import io.quorate.redis.expression.Expression;
import io.quorate.redis.expression.Value;
import io.quorate.redis.search.Content;
import io.quorate.redis.search.FieldType;
import io.quorate.redis.search.IndexDefinition;
import io.quorate.redis.search.OptionReader;
import io.quorate.redis.search.SchemaField;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The {@code FILTER} of an index, which decides from a key's name and content whether it is indexed. Thread-safe. */
final class KeyFilter {

    private record Property(Source source, boolean isNumeric) {}

    private static final Bytes KEY = Bytes.utf8("__key");

    private final Expression expression;
    private final Map<Bytes, Property> properties = new HashMap<>();

    static Optional<KeyFilter> of(IndexDefinition index) throws CommandException {
        return index.filter().isEmpty()
                ? Optional.empty()
                : Optional.of(new KeyFilter(index.filter().get(), index));
    }

    private KeyFilter(Bytes text, IndexDefinition index) throws CommandException {
        expression = Expression.parse(text);
        for (Bytes name : expression.properties()) {
            Optional<SchemaField> field = index.field(name);
            properties.put(
                    name,
                    new Property(
                            Source.of(field.map(SchemaField::identifier).orElse(name), index.isJson()),
                            field.isPresent() && field.get().type() instanceof FieldType.Numeric));
        }
    }

    Stream<Source> sources() {
        return properties.values().stream().map(Property::source);
    }

    /** As in Redis, a key for which the expression fails, as it does on a missing field, does not pass. */
    boolean passes(Bytes key, Content content) throws CommandException {
        Map<Bytes, Value> row = new HashMap<>();
        try {
            for (Map.Entry<Bytes, Property> property : properties.entrySet()) {
                Bytes text = property.getKey().equals(KEY)
                        ? key
                        : property.getValue().source.first(content);
                if (text != null) {
                    double number = property.getValue().isNumeric ? OptionReader.number(text) : Double.NaN;
                    row.put(property.getKey(), Double.isNaN(number) ? new Value.Text(text) : new Value.Numeric(number));
                }
            }
            return expression.evaluate(row::get).isTrue();
        } catch (CommandException failed) {
            if (failed.isLimit()) {
                throw failed;
            }
            return false;
        }
    }
}
