package io.quorate.redis.expression;

import io.quorate.api.Bytes;
import java.util.List;

/** A node of an expression's syntax tree. */
sealed interface Node {
    record Literal(Value value) implements Node {}

    record Property(Bytes name) implements Node {}

    record Not(Node operand) implements Node {}

    record Binary(Operator operator, Node left, Node right) implements Node {}

    record Call(Builtin function, List<Node> arguments) implements Node {}

    /** {@code exists}, whose operand may be a missing property. */
    record Exists(Node operand) implements Node {}

    /** {@code case}, which evaluates only one branch. */
    record Case(Node condition, Node then, Node otherwise) implements Node {}
}
