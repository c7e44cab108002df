package io.quorate.search.query;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.redis.expression.Value;
import io.quorate.search.index.Corpus;
import io.quorate.search.index.Layout;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;
import org.apache.lucene.index.BinaryDocValues;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.util.BitSetIterator;
import org.apache.lucene.util.FixedBitSet;

/**
 * The keys that a query string matches, and that the user may read. Not thread-safe. All methods throw {@link
 * UncheckedIOException} if the index cannot be read.
 */
public final class Matches {

    /** @param distances by their {@linkplain #distanceNames names}. A key outside a vector range has none for it */
    public record Match(Bytes key, double score, SequencedMap<Bytes, Value> distances) {}

    public interface Visitor {
        /** Returns whether to visit further matches. */
        boolean visit(Match match) throws CommandException;
    }

    final Corpus corpus;
    final Layout layout;
    final Limits limits;
    final Compiler compiler;

    private final IndexSearcher searcher;
    private final Scoring scoring;
    private final Query query;
    private final PerDocument<Bytes> keys;
    private final SequencedMap<Bytes, PerDocument<Value>> distances = new LinkedHashMap<>();

    /** The result of a {@code KNN} clause, nearest first. */
    private final Optional<List<VectorSearch.Neighbor>> neighbors;

    private Matches(Bytes text, QueryOptions options, Corpus corpus) throws IOException, CommandException {
        this.corpus = corpus;
        layout = corpus.layout();
        searcher = corpus.searcher();
        scoring = options.scoring;
        corpus.countQuery(options.dialect());
        limits = new Limits(corpus, options.timeoutMillis);
        compiler = new Compiler(searcher, layout, options, limits);
        keys = perDocument(segment -> PerDocument.bytes(segment, Layout.KEY));
        QueryParser.Parsed parsed = QueryParser.parse(text, options, corpus);
        Query compiled = compiler.compile(parsed.clause());
        query = corpus.readable()
                .map(readable -> Compiler.filter(compiled, onlyKeys(readable)))
                .orElse(compiled);
        FieldParser.Nearest nearest = parsed.nearest().orElse(null);
        if (nearest != null) {
            addDistance(nearest.name(), nearest.target(), Double.POSITIVE_INFINITY);
        }
        for (Clause.VectorRange range : compiler.namedRanges) {
            addDistance(range.name().orElseThrow(), range.target(), range.radius());
        }
        neighbors = nearest == null
                ? Optional.empty()
                : Optional.of(VectorSearch.nearest(searcher, nearest, query, limits));
    }

    /** Parses a query. It also finds the nearest neighbors, if it asks for them. */
    public static Matches of(Bytes query, QueryOptions options, Corpus corpus) throws CommandException {
        return Limits.run(() -> new Matches(query, options, corpus));
    }

    private Query onlyKeys(Predicate<Bytes> readable) {
        return new SegmentQuery(limits, (segment, _) -> {
            BinaryDocValues values = DocValues.getBinary(segment.reader(), Layout.KEY);
            return new SegmentQuery.Hits(values, _ -> readable.test(PerDocument.copy(values.binaryValue())), _ -> 0);
        });
    }

    private void addDistance(Bytes name, Clause.Target target, double radius) throws CommandException {
        if (layout.column(name).isPresent()) {
            throw new CommandException("Property `" + Errors.abbreviate(name) + "` already exists in schema");
        }
        if (distances.put(name, perDocument(segment -> VectorSearch.distances(segment, target, radius, limits)))
                != null) {
            throw new CommandException("Property `" + Errors.abbreviate(name) + "` specified more than once");
        }
    }

    /** Returns the names under which the query yields the distances of vectors. */
    public List<Bytes> distanceNames() {
        return List.copyOf(distances.keySet());
    }

    /**
     * Visits the matches: nearest first after a {@code KNN} clause, and otherwise in the order in which they were indexed.
     *
     * @param needsScores if false, each score is 0
     */
    public void forEach(boolean needsScores, Visitor visitor) throws CommandException {
        Limits.run(() -> scan(needsScores, false, (doc, score) -> visitor.visit(match(doc, score))));
    }

    /** Fails if the deadline of the corpus or the {@code TIMEOUT} has passed. */
    public void checkDeadline() throws CommandException {
        try {
            limits.checkDeadline();
        } catch (Limits.Aborted aborted) {
            throw aborted.reason;
        }
    }

    /** Whether matches can differ in their scores. */
    boolean isRanked() {
        return (compiler.isRanked() && scoring != Scoring.DOCSCORE)
                || layout.definition().scoreField().isPresent();
    }

    /** Visits the documents in the order of {@link #forEach}, and returns their number if that is needed. */
    long scan(boolean needsScores, boolean needsTotal, Scan.Visitor visitor) throws IOException, CommandException {
        Scan.Visitor scored = needsScores ? withDocumentScores(visitor) : visitor;
        if (neighbors.isEmpty()) {
            return new Scan(limits, needsScores, needsTotal, scored).run(searcher, query);
        }
        Map<Integer, Double> scores = needsScores ? scoresOf(neighbors.get()) : Map.of();
        for (VectorSearch.Neighbor neighbor : neighbors.get()) {
            limits.step();
            if (!scored.visit(neighbor.doc(), scores.getOrDefault(neighbor.doc(), 0.0))) {
                break;
            }
        }
        return neighbors.get().size();
    }

    private Scan.Visitor withDocumentScores(Scan.Visitor visitor) {
        double standard = layout.definition().score();
        PerDocument<Double> own = perDocument(segment -> {
            NumericDocValues values = DocValues.getNumeric(segment, Layout.SCORE);
            return doc ->
                    values.advanceExact(doc) ? Double.valueOf(Float.intBitsToFloat((int) values.longValue())) : null;
        });
        return (doc, score) ->
                visitor.visit(doc, scoring.combine(score, Objects.requireNonNullElse(own.of(doc), standard)));
    }

    private Map<Integer, Double> scoresOf(List<VectorSearch.Neighbor> found) throws IOException {
        Query chosen = new SegmentQuery(limits, (segment, _) -> {
            FixedBitSet docs = new FixedBitSet(segment.reader().maxDoc());
            found.stream()
                    .mapToInt(each -> each.doc() - segment.docBase)
                    .filter(doc -> doc >= 0 && doc < docs.length())
                    .forEach(docs::set);
            return new SegmentQuery.Hits(new BitSetIterator(docs, found.size()), null, _ -> 0);
        });
        Map<Integer, Double> scores = new HashMap<>();
        new Scan(limits, true, false, (doc, score) -> {
                    scores.put(doc, score);
                    return true;
                })
                .run(searcher, Compiler.filter(query, chosen));
        return scores;
    }

    <T> PerDocument<T> perDocument(PerDocument.Opener<T> opener) {
        return new PerDocument<>(searcher.getIndexReader(), opener);
    }

    Optional<PerDocument<Value>> distance(Bytes name) {
        return Optional.ofNullable(distances.get(name));
    }

    Bytes key(int doc) throws IOException, CommandException {
        return Objects.requireNonNull(keys.of(doc));
    }

    Match match(int doc, double score) throws IOException, CommandException {
        SequencedMap<Bytes, Value> found = new LinkedHashMap<>();
        for (Map.Entry<Bytes, PerDocument<Value>> named : distances.entrySet()) {
            Value distance = named.getValue().of(doc);
            if (distance != null) {
                found.put(named.getKey(), distance);
            }
        }
        return new Match(key(doc), score, found);
    }
}
