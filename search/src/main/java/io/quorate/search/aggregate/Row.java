package io.quorate.search.aggregate;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Reply;
import io.quorate.redis.expression.Value;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The values of one document or group, in the slots that a {@link Scope} has assigned. An empty slot is a missing property. */
final class Row {
    private final @Nullable Value[] slots;
    private Map<Bytes, Bytes> fields = Map.of();

    Row(int width) {
        slots = new Value[width];
    }

    @Nullable Value find(int slot) {
        return slots[slot];
    }

    /** Returns the null value for a missing property. */
    Value at(int slot) {
        Value value = slots[slot];
        return value == null ? Value.NULL : value;
    }

    void put(int slot, Value value) {
        slots[slot] = value;
    }

    /** Returns all fields of the hash after {@code LOAD *}, and otherwise none. */
    Map<Bytes, Bytes> fields() {
        return fields;
    }

    void putFields(Map<Bytes, Bytes> all) {
        fields = all;
    }

    long memoryBytes() {
        long bytes = Reply.ELEMENT_BYTES + (long) Long.BYTES * slots.length;
        for (Value value : slots) {
            bytes += value == null ? 0 : value.memoryBytes();
        }
        for (Map.Entry<Bytes, Bytes> field : fields.entrySet()) {
            bytes += 3L * Reply.ELEMENT_BYTES
                    + field.getKey().length()
                    + field.getValue().length();
        }
        return bytes;
    }
}
