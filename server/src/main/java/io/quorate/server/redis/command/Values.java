package io.quorate.server.redis.command;

import io.quorate.api.Bytes;
import io.quorate.api.ItemResult;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.server.redis.protocol.CommandException;
import io.quorate.server.redis.protocol.Reply;
import java.util.List;
import java.util.Optional;

/** Values as Redis clients give and get them. */
final class Values {
    private Values() {}

    /** A value that a client gave. */
    static Value parse(Bytes bytes, ClientState client) throws CommandException {
        int max = client.settings().maxValueBytes();
        if (bytes.length() > max) {
            throw new CommandException("ERR the value is longer than " + max + " bytes (MAX_VALUE_BYTES)");
        }
        return Value.raw(bytes, Value.OCTET_STREAM);
    }

    /** A value with other bytes, in the form that the key's value had before. */
    static Value changed(Optional<Value> before, Bytes bytes) {
        return before.map(value -> new Value(bytes, value.contentType(), value.form()))
                .orElseGet(() -> Value.raw(bytes, Value.OCTET_STREAM));
    }

    /** The reply with a value's bytes, or that there is none. */
    static Reply reply(Optional<Value> value) {
        return value.<Reply>map(found -> new Reply.Bulk(found.bytes())).orElse(Reply.NULL);
    }

    /** What the first command of a write has found. */
    static Reply found(List<ItemResult> results) {
        return reply(results.getFirst().found().map(Record::value));
    }

    /** Whether the first command of a write has found something. */
    static Reply existed(List<ItemResult> results) {
        return Reply.flag(results.getFirst().existed());
    }
}
