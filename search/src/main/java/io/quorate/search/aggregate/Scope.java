package io.quorate.search.aggregate;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Reply;
import io.quorate.redis.expression.Expression;
import io.quorate.redis.expression.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The properties of the rows of documents, or of the rows that a {@code GROUPBY} produces, in the order of the reply. A property
 * of a document is loaded when a step first names it, so rows are created only after all steps are bound.
 */
final class Scope {
    static final int MAX_SLOTS = 4_096;

    /** A reply shows another value than the steps use if a path is loaded in dialect 3. */
    private record Property(Reply name, int slot, int shownSlot) {}

    /** An expression whose properties are resolved. */
    record Formula(Expression expression, Map<Bytes, Integer> slots) {
        Value evaluate(Row row) throws CommandException {
            return expression.evaluate(name -> {
                Integer slot = slots.get(name);
                return slot == null ? null : row.find(slot);
            });
        }
    }

    private final Map<Bytes, Property> properties = new LinkedHashMap<>();
    private final @Nullable Loader loader;
    private int width;

    /** @param loader null if the rows are groups */
    Scope(@Nullable Loader loader) {
        this.loader = loader;
    }

    static Bytes withoutSign(Bytes name) {
        return !name.isEmpty() && name.at(0) == '@' ? name.slice(1, name.length()) : name;
    }

    boolean has(Bytes name) {
        return properties.containsKey(name);
    }

    /** Returns the next slot. If the property exists, it keeps its position, and steps that are bound keep its previous slot. */
    int define(Bytes name) throws CommandException {
        int slot = allocate();
        properties.put(name, new Property(new Reply.Bulk(name), slot, slot));
        return slot;
    }

    private int allocate() throws CommandException {
        if (width == MAX_SLOTS) {
            throw CommandException.limit("Aggregation has more than " + MAX_SLOTS + " properties");
        }
        return width++;
    }

    /** Defines a property that the loader fills, and returns its slot. */
    int load(Loader from, Bytes identifier, Bytes name, boolean isImplicit) throws CommandException {
        int slot = allocate();
        int shownSlot = from.showsArrays ? allocate() : slot;
        properties.put(name, new Property(new Reply.Bulk(name), slot, shownSlot));
        from.add(identifier, isImplicit, slot, shownSlot);
        return slot;
    }

    /**
     * Returns the slot of a property to group, reduce or sort by, which may be any field of the schema.
     *
     * @param error the message for an unknown property, in which {@code %s} stands for its name
     */
    int slot(Bytes name, String error) throws CommandException {
        return resolve(name, false, error);
    }

    /** As in Redis, an expression loads only the fields that are {@code SORTABLE}. */
    Formula bind(Expression expression) throws CommandException {
        Map<Bytes, Integer> slots = new HashMap<>();
        for (Bytes name : expression.properties()) {
            slots.put(name, resolve(name, true, "Property `%s` not loaded nor in pipeline"));
        }
        return new Formula(expression, slots);
    }

    private int resolve(Bytes name, boolean mustBeSortable, String error) throws CommandException {
        Property property = properties.get(name);
        if (property != null) {
            return property.slot();
        }
        if (loader == null || !loader.offers(name, mustBeSortable)) {
            throw new CommandException(error.replace("%s", name.toString()));
        }
        return load(loader, name, name, true);
    }

    Row newRow() {
        return new Row(width);
    }

    /** Returns the properties that a row has, followed by the other fields that {@code LOAD *} has read. */
    Reply reply(Row row) {
        List<Map.Entry<Reply, Reply>> pairs = new ArrayList<>();
        for (Property property : properties.values()) {
            Value value = row.find(property.shownSlot());
            if (value != null) {
                pairs.add(Map.entry(property.name(), value.toReply()));
            }
        }
        row.fields().forEach((name, value) -> {
            if (!has(name)) {
                pairs.add(Map.entry(new Reply.Bulk(name), new Reply.Bulk(value)));
            }
        });
        return new Reply.MapReply(pairs);
    }
}
