package io.quorate.redis.expression;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A parsed expression, such as {@code exists(@price) && @price * 2 > 10}. Immutable and thread-safe. */
public final class Expression {
    /** The most bytes that the functions of an expression may return for one row, all together. */
    static final int MAX_COMPUTED_BYTES = 16 << 20;

    private final Node root;
    private final List<Bytes> properties;

    Expression(Node root, List<Bytes> properties) {
        this.root = root;
        this.properties = properties;
    }

    public static Expression parse(Bytes text) throws CommandException {
        return new ExpressionParser(text).parse();
    }

    /** Returns the distinct properties that the expression names, in order and without {@code @}. */
    public List<Bytes> properties() {
        return properties;
    }

    /**
     * @param row returns the value of a property, or null if it is missing
     * @throws CommandException if an operand has the wrong type, or a property outside {@code exists} is missing
     */
    public Value evaluate(Function<Bytes, @Nullable Value> row) throws CommandException {
        return new Evaluation(row).valueOf(root);
    }

    static void checkComputed(long bytes) throws CommandException {
        if (bytes > MAX_COMPUTED_BYTES) {
            throw CommandException.limit("Expression computes more than " + MAX_COMPUTED_BYTES + " bytes for one row");
        }
    }

    private static final class Evaluation {
        private final Function<Bytes, @Nullable Value> row;
        private long computedBytes;

        Evaluation(Function<Bytes, @Nullable Value> row) {
            this.row = row;
        }

        Value valueOf(Node node) throws CommandException {
            return switch (node) {
                case Node.Literal literal -> literal.value();
                case Node.Property property -> require(property.name());
                case Node.Not not -> Value.of(!valueOf(not.operand()).isTrue());
                case Node.Binary binary -> {
                    Value left = valueOf(binary.left());
                    yield binary.operator().isDecidedBy(left)
                            ? Value.of(left.isTrue())
                            : binary.operator().apply(left, valueOf(binary.right()));
                }
                case Node.Exists exists -> Value.of(exists(exists.operand()));
                case Node.Case choice ->
                    valueOf(valueOf(choice.condition()).isTrue() ? choice.then() : choice.otherwise());
                case Node.Call call -> call(call);
            };
        }

        private Value require(Bytes name) throws CommandException {
            Value value = row.apply(name);
            if (value == null) {
                throw new CommandException(
                        "Could not find the value for a parameter name, consider using EXISTS if applicable for "
                                + name);
            }
            return value;
        }

        private boolean exists(Node operand) throws CommandException {
            Value value = operand instanceof Node.Property(Bytes name) ? row.apply(name) : valueOf(operand);
            return value != null && !(value instanceof Value.Null);
        }

        private Value call(Node.Call call) throws CommandException {
            List<Value> arguments = new ArrayList<>(call.arguments().size());
            for (Node argument : call.arguments()) {
                arguments.add(valueOf(argument));
            }
            Value result = call.function().apply(arguments);
            computedBytes += result.memoryBytes();
            checkComputed(computedBytes);
            return result;
        }
    }
}
