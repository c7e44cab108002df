package io.quorate.server.redis.command;

import io.quorate.api.Bytes;
import io.quorate.api.ItemResult;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.server.redis.protocol.CommandException;
import io.quorate.server.redis.protocol.Reply;
import java.util.List;
import java.util.Optional;

/** Converts between stored values and Redis arguments and replies. */
final class Values {
    private Values() {}

    static Value parse(Bytes bytes, ClientState client) throws CommandException {
        int max = client.settings().maxValueBytes();
        if (bytes.length() > max) {
            throw new CommandException("ERR the value is longer than " + max + " bytes (MAX_VALUE_BYTES)");
        }
        return Value.raw(bytes, Value.OCTET_STREAM);
    }

    /** Returns a value with new bytes that preserves the previous form and content type. */
    static Value changed(Optional<Value> before, Bytes bytes) {
        return before.map(value -> new Value(bytes, value.contentType(), value.form()))
                .orElseGet(() -> Value.raw(bytes, Value.OCTET_STREAM));
    }

    /** Returns a bulk reply, or null if the value is absent. */
    static Reply reply(Optional<Value> value) {
        return value.<Reply>map(found -> new Reply.Bulk(found.bytes())).orElse(Reply.NULL);
    }

    /** Replies with the value that the first command of a write read. */
    static Reply found(List<ItemResult> results) {
        return reply(results.getFirst().found().map(Record::value));
    }

    /** Replies with whether the key of the first command existed. */
    static Reply existed(List<ItemResult> results) {
        return Reply.flag(results.getFirst().existed());
    }
}
