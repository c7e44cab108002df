package io.quorate.search.query;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.redis.collection.Scores;
import io.quorate.redis.search.FieldType;
import io.quorate.redis.search.OptionReader;
import io.quorate.redis.search.SchemaField;
import io.quorate.search.index.Column;
import io.quorate.search.query.Token.Kind;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Parses the conditions on fields that are not text: tags, numbers, points and vectors. */
final class FieldParser {

    /**
     * A {@code KNN} clause.
     *
     * @param candidates {@code EF_RUNTIME}
     * @param name the name under which its distances are returned
     */
    record Nearest(Clause.Target target, int count, int candidates, Bytes name) {}

    private static final String YIELD = "YIELD_DISTANCE_AS";

    private final Tokens tokens;

    FieldParser(Tokens tokens) {
        this.tokens = tokens;
    }

    /** Reads {@code ismissing(@field)}. */
    Clause missing() throws CommandException {
        tokens.next();
        tokens.expect(Kind.OPEN);
        Token name = tokens.expect(Kind.FIELD);
        tokens.expect(Kind.CLOSE);
        return new Clause.Missing(tokens.column(name, "")
                .filter(column -> column.field().has(SchemaField.Flag.INDEXMISSING))
                .orElseThrow(() -> new CommandException("'ismissing' requires field '" + Errors.abbreviate(name.text())
                        + "' to be defined with 'INDEXMISSING'")));
    }

    static CommandException emptyIsNotIndexed() {
        return new CommandException("Use `INDEXEMPTY` in field creation in order to index and query for empty strings");
    }

    /** Reads what follows the opening brace of a list of tags. */
    Clause tags(Token name) throws CommandException {
        Optional<Column> column = tokens.column(name, "TAG");
        boolean isCaseSensitive = column.isPresent() && column.get().field().has(SchemaField.Flag.CASESENSITIVE);
        List<TermPattern> patterns = new ArrayList<>();
        do {
            if (tokens.isTermNext() || tokens.isNext(Kind.QUOTED)) {
                Bytes tag = tag();
                if (tag.isEmpty() && column.isPresent() && !column.get().field().has(SchemaField.Flag.INDEXEMPTY)) {
                    throw emptyIsNotIndexed();
                }
                column.ifPresent(found -> patterns.add(new TermPattern.Exact(found.tag(tag))));
            } else if (Stream.of(Kind.PREFIX, Kind.SUFFIX, Kind.INFIX, Kind.WILDCARD)
                    .anyMatch(tokens::isNext)) {
                patterns.add(tokens.pattern(tokens.next(), isCaseSensitive));
            } else {
                throw tokens.syntaxError();
            }
        } while (tokens.accept(Kind.OR));
        tokens.expect(Kind.CLOSE_BRACE);
        return column.isEmpty() ? Clause.NONE : new Clause.Tags(column.get(), patterns);
    }

    /** Adjacent terms are one tag, with a space between them. As in Redis, escapes count in a parameter too. */
    private Bytes tag() throws CommandException {
        ByteArrayOutputStream tag = new ByteArrayOutputStream();
        tag.writeBytes(Lexer.unescape(tokens.value(tokens.next())).toArray());
        while (tokens.isTermNext()) {
            tag.write(' ');
            tag.writeBytes(Lexer.unescape(tokens.value(tokens.next())).toArray());
        }
        return Bytes.wrap(tag.toByteArray());
    }

    Clause comparison(Token name) throws CommandException {
        String operator = Arguments.keyword(tokens.next().text());
        double number = tokens.number();
        Clause below = range(name, Double.NEGATIVE_INFINITY, false, number, !operator.equals("<="));
        Clause above = range(name, number, !operator.equals(">="), Double.POSITIVE_INFINITY, false);
        return switch (operator) {
            case "<", "<=" -> below;
            case ">", ">=" -> above;
            case "==" -> range(name, number, false, number, false);
            default -> new Clause.Or(List.of(below, above));
        };
    }

    /** Reads what follows the opening bracket of a range of numbers, points or vectors. */
    Clause range(Token name) throws CommandException {
        if (tokens.peek(0).isKeyword("VECTOR_RANGE")) {
            return vectorRange(name);
        }
        if (Stream.of("WITHIN", "CONTAINS", "INTERSECTS", "DISJOINT").anyMatch(tokens.peek(0)::isKeyword)) {
            throw OptionReader.unsupported("GEOSHAPE");
        }
        boolean excludesFirst = tokens.accept(Kind.OPEN);
        double first = tokens.number();
        if (!excludesFirst && !tokens.isFirstDialect && tokens.accept(Kind.CLOSE_BRACKET)) {
            return range(name, first, false, first, false);
        }
        boolean excludesSecond = tokens.accept(Kind.OPEN);
        double second = tokens.number();
        if (tokens.accept(Kind.CLOSE_BRACKET)) {
            return range(name, first, excludesFirst, second, excludesSecond);
        }
        double radius = tokens.number();
        Bytes unit = tokens.term();
        tokens.expect(Kind.CLOSE_BRACKET);
        Optional<Column> column = tokens.column(name, "GEO");
        return column.isEmpty() ? Clause.NONE : Clause.Circle.of(column.get(), first, second, radius, unit);
    }

    private Clause range(Token name, double min, boolean excludesMin, double max, boolean excludesMax)
            throws CommandException {
        return range(tokens.column(name, "NUMERIC"), min, excludesMin, max, excludesMax);
    }

    static Clause range(Optional<Column> column, double min, boolean excludesMin, double max, boolean excludesMax) {
        if (column.isEmpty() || min > max || (min == max && (excludesMin || excludesMax))) {
            return Clause.NONE;
        }
        return new Clause.Range(
                column.get(), excludesMin ? Math.nextUp(min) : min, excludesMax ? Math.nextDown(max) : max);
    }

    private Clause vectorRange(Token name) throws CommandException {
        tokens.next();
        double radius = tokens.number();
        Clause.Target target = target(name);
        tokens.expect(Kind.CLOSE_BRACKET);
        if (radius < 0) {
            throw new CommandException("Error parsing vector similarity query: negative radius ("
                    + Scores.format(radius) + ") given in a range query");
        }
        return new Clause.VectorRange(target, radius, Optional.empty());
    }

    private Clause.Target target(Token name) throws CommandException {
        Bytes blob = tokens.value(tokens.expect(Kind.PARAMETER));
        Column column = tokens.column(name, "VECTOR").orElseThrow(() -> name.error("Expected an indexed field"));
        FieldType.Vector type = (FieldType.Vector) column.type();
        tokens.hold(3L * Double.BYTES * type.dimensions());
        return new Clause.Target(column, type, blob);
    }

    /** Applies and removes the attributes of a vector range. Its result is exact, so {@code $EPSILON} changes nothing. */
    static Clause configure(Clause.VectorRange range, Map<String, Bytes> attributes) throws CommandException {
        Bytes epsilon = attributes.remove("EPSILON");
        if (epsilon != null) {
            number(Map.entry("EPSILON", epsilon), 0, Double.MAX_VALUE);
        }
        return new Clause.VectorRange(
                range.target(),
                range.radius(),
                Optional.ofNullable(attributes.remove(YIELD)).or(range::name));
    }

    /** Reads {@code [KNN count @field $vector …]} and its attributes. */
    Nearest nearest() throws CommandException {
        tokens.expect(Kind.OPEN_BRACKET);
        if (!tokens.peek(0).isKeyword("KNN")) {
            throw tokens.syntaxError();
        }
        tokens.next();
        Token countToken = tokens.peek(0);
        double count = tokens.number();
        if (count < 0 || count != Math.rint(count)) {
            throw countToken.error("Syntax error");
        }
        Clause.Target target = target(tokens.expect(Kind.FIELD));
        List<Map.Entry<String, Bytes>> attributes = new ArrayList<>();
        while (!tokens.accept(Kind.CLOSE_BRACKET)) {
            String name = Arguments.keyword(tokens.expect(Kind.TERM).text());
            attributes.add(Map.entry(name.equals("AS") ? YIELD : name, tokens.term()));
        }
        if (tokens.accept(Kind.ARROW)) {
            attributes.addAll(tokens.attributes().entrySet());
        }
        int candidates = target.type.efRuntime();
        Bytes name = Bytes.utf8(
                "__" + new String(target.column.field().name().toArray(), StandardCharsets.UTF_8) + "_score");
        for (Map.Entry<String, Bytes> attribute : attributes) {
            switch (attribute.getKey()) {
                case YIELD -> name = attribute.getValue();
                case "EF_RUNTIME" -> candidates = (int) number(attribute, 1, FieldType.Vector.MAX_EF_RUNTIME);
                case "BATCH_SIZE", "EPSILON", "SHARD_K_RATIO" -> number(attribute, 0, Double.MAX_VALUE);
                case "HYBRID_POLICY" -> {
                    if (!List.of("ADHOC_BF", "BATCHES").contains(Arguments.keyword(attribute.getValue()))) {
                        throw invalid(attribute);
                    }
                }
                default -> throw unknown(attribute);
            }
        }
        // Comparing the target with every match is what this policy asks for.
        boolean isExact = attributes.stream()
                .anyMatch(each -> each.getKey().equals("HYBRID_POLICY")
                        && Arguments.keyword(each.getValue()).equals("ADHOC_BF"));
        return new Nearest(target, (int) count, isExact ? Integer.MAX_VALUE : candidates, name);
    }

    static double number(Map.Entry<String, Bytes> attribute, double min, double max) throws CommandException {
        double number = OptionReader.number(attribute.getValue());
        if (!(number >= min && number <= max)) {
            throw invalid(attribute);
        }
        return number;
    }

    static CommandException invalid(Map.Entry<String, Bytes> attribute) {
        return new CommandException(
                "Invalid value (" + Errors.abbreviate(attribute.getValue()) + ") for `" + nameOf(attribute) + "`");
    }

    static CommandException unknown(Map.Entry<String, Bytes> attribute) {
        return new CommandException("Invalid attribute " + nameOf(attribute));
    }

    private static String nameOf(Map.Entry<String, Bytes> attribute) {
        return Errors.abbreviate(Bytes.utf8(attribute.getKey().toLowerCase(Locale.ROOT)));
    }
}
