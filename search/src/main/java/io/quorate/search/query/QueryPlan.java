package io.quorate.search.query;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.redis.collection.Scores;
import io.quorate.redis.search.OptionReader;
import io.quorate.search.index.Column;
import io.quorate.search.index.Corpus;
import io.quorate.search.index.Layout;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Collectors;

/** A parsed query, as FT.EXPLAIN shows it. The names of the nodes are those of RediSearch. */
public record QueryPlan(QueryParser.Parsed parsed, QueryOptions options, Layout layout) {
    /** @param label the line of a leaf, or else what precedes the children */
    record Node(String type, String label, List<Clause> children) {}

    /** Takes the arguments of FT.SEARCH or FT.AGGREGATE, and skips the options that do not change how the query is read. */
    public static QueryPlan of(Arguments arguments, Corpus corpus) throws CommandException {
        QueryOptions options = new QueryOptions();
        OptionReader reader = new OptionReader(arguments.from(3));
        while (reader.hasNext()) {
            if (!options.accept(reader)) {
                reader.next("");
            }
        }
        return new QueryPlan(
                Limits.run(() -> QueryParser.parse(arguments.at(2), options, corpus)), options, corpus.layout());
    }

    public String text() {
        StringBuilder text = new StringBuilder();
        parsed.nearest().ifPresent(_ -> text.append("VECTOR {\n"));
        append(parsed.clause(), parsed.nearest().isPresent() ? "  " : "", text);
        parsed.nearest()
                .ifPresent(nearest ->
                        text.append("} => {K=%d nearest vectors in the field %s, yields distance as `%s`}\n"
                                .formatted(
                                        nearest.count(),
                                        name(nearest.target().column),
                                        Errors.abbreviate(nearest.name()))));
        return text.toString();
    }

    private void append(Clause clause, String indent, StringBuilder text) {
        Node node = node(clause);
        text.append(indent).append(node.label());
        if (!node.children().isEmpty()) {
            text.append(" {\n");
            node.children().forEach(child -> append(child, indent + "  ", text));
            text.append(indent).append('}');
        }
        text.append('\n');
    }

    Node node(Clause clause) {
        return switch (clause) {
            case Clause.Omitted _ -> leaf("EMPTY", "<empty>");
            case Clause.All _ -> leaf("WILDCARD", "<WILDCARD>");
            case Clause.And(List<Clause> operands) -> new Node("INTERSECT", "INTERSECT", operands);
            case Clause.Or(List<Clause> operands) ->
                operands.isEmpty() ? leaf("EMPTY", "<empty>") : new Node("UNION", "UNION", operands);
            case Clause.Not(Clause operand) -> new Node("NOT", "NOT", List.of(operand));
            case Clause.Preferred(Clause operand) -> new Node("OPTIONAL", "OPTIONAL", List.of(operand));
            case Clause.InFields(BitSet fields, Clause operand) ->
                new Node(
                        "FIELDS",
                        layout.textColumns().stream()
                                .filter(column -> fields.get(column.textNumber()))
                                .map(column -> Errors.abbreviate(column.field().name()))
                                .collect(Collectors.joining("|", "@", ":")),
                        List.of(operand));
            case Clause.Attributed attributed ->
                new Node("ATTRIBUTES", label(attributed), List.of(attributed.operand()));
            case Clause.Text(TermPattern pattern, boolean isStemmed) ->
                leaf("TEXT", text(pattern) + (isStemmed && !options.isVerbatim ? " (and its stem)" : ""));
            case Clause.Tags(Column column, List<TermPattern> patterns) ->
                leaf(
                        "TAG",
                        patterns.stream()
                                .map(QueryPlan::text)
                                .collect(Collectors.joining(" | ", "TAG:" + name(column) + " {", "}")));
            case Clause.Missing(Column column) -> leaf("MISSING", "ISMISSING {" + name(column) + "}");
            case Clause.Keys(List<Bytes> keys) -> leaf("ID-LIST", "IDS {" + keys.size() + " keys}");
            case Clause.Range(Column column, double min, double max) ->
                leaf(
                        "NUMERIC",
                        "NUMERIC {%s <= %s <= %s}".formatted(Scores.format(min), name(column), Scores.format(max)));
            case Clause.Circle circle ->
                leaf(
                        "GEO",
                        "GEO %s:{%s,%s --> %s m}"
                                .formatted(
                                        name(circle.column()),
                                        Scores.format(circle.longitude()),
                                        Scores.format(circle.latitude()),
                                        Scores.format(circle.meters())));
            case Clause.VectorRange range ->
                leaf(
                        "VECTOR",
                        "VECTOR {within %s in the field %s}"
                                .formatted(Scores.format(range.radius()), name(range.target().column)));
        };
    }

    private static Node leaf(String type, String label) {
        return new Node(type, label, List.of());
    }

    private static String label(Clause.Attributed clause) {
        return "$weight: " + Scores.format(clause.weight()) + ";"
                + clause.slop().map(slop -> " $slop: " + slop + ";").orElse("")
                + clause.isInOrder()
                        .map(inOrder -> " $inorder: " + inOrder + ";")
                        .orElse("");
    }

    private static String name(Column column) {
        return "@" + Errors.abbreviate(column.field().name());
    }

    private static String text(TermPattern pattern) {
        return switch (pattern) {
            case TermPattern.Exact(Bytes term) -> Errors.abbreviate(term);
            case TermPattern.Fuzzy(String term, int distance) ->
                "FUZZY{" + Errors.abbreviate(Bytes.utf8(term)) + ", " + distance + "}";
            case TermPattern.Glob(List<Integer> symbols) -> {
                byte[] bytes = new byte[symbols.size()];
                for (int at = 0; at < bytes.length; at++) {
                    int symbol = symbols.get(at);
                    bytes[at] = (byte)
                            (symbol == TermPattern.Glob.ANY_TEXT
                                    ? '*'
                                    : symbol == TermPattern.Glob.ANY_CHARACTER ? '?' : symbol);
                }
                yield "WILDCARD{" + Errors.abbreviate(Bytes.wrap(bytes)) + "}";
            }
        };
    }
}
