package io.quorate.lua;

import io.quorate.lua.Builtin.Call;
import java.util.HexFormat;

/** {@code cjson.encode}. */
final class JsonEncoder {

    /** The limit of nested arrays and objects, in both directions. Redis allows 1,000, which could fill the Java stack. */
    static final int MAX_DEPTH = 250;

    /** The characters that have a short escape sequence, and the letters of those sequences. */
    static final String ESCAPED = "\"\\/\b\f\n\r\t";

    static final String ESCAPES = "\"\\/bfnrt";

    private final Call call;
    private final JsonSettings settings;
    private final Buffer json;
    private int depth;

    private JsonEncoder(Call call, JsonSettings settings) {
        this.settings = settings;
        this.call = call;
        this.json = new Buffer(call.meter);
    }

    static Object encode(Call call, JsonSettings settings) {
        call.check(call.count() == 1, 1, "expected 1 argument");
        JsonEncoder encoder = new JsonEncoder(call, settings);
        encoder.write(call.at(1));
        return encoder.json.build();
    }

    private void write(Object value) {
        if (value instanceof String text) {
            writeString(text);
        } else if (value instanceof Double number) {
            writeNumber(number);
        } else if (value instanceof Table table) {
            if (++depth > MAX_DEPTH) {
                throw call.meter.refuse("the script encoded more than " + MAX_DEPTH + " nested tables", depth);
            }
            if (depth > settings.encodeDepth) {
                throw error("Cannot serialise, excessive nesting (" + depth + ")");
            }
            writeTable(table);
            depth--;
        } else if (Values.isFunction(value) || value instanceof Coroutine) {
            throw rejection(value, "type not supported");
        } else {
            json.add(value instanceof Boolean flag ? flag.toString() : "null");
        }
    }

    private void writeNumber(double number) {
        if (!Double.isFinite(number) && settings.encodesInvalidNumbers == 0) {
            throw rejection(number, "must not be NaN or Inf");
        }
        json.add(
                Double.isFinite(number) || settings.encodesInvalidNumbers == 1
                        ? Numbers.format(number, settings.precision, call.meter)
                        : "null");
    }

    private void writeString(String text) {
        call.meter.scan(text.length());
        json.addByte('"');
        int from = 0;
        for (int index = 0; index < text.length(); index++) {
            char character = text.charAt(index);
            if (character < ' ' || character == '"' || character == '\\' || character == '/' || character == 0x7f) {
                json.add(text, from, index).addByte('\\');
                int escape = ESCAPED.indexOf(character);
                if (escape >= 0) {
                    json.addByte(ESCAPES.charAt(escape));
                } else {
                    json.add("u00").add(HexFormat.of().toHexDigits((byte) character));
                }
                from = index + 1;
            }
        }
        json.add(text, from, text.length()).addByte('"');
    }

    private void writeTable(Table table) {
        Table.Shape shape = table.shape();
        boolean isSparse = settings.sparseRatio > 0
                && shape.largestIndex() > Math.max(settings.sparseSafe, (long) settings.sparseRatio * shape.entries());
        if (isSparse && settings.convertsSparse == 0) {
            throw rejection(table, "excessively sparse array");
        }
        if (shape.largestIndex() > 0 && !isSparse) {
            for (int index = 1; index <= shape.largestIndex(); index++) {
                json.addByte(index == 1 ? '[' : ',');
                write(table.item(index));
            }
            json.addByte(']');
            return;
        }
        json.addByte('{');
        int first = table.seek(0);
        for (int position = first; position >= 0; position = table.seek(position + 1)) {
            if (position != first) {
                json.addByte(',');
            }
            writeKey(table.keyAt(position));
            write(table.valueAt(position));
        }
        json.addByte('}');
    }

    private void writeKey(Object key) {
        if (key instanceof String text) {
            writeString(text);
        } else if (key instanceof Double number) {
            json.addByte('"');
            writeNumber(number);
            json.addByte('"');
        } else {
            throw rejection(key, "table key must be a number or string");
        }
        json.addByte(':');
    }

    private LuaError rejection(Object value, String reason) {
        return error("Cannot serialise " + Values.type(value) + ": " + reason);
    }

    private LuaError error(String message) {
        call.meter.unwind(depth);
        return call.error(message);
    }
}
