package io.quorate.lua;

import io.quorate.lua.Builtin.Call;
import java.util.HexFormat;
import java.util.function.IntBinaryOperator;

/** The table {@code bit}: the operations of Lua BitOp on signed integers of 32 bits. */
final class BitLibrary {

    /** Adding this constant rounds a number and leaves its integer part in the low bits of the mantissa. */
    private static final double ROUNDING_BIAS = 0x1.8p52;

    private static final int HEX_DIGITS = 8;

    private BitLibrary() {}

    static Table create(Meter meter) {
        Table bit = new Table(meter);
        bit.define("tobit", call -> (double) bits(call, 1));
        bit.define("bnot", call -> (double) ~bits(call, 1));
        bit.define("bswap", call -> (double) Integer.reverseBytes(bits(call, 1)));
        bit.define("band", fold((x, y) -> x & y));
        bit.define("bor", fold((x, y) -> x | y));
        bit.define("bxor", fold((x, y) -> x ^ y));
        bit.define("lshift", call -> (double) (bits(call, 1) << bits(call, 2)));
        bit.define("rshift", call -> (double) (bits(call, 1) >>> bits(call, 2)));
        bit.define("arshift", call -> (double) (bits(call, 1) >> bits(call, 2)));
        bit.define("rol", call -> (double) Integer.rotateLeft(bits(call, 1), bits(call, 2)));
        bit.define("ror", call -> (double) Integer.rotateRight(bits(call, 1), bits(call, 2)));
        bit.define("tohex", BitLibrary::toHex);
        return bit;
    }

    private static int bits(Call call, int position) {
        return (int) Double.doubleToLongBits(call.number(position) + ROUNDING_BIAS);
    }

    private static Builtin.Body fold(IntBinaryOperator operator) {
        return call -> {
            int result = bits(call, 1);
            for (int position = call.count(); position > 1; position--) {
                result = operator.applyAsInt(result, bits(call, position));
            }
            return (double) result;
        };
    }

    private static Object toHex(Call call) {
        int value = bits(call, 1);
        long digits = call.count() < 2 ? HEX_DIGITS : bits(call, 2);
        String text = (digits < 0 ? HexFormat.of().withUpperCase() : HexFormat.of()).toHexDigits(value);
        return call.meter.substring(text, HEX_DIGITS - (int) Math.min(Math.abs(digits), HEX_DIGITS), HEX_DIGITS);
    }
}
