package io.quorate.redis.expression;

import io.quorate.core.redis.CommandException;

/** A binary operator. A symbol is listed before any symbol that is its prefix. */
enum Operator {
    OR("||", 1),
    AND("&&", 2),
    EQUAL("==", 3),
    NOT_EQUAL("!=", 3),
    AT_MOST("<=", 3),
    AT_LEAST(">=", 3),
    LESS("<", 3),
    GREATER(">", 3),
    ADD("+", 4),
    SUBTRACT("-", 4),
    MULTIPLY("*", 5),
    DIVIDE("/", 5),
    REMAINDER("%", 5),
    POWER("^", 6);

    final String symbol;
    final int precedence;

    Operator(String symbol, int precedence) {
        this.symbol = symbol;
        this.precedence = precedence;
    }

    /** Whether the left operand alone decides the result, which is then its truth value. */
    boolean isDecidedBy(Value left) {
        return this == (left.isTrue() ? OR : AND);
    }

    Value apply(Value left, Value right) throws CommandException {
        return switch (this) {
            case OR -> Value.of(left.isTrue() || right.isTrue());
            case AND -> Value.of(left.isTrue() && right.isTrue());
            case EQUAL -> Value.of(Value.compare(left, right) == 0);
            case NOT_EQUAL -> Value.of(Value.compare(left, right) != 0);
            case AT_MOST -> Value.of(order(left, right) <= 0);
            case AT_LEAST -> Value.of(order(left, right) >= 0);
            case LESS -> Value.of(order(left, right) < 0);
            case GREATER -> Value.of(order(left, right) > 0);
            case ADD -> new Value.Numeric(number(left) + number(right));
            case SUBTRACT -> new Value.Numeric(number(left) - number(right));
            case MULTIPLY -> new Value.Numeric(number(left) * number(right));
            case DIVIDE -> new Value.Numeric(divide(number(left), number(right)));
            case REMAINDER -> new Value.Numeric(number(left) % number(right));
            case POWER -> new Value.Numeric(power(number(left), number(right)));
        };
    }

    private static int order(Value left, Value right) throws CommandException {
        Value other = left instanceof Value.Numeric ? right : left;
        if ((left instanceof Value.Numeric || right instanceof Value.Numeric)
                && other instanceof Value.Text text
                && text.toNumber().isEmpty()) {
            throw new CommandException("Error converting string '" + text.bytes() + "' to number");
        }
        return Value.compare(left, right);
    }

    private static double number(Value value) throws CommandException {
        return value.toNumber().orElseThrow(() -> new CommandException("Could not convert value to a number"));
    }

    private static double divide(double dividend, double divisor) {
        return divisor == 0 ? Double.NaN : dividend / divisor;
    }

    /** C's {@code pow}, which is 1 in two cases where Java's is NaN. */
    private static double power(double base, double exponent) {
        return base == 1 || (base == -1 && Double.isInfinite(exponent)) ? 1 : StrictMath.pow(base, exponent);
    }
}
