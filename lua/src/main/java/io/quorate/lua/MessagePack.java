package io.quorate.lua;

import static io.quorate.lua.Values.NIL;

import io.quorate.lua.Builtin.Call;
import java.util.ArrayList;
import java.util.List;

/** The table {@code cmsgpack}. Like Redis's, it supports neither the binary nor the extension types of MessagePack. */
final class MessagePack {

    /** A table that is nested more deeply is packed as nil, as in Redis. */
    private static final int MAX_PACKED_DEPTH = 16;

    static final int MAX_UNPACKED_DEPTH = JsonEncoder.MAX_DEPTH;

    private static final int VALUE_WORK = 4;

    private final Call call;
    private final String data;
    private int offset;
    private int depth;

    private MessagePack(Call call, String data, int offset) {
        this.call = call;
        this.data = data;
        this.offset = offset;
    }

    static Table library(Meter meter) {
        Table library = new Table(meter);
        library.put("_NAME", "cmsgpack");
        library.put("_VERSION", "lua-cmsgpack 0.4.0");
        library.define("pack", MessagePack::pack);
        library.define("unpack", call -> unpack(call, 0, 0));
        library.define("unpack_one", call -> unpack(call, 1, (int) call.integer(2, 0)));
        library.define("unpack_limit", call -> unpack(call, (int) call.integer(2), (int) call.integer(3, 0)));
        return library;
    }

    private static Object pack(Call call) {
        call.check(call.count() > 0, 0, "MessagePack pack needs input.");
        Buffer packed = new Buffer(call.meter);
        for (int position = 1; position <= call.count(); position++) {
            write(call.at(position), packed, 0);
        }
        return packed.build();
    }

    private static void write(Object value, Buffer packed, int depth) {
        switch (value) {
            case String text -> {
                if (text.length() >= 32 && text.length() <= 0xff) {
                    packed.addByte(0xd9).addByte(text.length());
                } else {
                    writeLength(text.length(), 0xa0, 32, 0xda, packed);
                }
                packed.add(text);
            }
            case Double number -> writeNumber(number, packed);
            case Boolean flag -> packed.addByte(flag ? 0xc3 : 0xc2);
            case Table table when depth < MAX_PACKED_DEPTH -> writeTable(table, packed, depth + 1);
            case null, default -> packed.addByte(0xc0);
        }
    }

    /** Writes a length in the short form below a limit, and otherwise in 16 or 32 bits. */
    private static void writeLength(int length, int shortTag, int shortLimit, int longTag, Buffer packed) {
        if (length < shortLimit) {
            packed.addByte(shortTag | length);
        } else {
            packed.addByte(length <= 0xffff ? longTag : longTag + 1).addInteger(length, length <= 0xffff ? 2 : 4, true);
        }
    }

    private static void writeNumber(double number, Buffer packed) {
        long integer = Numbers.truncate(number);
        if ((double) integer != number) {
            if ((float) number == number) {
                packed.addByte(0xca).addInteger(Float.floatToIntBits((float) number), Float.BYTES, true);
            } else {
                packed.addByte(0xcb).addInteger(Double.doubleToLongBits(number), Double.BYTES, true);
            }
        } else if (integer >= -32 && integer < 128) {
            packed.addByte(integer);
        } else {
            int bits = Long.SIZE - Long.numberOfLeadingZeros(integer < 0 ? ~integer << 1 : integer);
            int sizeClass = bits <= 8 ? 0 : bits <= 16 ? 1 : bits <= 32 ? 2 : 3;
            packed.addByte((integer < 0 ? 0xd0L : 0xccL) + sizeClass).addInteger(integer, 1 << sizeClass, true);
        }
    }

    private static void writeTable(Table table, Buffer packed, int depth) {
        Table.Shape shape = table.shape();
        if (shape.largestIndex() == shape.entries()) {
            writeLength(shape.entries(), 0x90, 16, 0xdc, packed);
            for (int index = 1; index <= shape.entries(); index++) {
                write(table.item(index), packed, depth);
            }
            return;
        }
        writeLength(shape.entries(), 0x80, 16, 0xde, packed);
        for (int position = table.seek(0); position >= 0; position = table.seek(position + 1)) {
            write(table.keyAt(position), packed, depth);
            write(table.valueAt(position), packed, depth);
        }
    }

    /** Returns all values if the limit and the offset are 0, and otherwise the next offset and up to that many values. */
    private static Object unpack(Call call, int limit, int offset) {
        String data = call.string(1);
        if (offset < 0 || limit < 0) {
            throw call.error(
                    "Invalid request to unpack with offset of " + offset + " and limit of " + data.length() + ".");
        }
        if (offset > data.length()) {
            throw call.error("Start offset " + offset + " greater than input length " + data.length() + ".");
        }
        boolean isWhole = limit == 0 && offset == 0;
        MessagePack reader = new MessagePack(call, data, offset);
        List<Object> values = new ArrayList<>();
        try {
            while (reader.offset < data.length() && (isWhole || values.size() < limit)) {
                if (values.size() == Machine.MAX_RESULTS) {
                    throw call.error(
                            "stack overflow (too many return values at once; use unpack_one or unpack_limit instead.)");
                }
                values.add(reader.read());
            }
        } finally {
            call.meter.unwind(reader.depth);
        }
        if (!isWhole) {
            values.addFirst(reader.offset == data.length() ? -1.0 : reader.offset);
        }
        return values.toArray();
    }

    private Object read() {
        call.meter.charge(VALUE_WORK);
        int tag = (int) integer(1);
        if (tag < 0x80 || tag >= 0xe0) {
            return (double) (byte) tag;
        }
        if (tag < 0xc0) {
            return tag >= 0xa0 ? string(tag & 0x1f) : table(tag & 0xf, tag < 0x90);
        }
        return switch (tag) {
            case 0xc0 -> NIL;
            case 0xc2, 0xc3 -> tag == 0xc3;
            case 0xca -> (double) Float.intBitsToFloat((int) integer(Float.BYTES));
            case 0xcb -> Double.longBitsToDouble(integer(Double.BYTES));
            case 0xcc, 0xcd, 0xce, 0xcf -> (double) integer(1 << (tag - 0xcc));
            case 0xd0, 0xd1, 0xd2, 0xd3 -> Numbers.signed(integer(1 << (tag - 0xd0)), 1 << (tag - 0xd0));
            case 0xd9, 0xda, 0xdb -> string(integer(1 << (tag - 0xd9)));
            case 0xdc, 0xdd, 0xde, 0xdf -> table(integer(tag % 2 == 0 ? 2 : 4), tag >= 0xde);
            default -> throw call.error("Bad data format in input.");
        };
    }

    /** Skips bytes, and returns their offset. */
    private int take(long bytes) {
        if (bytes > data.length() - offset) {
            throw call.error("Missing bytes in input.");
        }
        int start = offset;
        offset += (int) bytes;
        return start;
    }

    private long integer(int bytes) {
        return Numbers.readInteger(data, take(bytes), bytes, true);
    }

    private String string(long length) {
        int start = take(length);
        return call.meter.substring(data, start, offset);
    }

    private Table table(long entries, boolean isMap) {
        if (++depth > MAX_UNPACKED_DEPTH) {
            throw call.meter.refuse("the script unpacked more than " + MAX_UNPACKED_DEPTH + " nested tables", depth);
        }
        Table table = new Table(call.meter);
        for (long index = 1; index <= entries; index++) {
            if (isMap) {
                call.machine.operators.setRaw(table, read(), read());
            } else {
                table.putItem(index, read());
            }
        }
        depth--;
        return table;
    }
}
