package io.quorate.search.query;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.redis.search.OptionReader;
import io.quorate.search.index.Corpus;
import io.quorate.search.query.Token.Kind;
import io.quorate.search.text.Words;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Parses a query string by precedence climbing. {@link Kind} has the precedences, which differ between the dialects. */
final class QueryParser {

    /** @param nearest the {@code KNN} clause, for which the rest is the filter */
    record Parsed(Clause clause, Optional<FieldParser.Nearest> nearest) {}

    /** The parentheses and operators that may enclose each other. */
    static final int MAX_DEPTH = 256;

    private static final int MAX_FUZZY_DISTANCE = 3;
    private static final double MAX_WEIGHT = 1e9;

    private final Tokens tokens;
    private final FieldParser fields;
    private final WordClauses words;
    private int depth;

    /** Whether the current clause is within {@code @field:}, where later dialects allow only text. */
    private boolean isTextOnly;

    private QueryParser(Tokens tokens, WordClauses words) {
        this.tokens = tokens;
        this.fields = new FieldParser(tokens);
        this.words = words;
    }

    static Parsed parse(Bytes query, QueryOptions options, Corpus corpus) throws CommandException {
        Tokens tokens = new Tokens(query, options, corpus);
        QueryParser parser = new QueryParser(tokens, new WordClauses(corpus, options.keepsStopWords));
        Clause clause =
                tokens.isNext(Kind.END) ? Clause.NONE : parser.acceptStar() ? new Clause.All() : parser.expression(0);
        Optional<FieldParser.Nearest> nearest = Optional.empty();
        if (!tokens.isFirstDialect && tokens.accept(Kind.ARROW)) {
            nearest = Optional.of(parser.fields.nearest());
        }
        tokens.expect(Kind.END);
        return new Parsed(clause, nearest);
    }

    /** A star, in any number of parentheses, can only be the whole query or the whole filter. */
    private boolean acceptStar() throws CommandException {
        int parentheses = 0;
        while (tokens.peek(parentheses).kind() == Kind.OPEN) {
            parentheses++;
        }
        if (tokens.peek(parentheses).kind() != Kind.STAR) {
            return false;
        }
        for (int index = -parentheses; index <= parentheses; index++) {
            tokens.expect(index < 0 ? Kind.OPEN : index == 0 ? Kind.STAR : Kind.CLOSE);
        }
        return true;
    }

    private int precedence(Kind kind) {
        return kind.precedence(tokens.isFirstDialect);
    }

    private Clause expression(int floor) throws CommandException {
        return expression(floor, true);
    }

    /**
     * Reads an operand, and whatever follows it with a precedence above the floor.
     *
     * @param mayIntersect false for the right operand of an intersection, whose caller reads the further ones in a loop
     */
    private Clause expression(int floor, boolean mayIntersect) throws CommandException {
        int outerDepth = depth;
        descend();
        Clause left = operand();
        while (precedence(tokens.peek(0).kind()) > floor) {
            if (tokens.isNext(Kind.ARROW)) {
                if (tokens.peek(1).kind() != Kind.OPEN_BRACE) {
                    break;
                }
                descend();
                tokens.next();
                left = attributed(left, tokens.attributes());
            } else if (tokens.isNext(Kind.OR)) {
                left = union(left);
            } else if (mayIntersect) {
                left = intersection(left, floor);
            } else {
                break;
            }
        }
        depth = outerDepth;
        return left;
    }

    private void descend() throws CommandException {
        if (++depth > MAX_DEPTH) {
            throw CommandException.limit("ERR the query is nested more than " + MAX_DEPTH + " levels deep");
        }
    }

    private Clause union(Clause first) throws CommandException {
        List<Clause> operands = new ArrayList<>(first instanceof Clause.Or(var inner) ? inner : List.of(first));
        while (tokens.accept(Kind.OR)) {
            operands.add(expression(precedence(Kind.OR)));
        }
        return combine(operands, Clause.Or::new);
    }

    private Clause intersection(Clause first, int floor) throws CommandException {
        List<Clause> operands = new ArrayList<>(first instanceof Clause.And(var inner) ? inner : List.of(first));
        int ownPrecedence = tokens.isFirstDialect ? precedence(Kind.OR) - 1 : precedence(Kind.ARROW) - 1;
        while (precedence(tokens.peek(0).kind()) > floor && !tokens.isNext(Kind.OR) && !tokens.isNext(Kind.ARROW)) {
            operands.add(expression(ownPrecedence, false));
        }
        return combine(operands, Clause.And::new);
    }

    private static Clause combine(List<Clause> operands, Function<List<Clause>, Clause> operator) {
        operands.removeIf(Clause.Omitted.class::isInstance);
        return operands.isEmpty()
                ? Clause.OMITTED
                : operands.size() == 1 ? operands.getFirst() : operator.apply(operands);
    }

    private static Clause apply(Clause operand, Function<Clause, Clause> operator) {
        return operand instanceof Clause.Omitted ? operand : operator.apply(operand);
    }

    private Clause operand() throws CommandException {
        if (tokens.peek(0).isKeyword("ISMISSING") && tokens.peek(1).kind() == Kind.OPEN && !tokens.isFirstDialect) {
            return fields.missing();
        }
        Token token = tokens.next();
        return switch (token.kind()) {
            case TERM, NUMBER, PARAMETER -> tokens.isFirstDialect ? termList(token) : word(token);
            case PREFIX, SUFFIX, INFIX ->
                words.orChinese(new Clause.Text(tokens.pattern(token, false), false), tokens.value(token), true);
            case WILDCARD -> new Clause.Text(tokens.pattern(token, false), false);
            case QUOTED -> words.phrase(token.text());
            case PERCENT -> fuzzy();
            case MINUS -> apply(expression(precedence(Kind.MINUS)), Clause.Not::new);
            case TILDE -> apply(expression(precedence(Kind.TILDE)), Clause.Preferred::new);
            case FIELD -> field(token);
            case OPEN -> {
                Clause inner = expression(0);
                tokens.expect(Kind.CLOSE);
                yield inner;
            }
            default -> throw token.error("Syntax error");
        };
    }

    private Clause word(Token token) throws CommandException {
        return words.word(tokens.value(token), token.isParameter());
    }

    /** In dialect 1, adjacent terms are one operand. */
    private Clause termList(Token first) throws CommandException {
        List<Clause> operands = new ArrayList<>(List.of(word(first)));
        while (tokens.isTermNext()) {
            operands.add(word(tokens.next()));
        }
        return combine(operands, Clause.And::new);
    }

    private Clause fuzzy() throws CommandException {
        int distance = 1;
        while (distance < MAX_FUZZY_DISTANCE && tokens.accept(Kind.PERCENT)) {
            distance++;
        }
        Bytes term = Words.lowerCase(Tokens.checkLength(tokens.term()));
        for (int index = 0; index < distance; index++) {
            tokens.expect(Kind.PERCENT);
        }
        return new Clause.Text(
                new TermPattern.Fuzzy(new String(term.toArray(), StandardCharsets.UTF_8), distance), false);
    }

    private Clause field(Token name) throws CommandException {
        if (isTextOnly) {
            throw name.error("Syntax error");
        }
        if (tokens.isNext(Kind.COMPARISON)) {
            return fields.comparison(name);
        }
        List<Token> names = new ArrayList<>(List.of(name));
        while (tokens.accept(Kind.OR)) {
            names.add(tokens.isNext(Kind.NUMBER) ? tokens.next() : tokens.expect(Kind.TERM));
        }
        tokens.expect(Kind.COLON);
        if (names.size() == 1 && tokens.accept(Kind.OPEN_BRACE)) {
            return fields.tags(name);
        }
        if (names.size() == 1 && tokens.accept(Kind.OPEN_BRACKET)) {
            return fields.range(name);
        }
        isTextOnly = !tokens.isFirstDialect;
        Clause text = expression(tokens.isFirstDialect ? precedence(Kind.FIELD) : precedence(Kind.ARROW));
        isTextOnly = false;
        BitSet numbers = new BitSet();
        for (Token each : names) {
            tokens.column(each, "TEXT").ifPresent(column -> numbers.set(column.textNumber()));
        }
        return apply(text, inner -> new Clause.InFields(numbers, inner));
    }

    private static Clause attributed(Clause given, Map<String, Bytes> attributes) throws CommandException {
        Clause operand = given instanceof Clause.VectorRange range ? FieldParser.configure(range, attributes) : given;
        double weight = 1;
        Optional<Integer> slop = Optional.empty();
        Optional<Boolean> isInOrder = Optional.empty();
        for (Map.Entry<String, Bytes> attribute : attributes.entrySet()) {
            switch (attribute.getKey()) {
                case "WEIGHT" -> weight = FieldParser.number(attribute, 0, MAX_WEIGHT);
                case "SLOP" -> slop = Optional.of((int) FieldParser.number(attribute, -1, Integer.MAX_VALUE));
                case "INORDER" -> isInOrder = Optional.of(isTrue(attribute));
                case "PHONETIC" -> {
                    if (isTrue(attribute)) {
                        throw OptionReader.unsupported("$phonetic");
                    }
                }
                default -> throw FieldParser.unknown(attribute);
            }
        }
        return operand instanceof Clause.Omitted ? operand : new Clause.Attributed(operand, weight, slop, isInOrder);
    }

    private static boolean isTrue(Map.Entry<String, Bytes> attribute) throws CommandException {
        return switch (Arguments.keyword(attribute.getValue())) {
            case "TRUE", "1" -> true;
            case "FALSE", "0" -> false;
            default -> throw FieldParser.invalid(attribute);
        };
    }
}
