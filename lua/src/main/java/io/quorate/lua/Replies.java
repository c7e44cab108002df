package io.quorate.lua;

import static io.quorate.lua.Values.NIL;
import static io.quorate.lua.Values.isNil;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Converts between replies and Lua values, for the protocol version that the script has chosen. */
final class Replies {

    /** Leaves room for the array of a transaction, and for the request's outcome. */
    static final int MAX_DEPTH = 124;

    /** The work of converting a value, and of encoding the reply afterwards. */
    private static final int VALUE_WORK = 8;

    private final Meter meter;

    /** Whether the script has called {@code redis.setresp(3)}. */
    boolean isResp3;

    Replies(Meter meter) {
        this.meter = meter;
    }

    Object toValue(Reply reply) {
        meter.charge(VALUE_WORK);
        return switch (reply) {
            case Reply.Int(long number) -> (double) number;
            case Reply.Bulk(Bytes bytes) -> {
                meter.allocateString(bytes.length());
                yield Values.fromBytes(bytes);
            }
            case Reply.Simple(String text) -> Table.of(meter, "ok", string(text));
            case Reply.ErrorReply(String text) -> Table.of(meter, "err", string(text));
            case Reply.Null _, Reply.NullArray _ -> isResp3 ? NIL : false;
            case Reply.Bool(boolean value) -> isResp3 ? (Object) value : (Object) (value ? 1.0 : 0.0);
            case Reply.DoubleReply(String text) ->
                isResp3 ? Table.of(meter, "double", Numbers.parse(text, meter)) : string(text);
            case Reply.BigNumber(String digits) ->
                isResp3 ? Table.of(meter, "big_number", string(digits)) : string(digits);
            case Reply.Verbatim(String text) -> isResp3 ? verbatim(text) : string(text);
            case Reply.Array(List<Reply> items) -> array(items);
            case Reply.Push(List<Reply> items) -> array(items);
            case Reply.SetReply(List<Reply> items) -> isResp3 ? set(items) : array(items);
            case Reply.MapReply(var pairs) -> isResp3 ? map(pairs) : array(Reply.flattened(pairs));
            case Reply.PairArray(var pairs) -> array(isResp3 ? Reply.nested(pairs) : Reply.flattened(pairs));
            case Reply.NestedMap(var pairs) -> isResp3 ? map(pairs) : array(Reply.nested(pairs));
            case Reply.Versioned both -> toValue(both.in(isResp3));
        };
    }

    private String string(String text) {
        meter.allocateString(text.length());
        return Values.fromUnicode(text);
    }

    private Table verbatim(String text) {
        Table fields = Table.of(meter, "string", string(text));
        fields.put("format", "txt");
        return Table.of(meter, "verbatim_string", fields);
    }

    private Table array(List<Reply> items) {
        // Appending leads to the same power of two, unless an item is nil, which only happens in RESP3.
        Table table = new Table(meter, isResp3 || items.isEmpty() ? 0 : Integer.highestOneBit(2 * items.size() - 1), 0);
        for (int index = 0; index < items.size(); index++) {
            table.putItem(index + 1L, toValue(items.get(index)));
        }
        return table;
    }

    private Table set(List<Reply> items) {
        Table table = new Table(meter);
        items.forEach(item -> table.put(toValue(item), true));
        return Table.of(meter, "set", table);
    }

    private Table map(List<Map.Entry<Reply, Reply>> pairs) {
        Table table = new Table(meter);
        pairs.forEach(pair -> table.put(toValue(pair.getKey()), toValue(pair.getValue())));
        return Table.of(meter, "map", table);
    }

    Reply toReply(Object value) {
        return toReply(value, 0);
    }

    private Reply toReply(Object value, int depth) {
        meter.charge(VALUE_WORK);
        if (value instanceof String text) {
            meter.allocateString(text.length());
            return new Reply.Bulk(Values.toBytes(text));
        }
        if (value instanceof Double number) {
            return new Reply.Int(Numbers.truncate(number));
        }
        if (value instanceof Boolean flag) {
            return isResp3 ? new Reply.Bool(flag) : flag ? Reply.ONE : Reply.NULL;
        }
        if (depth == MAX_DEPTH && value instanceof Table) {
            throw meter.exceed("the script's reply nests more than " + MAX_DEPTH + " tables");
        }
        return value instanceof Table table ? fromTable(table, depth + 1) : Reply.NULL;
    }

    private Reply fromTable(Table table, int depth) {
        meter.charge(VALUE_WORK);
        if (table.get("err") instanceof String text) {
            return new Reply.ErrorReply(line(text));
        }
        if (table.get("ok") instanceof String text) {
            return new Reply.Simple(line(text));
        }
        if (table.get("double") instanceof Double number) {
            return new Reply.DoubleReply(Numbers.shortest(number, meter));
        }
        if (table.get("big_number") instanceof String digits) {
            return new Reply.BigNumber(line(digits));
        }
        if (table.get("verbatim_string") instanceof Table fields
                && fields.get("format") instanceof String
                && fields.get("string") instanceof String text) {
            meter.scan(text.length());
            return new Reply.Verbatim(Values.toUnicode(text));
        }
        if (table.get("map") instanceof Table map) {
            List<Map.Entry<Reply, Reply>> pairs = new ArrayList<>();
            for (int position = map.seek(0); position >= 0; position = map.seek(position + 1)) {
                pairs.add(Map.entry(toReply(map.keyAt(position), depth), toReply(map.valueAt(position), depth)));
            }
            return new Reply.MapReply(pairs);
        }
        List<Reply> items = new ArrayList<>();
        if (table.get("set") instanceof Table set) {
            for (int position = set.seek(0); position >= 0; position = set.seek(position + 1)) {
                items.add(toReply(set.keyAt(position), depth));
            }
            return new Reply.SetReply(items);
        }
        for (Object item = table.item(1); !isNil(item); item = table.item(items.size() + 1L)) {
            items.add(toReply(item, depth));
        }
        return new Reply.Array(items);
    }

    private String line(String text) {
        meter.scan(text.length());
        return Values.toLine(text);
    }
}
