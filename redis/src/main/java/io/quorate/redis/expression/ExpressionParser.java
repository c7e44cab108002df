package io.quorate.redis.expression;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses an expression by precedence climbing. As in Redis, {@code !} binds less tightly than a comparison, {@code ^} is
 * right-associative, and a sign is part of a number, not an operator.
 */
final class ExpressionParser {
    static final int MAX_BYTES = 1 << 20;
    static final int MAX_NESTING = 128;

    /** Also bounds the height of the tree, which a chain of operators raises without nesting. */
    static final int MAX_OPERANDS = 2_048;

    private static final Pattern NUMBER = Pattern.compile("[+-]?+(?:inf\\b|\\d++(?:\\.\\d++)?+(?:[eE][+-]?+\\d++)?+)");
    private static final Pattern SYMBOL = Pattern.compile("[a-zA-Z]\\w*+");
    private static final List<Operator> OPERATORS = List.of(Operator.values());

    /** One character for each byte. */
    private final String text;

    private final Set<Bytes> properties = new LinkedHashSet<>();
    private int position;
    private int operands;

    ExpressionParser(Bytes given) throws CommandException {
        if (given.length() > MAX_BYTES) {
            throw CommandException.limit("Expression is longer than " + MAX_BYTES + " bytes");
        }
        text = Strings.decode(given);
    }

    Expression parse() throws CommandException {
        Node root = expression(0, 0);
        if (position < text.length()) {
            throw syntaxError();
        }
        return new Expression(root, List.copyOf(properties));
    }

    /** Parses operands that are joined by operators of at least this precedence, and the white space after them. */
    private Node expression(int precedence, int nesting) throws CommandException {
        if (nesting > MAX_NESTING) {
            throw CommandException.limit("Expression is nested more than " + MAX_NESTING + " levels deep");
        }
        Node left = operand(nesting + 1);
        for (Operator next = operator(precedence); next != null; next = operator(precedence)) {
            int tighter = next == Operator.POWER ? next.precedence : next.precedence + 1;
            left = new Node.Binary(next, left, expression(tighter, nesting + 1));
        }
        return left;
    }

    private @Nullable Operator operator(int precedence) {
        for (Operator operator : OPERATORS) {
            if (operator.precedence >= precedence && accept(operator.symbol)) {
                return operator;
            }
        }
        return null;
    }

    private Node operand(int nesting) throws CommandException {
        if (++operands > MAX_OPERANDS) {
            throw CommandException.limit("Expression has more than " + MAX_OPERANDS + " operands");
        }
        if (accept("(")) {
            Node inner = expression(0, nesting);
            expect(")");
            return inner;
        }
        if (accept("!")) {
            return new Node.Not(expression(Operator.EQUAL.precedence, nesting));
        }
        if (accept("@")) {
            return property();
        }
        if (accept("\"") || accept("'")) {
            return string(text.charAt(position - 1));
        }
        String number = match(NUMBER);
        if (number != null) {
            return new Node.Literal(new Value.Numeric(Double.parseDouble(number.replace("inf", "Infinity"))));
        }
        String symbol = match(SYMBOL);
        if (symbol == null) {
            throw syntaxError();
        }
        if (accept("(")) {
            return call(symbol, nesting);
        }
        if (!symbol.equals("NULL")) {
            throw new CommandException("Unknown symbol '" + Strings.encode(symbol) + "'");
        }
        return new Node.Literal(Value.NULL);
    }

    private Node call(String symbol, int nesting) throws CommandException {
        List<Node> arguments = new ArrayList<>();
        if (!accept(")")) {
            do {
                arguments.add(expression(0, nesting));
            } while (accept(","));
            expect(")");
        }
        String name = symbol.toLowerCase(Locale.ROOT);
        return switch (name) {
            case "exists" -> {
                checkCount(name, 1, 1, arguments.size());
                yield new Node.Exists(arguments.getFirst());
            }
            case "case" -> {
                checkCount(name, 3, 3, arguments.size());
                yield new Node.Case(arguments.get(0), arguments.get(1), arguments.get(2));
            }
            case "matched_terms" -> throw CommandException.limit("Function 'matched_terms' is not supported");
            default -> {
                Builtin function = Builtin.named(name)
                        .orElseThrow(
                                () -> new CommandException("Unknown function name '" + Strings.encode(symbol) + "'"));
                checkCount(name, function.minArguments, function.maxArguments, arguments.size());
                yield new Node.Call(function, arguments);
            }
        };
    }

    private static void checkCount(String name, int min, int max, int count) throws CommandException {
        if (count < min || count > max) {
            String expected = min == max ? String.valueOf(min) : "between " + min + " and " + max;
            throw new CommandException("Function '" + name + "' expects " + expected + " arguments, but got " + count);
        }
    }

    private Node property() throws CommandException {
        StringBuilder name = new StringBuilder();
        while (position < text.length() && (isWordByte(text.charAt(position)) || isEscape())) {
            name.append(take());
        }
        if (name.isEmpty()) {
            throw syntaxError();
        }
        Bytes property = Strings.encode(name.toString());
        properties.add(property);
        return new Node.Property(property);
    }

    private Node string(char quote) throws CommandException {
        StringBuilder content = new StringBuilder();
        while (position < text.length() && text.charAt(position) != quote) {
            content.append(take());
        }
        expect(String.valueOf(quote));
        return new Node.Literal(new Value.Text(Strings.encode(content.toString())));
    }

    /** Consumes one character, which may be escaped. */
    private char take() {
        position += isEscape() ? 2 : 1;
        return text.charAt(position - 1);
    }

    /** A backslash escapes punctuation and white space, and is otherwise an ordinary character. */
    private boolean isEscape() {
        return text.charAt(position) == '\\'
                && position + 1 < text.length()
                && (text.charAt(position + 1) == '_' || !isWordByte(text.charAt(position + 1)));
    }

    private static boolean isWordByte(char character) {
        return character >= 0x80 || character == '_' || Character.isLetterOrDigit(character);
    }

    private @Nullable String match(Pattern pattern) {
        Matcher matcher = pattern.matcher(text).region(position, text.length());
        if (!matcher.lookingAt()) {
            return null;
        }
        position = matcher.end();
        return matcher.group();
    }

    /** Skips white space, and then the token if it is next. */
    private boolean accept(String token) {
        while (position < text.length() && text.charAt(position) <= ' ') {
            position++;
        }
        boolean isNext = text.startsWith(token, position);
        position += isNext ? token.length() : 0;
        return isNext;
    }

    private void expect(String token) throws CommandException {
        if (!accept(token)) {
            throw syntaxError();
        }
    }

    private CommandException syntaxError() {
        String near = text.substring(position, Math.min(text.length(), position + 16));
        return new CommandException("Syntax error at offset " + position + " near '" + Strings.encode(near) + "'");
    }
}
