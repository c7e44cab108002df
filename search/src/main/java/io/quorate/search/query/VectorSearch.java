package io.quorate.search.query;

import io.quorate.redis.expression.Value;
import io.quorate.redis.search.FieldType;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.Stream;
import org.apache.lucene.codecs.KnnVectorsReader;
import org.apache.lucene.codecs.hnsw.HnswGraphProvider;
import org.apache.lucene.codecs.perfield.PerFieldKnnVectorsFormat;
import org.apache.lucene.index.CodecReader;
import org.apache.lucene.index.FilterLeafReader;
import org.apache.lucene.index.FloatVectorValues;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.ReaderUtil;
import org.apache.lucene.search.ConjunctionUtils;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.MatchAllDocsQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.search.TopKnnCollector;
import org.apache.lucene.search.knn.KnnSearchStrategy;
import org.apache.lucene.util.BitSetIterator;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.FixedBitSet;
import org.apache.lucene.util.hnsw.HnswGraph;
import org.apache.lucene.util.hnsw.HnswGraphSearcher;
import org.apache.lucene.util.hnsw.RandomVectorScorer;
import org.jspecify.annotations.Nullable;

/** Finds the nearest vectors, and those within a distance. */
final class VectorSearch {

    record Neighbor(int doc, double measure) {}

    private static final Comparator<Neighbor> NEAREST_FIRST =
            Comparator.comparingDouble(Neighbor::measure).thenComparingInt(Neighbor::doc);

    /** A search of a graph compares at least this many vectors for each candidate, so fewer are compared directly. */
    private static final int VISITS_PER_CANDIDATE = 8;

    /** A distance is returned with 12 digits, and as a radius it must include its own vector. */
    private static final double RADIUS_FACTOR = 1 + 5e-12;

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
                            distances.docs(),
                            _ -> range.target().probe.distanceOf(distances.current()) <= range.radius() * RADIUS_FACTOR,
                            _ -> 0);
        });
    }

    /** Reads the distance of each document that has a vector within the radius. */
    static PerDocument.Reader<Value> distances(LeafReader segment, Clause.Target target, double radius, Limits limits)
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
            double distance = target.probe.distanceOf(distances.current());
            return distance <= radius * RADIUS_FACTOR ? new Value.Numeric(distance) : null;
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
            search.search(segment, matches == null ? null : matches.get(segment.ord));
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

    /** @param matches null for all live documents */
    private void search(LeafReaderContext segment, @Nullable FixedBitSet matches) throws IOException {
        Bits accepted = matches == null ? segment.reader().getLiveDocs() : matches;
        int acceptedCount = matches == null ? segment.reader().numDocs() : matches.cardinality();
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

    /**
     * Returns the documents that may be the nearest, in ascending order; null if the graph has too few, costs more than comparing
     * all, or cannot tell its candidates apart.
     */
    private int @Nullable [] searchGraph(LeafReader segment, @Nullable Bits accepted, int acceptedCount, int candidates)
            throws IOException {
        String field = target.column.name();
        KnnVectorsReader reader = ((CodecReader) FilterLeafReader.unwrap(segment)).getVectorReader();
        HnswGraph graph = ((HnswGraphProvider) ((PerFieldKnnVectorsFormat.FieldsReader) reader).getFieldReader(field))
                .getGraph(field);
        int reachable = Math.min(acceptedCount, graph.size());
        if (reachable == 0 || HnswGraphSearcher.expectedVisitedNodes(candidates, graph.size()) >= reachable) {
            return null;
        }
        limits.hold((long) Long.BYTES * candidates);
        FloatVectorValues vectors = segment.getFloatVectorValues(field);
        RandomVectorScorer scorer = new RandomVectorScorer.AbstractRandomVectorScorer(vectors) {
            @Override
            public float score(int node) throws IOException {
                limits.step();
                return target.probe.score(vectors.vectorValue(node));
            }
        };
        TopKnnCollector collector = new TopKnnCollector(candidates, acceptedCount + 1, KnnSearchStrategy.Hnsw.DEFAULT);
        HnswGraphSearcher.search(scorer, collector, graph, scorer.getAcceptOrds(accepted), reachable);
        if (collector.earlyTerminated() || collector.numCollected() < nearest.count()) {
            return null;
        }
        ScoreDoc[] hits = collector.topDocs().scoreDocs;
        float least = hits[nearest.count() - 1].score;
        if (hits.length >= 2 * nearest.count() && hits[hits.length - 1].score == least) {
            return null;
        }
        return Stream.of(hits)
                .takeWhile(hit -> hit.score >= least)
                .mapToInt(hit -> vectors.ordToDoc(hit.doc))
                .sorted()
                .toArray();
    }

    private void offer(int doc, double measure) throws IOException {
        limits.step();
        if (best.size() == nearest.count() && measure < best.element().measure) {
            best.remove();
        }
        if (best.size() < nearest.count()) {
            best.add(new Neighbor(doc, measure));
        }
    }
}
