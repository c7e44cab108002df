package io.quorate.redis.expression;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Reply;
import io.quorate.redis.collection.Scores;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.OptionalDouble;

/** The value of a property or an expression. Conversions and comparisons are those of Redis. */
public sealed interface Value {
    Value NULL = new Null();
    Value TRUE = new Numeric(1);
    Value FALSE = new Numeric(0);

    record Null() implements Value {
        @Override
        public boolean isTrue() {
            return false;
        }

        @Override
        public OptionalDouble toNumber() {
            return OptionalDouble.empty();
        }

        @Override
        public Bytes toText() {
            return Bytes.EMPTY;
        }

        @Override
        public Reply toReply() {
            return Reply.NULL;
        }

        @Override
        public long memoryBytes() {
            return Reply.ELEMENT_BYTES;
        }
    }

    record Numeric(double number) implements Value {
        private static final MathContext DIGITS = new MathContext(12, RoundingMode.HALF_EVEN);

        public Numeric {
            // The two zeros print alike, so they must be one group.
            number = number == 0 ? 0 : number;
        }

        @Override
        public boolean isTrue() {
            return number != 0;
        }

        @Override
        public OptionalDouble toNumber() {
            return OptionalDouble.of(number);
        }

        @Override
        public Bytes toText() {
            return Bytes.utf8(print());
        }

        @Override
        public Reply toReply() {
            return new Reply.Bulk(toText());
        }

        @Override
        public long memoryBytes() {
            return Reply.ELEMENT_BYTES;
        }

        /** Prints a 64-bit integer in full, and any other number as {@code %.12g} does in C. */
        private String print() {
            if (number == Math.rint(number) && Math.abs(number) < 0x1p63) {
                return Long.toString((long) number);
            }
            if (!Double.isFinite(number)) {
                return Double.isNaN(number) ? "nan" : Scores.format(number);
            }
            BigDecimal rounded = new BigDecimal(number).round(DIGITS).stripTrailingZeros();
            int exponent = rounded.precision() - rounded.scale() - 1;
            if (exponent >= -4 && exponent < DIGITS.getPrecision()) {
                return rounded.toPlainString();
            }
            return rounded.scaleByPowerOfTen(-exponent).toPlainString()
                    + (exponent < 0 ? "e-" : "e+")
                    + (Math.abs(exponent) < 10 ? "0" : "")
                    + Math.abs(exponent);
        }
    }

    record Text(Bytes bytes) implements Value {
        @Override
        public boolean isTrue() {
            return !bytes.isEmpty();
        }

        @Override
        public OptionalDouble toNumber() {
            try {
                return OptionalDouble.of(Scores.parse(bytes, ""));
            } catch (CommandException notANumber) {
                return OptionalDouble.empty();
            }
        }

        @Override
        public Bytes toText() {
            return bytes;
        }

        @Override
        public Reply toReply() {
            return new Reply.Bulk(bytes);
        }

        @Override
        public long memoryBytes() {
            return (long) Reply.ELEMENT_BYTES + bytes.length();
        }
    }

    record Array(List<Value> items) implements Value {
        public Array {
            items = List.copyOf(items);
        }

        @Override
        public boolean isTrue() {
            return !items.isEmpty();
        }

        @Override
        public OptionalDouble toNumber() {
            return OptionalDouble.empty();
        }

        @Override
        public Bytes toText() {
            return Bytes.EMPTY;
        }

        @Override
        public Reply toReply() {
            return Reply.array(items, Value::toReply);
        }

        @Override
        public long memoryBytes() {
            return Reply.ELEMENT_BYTES
                    + items.stream().mapToLong(Value::memoryBytes).sum();
        }
    }

    static Value of(boolean condition) {
        return condition ? TRUE : FALSE;
    }

    /** Whether this is neither null, zero nor empty. */
    boolean isTrue();

    /** Returns a number, or the number that a string spells. */
    OptionalDouble toNumber();

    /** Returns a string or a printed number. Other values have no text. */
    Bytes toText();

    Reply toReply();

    /** Estimates the heap memory of this value. */
    long memoryBytes();

    /**
     * Orders two values. Null is the least. A string is compared with a number as a number if it spells one, and otherwise as
     * text. NaN is neither less nor greater than any number. The order is therefore not transitive.
     */
    static int compare(Value left, Value right) {
        if (left instanceof Null || right instanceof Null) {
            return Boolean.compare(right instanceof Null, left instanceof Null);
        }
        if (left instanceof Array(List<Value> first) && right instanceof Array(List<Value> second)) {
            for (int index = 0; index < Math.min(first.size(), second.size()); index++) {
                int order = compare(first.get(index), second.get(index));
                if (order != 0) {
                    return order;
                }
            }
            return Integer.compare(first.size(), second.size());
        }
        if (left instanceof Numeric || right instanceof Numeric) {
            OptionalDouble first = left.toNumber();
            OptionalDouble second = right.toNumber();
            if (first.isPresent() && second.isPresent()) {
                return Boolean.compare(
                        first.getAsDouble() > second.getAsDouble(), first.getAsDouble() < second.getAsDouble());
            }
        }
        return left.toText().compareTo(right.toText());
    }
}
