package io.quorate.search.query;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.redis.expression.Value;
import io.quorate.redis.search.Content;
import io.quorate.redis.search.FieldType;
import io.quorate.redis.search.OptionReader;
import io.quorate.redis.search.SchemaField;
import io.quorate.search.index.Column;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.SortedNumericDocValues;
import org.apache.lucene.util.NumericUtils;

/** Finds the first matches in the order that a search asks for, and counts all. */
final class Ranking {

    /**
     * @param arrival its position in the order of {@link Matches#forEach}, which breaks ties
     * @param sortKey {@code NULL} if it lacks the field
     */
    record Hit(int doc, long arrival, double score, Value sortKey) {}

    record Top(long total, List<Hit> hits) {}

    private static final Comparator<Hit> BY_SCORE =
            Comparator.comparingDouble(Hit::score).reversed().thenComparingLong(Hit::arrival);

    private final Matches matches;
    private final int count;
    private long arrivals;

    /** @param count the number of matches to keep */
    Ranking(Matches matches, int count) {
        this.matches = matches;
        this.count = count;
    }

    Top byScore(boolean needsScores) throws IOException, CommandException {
        if (matches.isRanked() && count > 0) {
            return top(true, _ -> null, BY_SCORE);
        }
        List<Hit> first = new ArrayList<>();
        long total = matches.scan(needsScores, true, (doc, score) -> {
            if (first.size() < count) {
                matches.limits.hold(Limits.ITEM_BYTES);
                first.add(new Hit(doc, first.size(), score, Value.NULL));
            }
            return first.size() < count;
        });
        return new Top(total, first);
    }

    /** As in Redis, a match that lacks the field comes last in both directions, and ties follow the direction. */
    Top byField(Bytes name, boolean isDescending, boolean needsScores) throws IOException, CommandException {
        PerDocument.Reader<Value> keys = sortKeys(name);
        return count == 0
                ? byScore(false)
                : top(needsScores, keys, (first, second) -> {
                    int order =
                            Boolean.compare(first.sortKey instanceof Value.Null, second.sortKey instanceof Value.Null);
                    return order != 0 ? order : isDescending ? ascending(second, first) : ascending(first, second);
                });
    }

    private static int ascending(Hit first, Hit second) {
        int order = first.sortKey instanceof Value.Numeric(double left)
                        && second.sortKey instanceof Value.Numeric(double right)
                ? Double.compare(left, right)
                : first.sortKey.toText().compareTo(second.sortKey.toText());
        return order != 0 ? order : Long.compare(first.arrival, second.arrival);
    }

    private Top top(boolean needsScores, PerDocument.Reader<Value> keys, Comparator<Hit> order)
            throws IOException, CommandException {
        PriorityQueue<Hit> kept = new PriorityQueue<>(order.reversed());
        // What the kept hits take now, and what has been accounted for.
        long[] bytes = new long[2];
        long total = matches.scan(needsScores, true, (doc, score) -> {
            Hit hit = new Hit(doc, arrivals++, score, Objects.requireNonNullElse(keys.read(doc), Value.NULL));
            if (kept.size() == count && order.compare(hit, kept.element()) < 0) {
                bytes[0] -= Limits.ITEM_BYTES + kept.remove().sortKey.memoryBytes();
            }
            if (kept.size() < count) {
                kept.add(hit);
                bytes[0] += Limits.ITEM_BYTES + hit.sortKey.memoryBytes();
                if (bytes[0] > bytes[1]) {
                    matches.limits.hold(bytes[0] - bytes[1]);
                    bytes[1] = bytes[0];
                }
            }
            return true;
        });
        return new Top(total, kept.stream().sorted(order).toList());
    }

    private PerDocument.Reader<Value> sortKeys(Bytes name) throws CommandException {
        Optional<PerDocument<Value>> distance = matches.distance(name);
        if (distance.isPresent()) {
            return distance.get()::of;
        }
        Column column = matches.layout
                .column(name)
                .orElseThrow(() ->
                        new CommandException("Property `" + Errors.abbreviate(name) + "` not loaded nor in schema"));
        boolean isSortable = column.field().has(SchemaField.Flag.SORTABLE);
        boolean isNumeric = column.type() instanceof FieldType.Numeric;
        if (isNumeric && (isSortable || !column.field().has(SchemaField.Flag.NOINDEX))) {
            return matches.<Value>perDocument(segment -> {
                SortedNumericDocValues values = DocValues.getSortedNumeric(segment, column.name());
                return doc -> values.advanceExact(doc)
                        ? new Value.Numeric(NumericUtils.sortableLongToDouble(values.nextValue()))
                        : null;
            })::of;
        }
        if (isSortable) {
            PerDocument<Bytes> keys = matches.perDocument(segment -> PerDocument.bytes(segment, column.sortName()));
            return doc -> {
                Bytes key = keys.of(doc);
                return key == null ? null : new Value.Text(key);
            };
        }
        return doc -> {
            Optional<Content> content = matches.corpus.load(matches.key(doc));
            Bytes text = content.isEmpty() ? null : column.source().first(content.get());
            if (text == null || !isNumeric) {
                return text == null ? null : new Value.Text(text.compact());
            }
            double number = OptionReader.number(text);
            return Double.isNaN(number) ? null : new Value.Numeric(number);
        };
    }
}
