package io.quorate.redis.json;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import io.quorate.redis.json.Document.Change;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.DoubleBinaryOperator;
import org.jspecify.annotations.Nullable;

/** The commands on numbers, Booleans and strings. */
final class ScalarCommands {
    static final Call.Command ADD = call -> calculate(call, BigInteger::add, Double::sum);
    static final Call.Command MULTIPLY = call -> calculate(call, BigInteger::multiply, (left, right) -> left * right);
    static final Call.Command POWER = call -> calculate(call, ScalarCommands::power, StrictMath::pow);

    private static final Bytes NULL = Bytes.utf8("null");

    private ScalarCommands() {}

    /** Beyond 64, only the parity of the exponent decides the result, or that it overflows. */
    private static BigInteger power(BigInteger base, BigInteger exponent) {
        if (exponent.signum() < 0) {
            return BigInteger.ONE.shiftLeft(Long.SIZE);
        }
        return base.pow(exponent.bitLength() < 7 ? exponent.intValue() : Long.SIZE + (exponent.testBit(0) ? 1 : 0));
    }

    /** RESP2 gets the results as JSON text, and RESP3 as an array of numbers, even for a legacy path. */
    private static Reply calculate(Call call, BinaryOperator<BigInteger> exact, DoubleBinaryOperator approximate)
            throws CommandException {
        Path path = call.path();
        List<@Nullable Reply> results = call.edit(path, Node.Type.NUMBER, number -> {
            Bytes result = call.dialect() == Dialect.VALKEY
                    ? calculateAsValkey(call, number, approximate)
                    : calculate(number, call.json(3), exact, approximate);
            if (call.dialect() == Dialect.UNKNOWN && !isSame(result, calculateAsValkey(call, number, approximate))) {
                call.dialect().refuseValkey("large numbers");
            }
            return new Change(result, new Reply.Bulk(result));
        });
        List<Node> values = new ArrayList<>(results.size());
        for (Reply result : results) {
            values.add(Node.of(result instanceof Reply.Bulk(Bytes text) ? text : NULL, call.meter()));
        }
        return new Reply.Versioned(
                path.isLegacy()
                        ? Call.last(results).orElse(Errors.failure(Call.missingOr("does not contains a number")))
                        : new Reply.Bulk(Replies.list(values, call.meter())),
                Call.each(values, value -> value.type() == Node.Type.NULL ? Reply.NULL : Replies.number(value)));
    }

    /** Valkey calculates with doubles unless it adds integers, and writes an integral result without a fraction. */
    private static Bytes calculateAsValkey(Call call, Node number, DoubleBinaryOperator operator)
            throws CommandException {
        Node operand = call.json(3);
        if (call.event().equals("json.numincrby") && number.isInteger() && operand.isInteger()) {
            BigInteger sum = number.bigInteger().add(operand.bigInteger());
            if (sum.bitLength() < Long.SIZE) {
                return Bytes.utf8(sum.toString());
            }
        }
        double result = finite(operator.applyAsDouble(number.decimal(), operand.decimal()));
        boolean isIntegral = result == Math.rint(result) && Math.abs(result) < 0x1p63;
        return Bytes.utf8(isIntegral ? Long.toString((long) result) : Decimals.format(result));
    }

    private static boolean isSame(Bytes number, Bytes other) {
        return new BigDecimal(number.toString()).compareTo(new BigDecimal(other.toString())) == 0;
    }

    private static Bytes calculate(
            Node number, Node operand, BinaryOperator<BigInteger> exact, DoubleBinaryOperator approximate)
            throws CommandException {
        if (operand.type() != Node.Type.NUMBER) {
            throw new CommandException("bad input number");
        }
        if (number.isInteger() && operand.isInteger()) {
            BigInteger left = number.bigInteger();
            BigInteger result = exact.apply(left, operand.bigInteger());
            // Only a number that is too large for a signed integer may stay so.
            boolean isUnsigned = left.bitLength() == Long.SIZE && result.signum() > 0;
            if (result.bitLength() > (isUnsigned ? Long.SIZE : Long.SIZE - 1)) {
                throw new CommandException("ERR numeric overflow");
            }
            return Bytes.utf8(result.toString());
        }
        return Bytes.utf8(Decimals.format(finite(approximate.applyAsDouble(number.decimal(), operand.decimal()))));
    }

    private static double finite(double result) throws CommandException {
        if (!Double.isFinite(result)) {
            throw new CommandException("ERR result is not a number");
        }
        return result;
    }

    static Reply toggle(Call call) throws CommandException {
        Path path = call.path();
        return call.update(path, Node.Type.BOOLEAN, "not a bool", flag -> {
            Bytes text = Bytes.utf8(Boolean.toString(!flag.isTrue()));
            return new Change(text, path.isLegacy() ? new Reply.Bulk(text) : Reply.flag(!flag.isTrue()));
        });
    }

    static Reply append(Call call) throws CommandException {
        boolean hasPath = call.arguments().count() > 3;
        Node suffix = call.json(hasPath ? 3 : 2);
        return call.update(hasPath ? call.path() : Path.DEFAULT, Node.Type.STRING, "not a string", string -> {
            if (suffix.type() != Node.Type.STRING) {
                throw new CommandException(Call.expected("string"));
            }
            Bytes text = new Text(call.meter())
                    .reserve((long) string.length() + suffix.length())
                    .add(string.source(), string.start(), string.end() - 1)
                    .add(suffix.text(), 1, suffix.length())
                    .toBytes();
            return new Change(text, Node.of(text, call.meter()).string().length());
        });
    }

    static Reply length(Call call) throws CommandException {
        return call.measure(
                Node.Type.STRING,
                Call.expected("string"),
                string -> new Reply.Int(string.string().length()));
    }
}
