package io.quorate.search.query;

import io.quorate.redis.search.FieldType;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.Stream;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.ReaderUtil;
import org.apache.lucene.search.AcceptDocs;
import org.apache.lucene.search.ConjunctionUtils;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.MatchAllDocsQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.TopKnnCollector;
import org.apache.lucene.search.knn.KnnSearchStrategy;
import org.apache.lucene.util.BitSetIterator;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.FixedBitSet;
import org.jspecify.annotations.Nullable;

/** Finds the nearest vectors, and those within a distance. */
final class VectorSearch {

    record Neighbor(int doc, float distance) {}

    private static final Comparator<Neighbor> NEAREST_FIRST =
            Comparator.comparingDouble(Neighbor::distance).thenComparingInt(Neighbor::doc);

    /** A search of a graph compares at least this many vectors for each candidate, so fewer are compared directly. */
    private static final int VISITS_PER_CANDIDATE = 8;

    private final FieldParser.Nearest nearest;
    private final Clause.Target target;
    private final Limits limits;
    private final PriorityQueue<Neighbor> best = new PriorityQueue<>(NEAREST_FIRST.reversed());

    private VectorSearch(FieldParser.Nearest nearest, Limits limits) {
        this.nearest = nearest;
        this.target = nearest.target();
        this.limits = limits;
    }

    /** Matches exactly the vectors within the radius. It compares each one that the rest of the query matches. */
    static Query within(Clause.VectorRange range, Limits limits) {
        return new SegmentQuery(limits, (segment, _) -> {
            Distances distances = Distances.open(segment.reader(), range.target(), limits);
            return distances == null
                    ? null
                    : new SegmentQuery.Hits(
                            distances.docs(), _ -> distances.current() <= (float) range.radius(), _ -> 0);
        });
    }

    /** Reads the distance of each document that has a vector within the radius. */
    static PerDocument.Reader<Double> distances(LeafReader segment, Clause.Target target, double radius, Limits limits)
            throws IOException {
        Distances distances = Distances.open(segment, target, limits);
        if (distances == null) {
            return _ -> null;
        }
        DocIdSetIterator docs = distances.docs();
        return doc -> {
            if ((docs.docID() < doc ? docs.advance(doc) : docs.docID()) != doc) {
                return null;
            }
            float distance = distances.current();
            return distance <= (float) radius ? Double.valueOf(distance) : null;
        };
    }

    /** Returns the nearest of the documents that match the filter, nearest first. */
    static List<Neighbor> nearest(IndexSearcher searcher, FieldParser.Nearest nearest, Query filter, Limits limits)
            throws IOException {
        IndexReader index = searcher.getIndexReader();
        if (nearest.count() == 0) {
            return List.of();
        }
        limits.hold((long) Limits.ITEM_BYTES * Math.min(index.maxDoc(), nearest.count()));
        List<FixedBitSet> matches = filter instanceof MatchAllDocsQuery ? null : matches(searcher, filter, limits);
        VectorSearch search = new VectorSearch(nearest, limits);
        for (LeafReaderContext segment : index.leaves()) {
            limits.checkDeadline();
            if (matches == null) {
                search.search(
                        segment,
                        segment.reader().getLiveDocs(),
                        segment.reader().numDocs());
            } else {
                search.search(
                        segment,
                        matches.get(segment.ord),
                        matches.get(segment.ord).cardinality());
            }
        }
        return search.best.stream().sorted(NEAREST_FIRST).toList();
    }

    private static List<FixedBitSet> matches(IndexSearcher searcher, Query filter, Limits limits) throws IOException {
        List<LeafReaderContext> segments = searcher.getIndexReader().leaves();
        limits.hold(searcher.getIndexReader().maxDoc() / Byte.SIZE);
        List<FixedBitSet> matches = segments.stream()
                .map(segment -> new FixedBitSet(segment.reader().maxDoc()))
                .toList();
        new Scan(limits, false, false, (doc, _) -> {
                    int segment = ReaderUtil.subIndex(doc, segments);
                    matches.get(segment).set(doc - segments.get(segment).docBase);
                    return true;
                })
                .run(searcher, filter);
        return matches;
    }

    /** @param accepted null for all documents */
    private void search(LeafReaderContext segment, @Nullable Bits accepted, int acceptedCount) throws IOException {
        Distances distances = Distances.open(segment.reader(), target, limits);
        if (distances == null || acceptedCount == 0) {
            return;
        }
        int candidates = Math.max(nearest.count(), nearest.candidates());
        int[] found = target.type.algorithm() == FieldType.Vector.Algorithm.HNSW
                        && !target.column.source().isMultiple()
                        && acceptedCount > (long) VISITS_PER_CANDIDATE * candidates
                ? searchGraph(segment.reader(), accepted, acceptedCount, candidates)
                : null;
        DocIdSetIterator docs = distances.docs();
        if (found != null) {
            for (int doc : found) {
                docs.advance(doc);
                offer(segment.docBase + doc, distances.current());
            }
            return;
        }
        DocIdSetIterator chosen = accepted instanceof FixedBitSet bits
                ? ConjunctionUtils.intersectIterators(List.of(new BitSetIterator(bits, acceptedCount), docs))
                : docs;
        for (int doc = chosen.nextDoc(); doc != DocIdSetIterator.NO_MORE_DOCS; doc = chosen.nextDoc()) {
            if (accepted == null || accepted.get(doc)) {
                offer(segment.docBase + doc, distances.current());
            }
        }
    }

    /** Returns the documents in ascending order; null if the graph has too few, or costs more than comparing all. */
    private int @Nullable [] searchGraph(LeafReader segment, @Nullable Bits accepted, int acceptedCount, int candidates)
            throws IOException {
        limits.hold((long) Long.BYTES * candidates);
        TopKnnCollector collector = new TopKnnCollector(candidates, acceptedCount + 1, KnnSearchStrategy.Hnsw.DEFAULT);
        segment.searchNearestVectors(
                target.column.name(), target.vector, collector, AcceptDocs.fromLiveDocs(accepted, segment.maxDoc()));
        if (collector.earlyTerminated() || collector.numCollected() < nearest.count()) {
            return null;
        }
        return Stream.of(collector.topDocs().scoreDocs)
                .limit(nearest.count())
                .mapToInt(hit -> hit.doc)
                .sorted()
                .toArray();
    }

    private void offer(int doc, float distance) throws IOException {
        limits.step();
        if (best.size() == nearest.count() && distance < best.element().distance) {
            best.remove();
        }
        if (best.size() < nearest.count()) {
            best.add(new Neighbor(doc, distance));
        }
    }
}
