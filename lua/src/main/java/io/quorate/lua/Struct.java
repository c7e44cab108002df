package io.quorate.lua;

import io.quorate.lua.Builtin.Call;
import java.util.ArrayList;
import java.util.List;

/** The table {@code struct}, which packs values into binary records. An instance reads one format string. */
final class Struct {

    private static final int MAX_INTEGER_BYTES = 32;
    private static final int MAX_ALIGNMENT = 8;

    private final Call call;
    private final String format;
    private int next;
    private boolean isBigEndian;
    private int alignment = 1;

    /** The letter and the size of the current field. */
    private char option;

    private int size;

    private Struct(Call call) {
        this.call = call;
        this.format = call.string(1);
    }

    static Table library(Meter meter) {
        Table struct = new Table(meter);
        struct.define("pack", call -> new Struct(call).pack());
        struct.define("unpack", call -> new Struct(call).unpack());
        struct.define("size", call -> new Struct(call).size());
        return struct;
    }

    /** Advances to the next field, applying the options before it. */
    private boolean nextField() {
        while (next < format.length()) {
            call.meter.charge(3);
            option = format.charAt(next++);
            size = switch (option) {
                case 'b', 'B', 'x' -> 1;
                case 'h', 'H' -> 2;
                case 'f' -> 4;
                case 'l', 'L', 'T', 'd' -> 8;
                case 'i', 'I' -> count(4);
                case 'c' -> count(1);
                case 's' -> 0;
                default -> -1;
            };
            if (size > MAX_INTEGER_BYTES && option != 'c') {
                throw call.error("integral size " + size + " is larger than limit of " + MAX_INTEGER_BYTES);
            }
            if (size >= 0) {
                return true;
            }
            applyOption();
        }
        return false;
    }

    private void applyOption() {
        switch (option) {
            case '<', '>' -> isBigEndian = option == '>';
            case '!' -> {
                alignment = count(MAX_ALIGNMENT);
                if (Integer.bitCount(alignment) != 1) {
                    throw call.error("alignment " + alignment + " is not a power of 2");
                }
            }
            case ' ' -> {}
            default -> throw call.badArgument(1, "invalid format option '" + option + "'");
        }
    }

    private int count(int absent) {
        int start = next;
        long count = 0;
        while (next < format.length() && Numbers.isDigit(format.charAt(next))) {
            call.meter.charge(1);
            count = 10 * count + format.charAt(next++) - '0';
            if (count > Integer.MAX_VALUE) {
                throw call.error("integral size overflow");
            }
        }
        return next == start ? absent : (int) count;
    }

    private int padding(long offset) {
        int boundary = Math.min(size, alignment);
        return size == 0 || option == 'c' ? 0 : (boundary - ((int) offset & (boundary - 1))) & (boundary - 1);
    }

    private Object size() {
        long total = 0;
        while (nextField()) {
            call.check(option != 's', 1, "option 's' has no fixed size");
            call.check(option != 'c' || size > 0, 1, "option 'c0' has no fixed size");
            total += padding(total) + (long) size;
        }
        return (double) total;
    }

    private Object pack() {
        Buffer packed = new Buffer(call.meter);
        int position = 2;
        while (nextField()) {
            packed.addInteger(0, padding(packed.length()), false);
            switch (option) {
                case 'x' -> packed.addByte(0);
                case 'f' -> packed.addInteger(Float.floatToIntBits((float) call.number(position++)), size, isBigEndian);
                case 'd' -> packed.addInteger(Double.doubleToLongBits(call.number(position++)), size, isBigEndian);
                case 's' -> packed.add(call.string(position++)).addByte(0);
                case 'c' -> {
                    String text = call.string(position++);
                    call.check(text.length() >= size, position, "string too short");
                    packed.add(text, 0, size == 0 ? text.length() : size);
                }
                default -> packed.addInteger(Numbers.truncateUnsigned(call.number(position++)), size, isBigEndian);
            }
        }
        return packed.build();
    }

    private Object unpack() {
        String data = call.string(2);
        long offset = call.integer(3, 1) - 1;
        call.check(offset != -1, 3, "offset must be 1 or greater");
        List<Object> values = new ArrayList<>();
        while (nextField()) {
            offset += padding(offset);
            if (option == 'c' && size == 0) {
                if (values.isEmpty() || !(Numbers.coerce(values.removeLast(), call.meter) instanceof Double length)) {
                    throw call.error("format 'c0' needs a previous size");
                }
                size = length.intValue();
            }
            call.check(offset >= 0 && size >= 0 && offset <= data.length() - size, 2, "data string too short");
            if (values.size() == Machine.MAX_RESULTS) {
                throw call.error("stack overflow (too many results)");
            }
            if (option != 'x') {
                values.add(read(data, (int) offset));
            }
            offset += size;
        }
        values.add(offset + 1.0);
        return values.toArray();
    }

    private Object read(String data, int offset) {
        if (option == 's') {
            size = data.indexOf(0, offset) - offset + 1;
            if (size <= 0) {
                call.meter.scan(data.length());
                throw call.error("unfinished string in data");
            }
        }
        if (option == 's' || option == 'c') {
            return call.meter.substring(data, offset, offset + size - (option == 's' ? 1 : 0));
        }
        call.meter.scan(size);
        long bits = Numbers.readInteger(data, offset, size, isBigEndian);
        return switch (option) {
            case 'f' -> (double) Float.intBitsToFloat((int) bits);
            case 'd' -> Double.longBitsToDouble(bits);
            default -> Character.isUpperCase(option) ? Numbers.unsigned(bits) : Numbers.signed(bits, size);
        };
    }
}
