package io.quorate.search.query;

import java.io.IOException;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.Explanation;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.QueryVisitor;
import org.apache.lucene.search.ScoreMode;
import org.apache.lucene.search.Scorer;
import org.apache.lucene.search.ScorerSupplier;
import org.apache.lucene.search.TwoPhaseIterator;
import org.apache.lucene.search.Weight;
import org.jspecify.annotations.Nullable;

/** A Lucene query that is given as a function of a segment. It is equal only to itself, and is never cached. */
final class SegmentQuery extends Query {

    interface Check {
        boolean passes(int doc) throws IOException;
    }

    interface Score {
        double of(int doc) throws IOException;
    }

    /** @param check decides which candidates match; null if all do. It is called before the score of a document */
    record Hits(DocIdSetIterator candidates, @Nullable Check check, Score score) {}

    interface Opener {
        /** Returns null if nothing in the segment matches. */
        @Nullable Hits open(LeafReaderContext segment, boolean needsScores) throws IOException;
    }

    /** Lucene's own checks are cheaper, and so come first. */
    private static final float CHECK_COST = 1_000;

    private final Limits limits;
    private final Opener opener;

    SegmentQuery(Limits limits, Opener opener) {
        this.limits = limits;
        this.opener = opener;
    }

    @Override
    public Weight createWeight(IndexSearcher searcher, ScoreMode mode, float boost) {
        return new Weight(this) {
            @Override
            public @Nullable ScorerSupplier scorerSupplier(LeafReaderContext segment) throws IOException {
                limits.step();
                Hits hits = opener.open(segment, mode.needsScores());
                return hits == null ? null : new DefaultScorerSupplier(new HitScorer(hits, boost));
            }

            @Override
            public Explanation explain(LeafReaderContext segment, int doc) {
                return Explanation.noMatch("Scores are not explained");
            }

            @Override
            public boolean isCacheable(LeafReaderContext segment) {
                return false;
            }
        };
    }

    private final class HitScorer extends Scorer {
        private final Hits hits;
        private final float boost;
        private final @Nullable TwoPhaseIterator phases;

        HitScorer(Hits hits, float boost) {
            this.hits = hits;
            this.boost = boost;
            Check check = hits.check;
            phases = check == null
                    ? null
                    : new TwoPhaseIterator(hits.candidates) {
                        @Override
                        public boolean matches() throws IOException {
                            limits.step();
                            return check.passes(approximation.docID());
                        }

                        @Override
                        public float matchCost() {
                            return CHECK_COST;
                        }
                    };
        }

        @Override
        public int docID() {
            return hits.candidates.docID();
        }

        @Override
        public DocIdSetIterator iterator() {
            return phases == null ? hits.candidates : TwoPhaseIterator.asDocIdSetIterator(phases);
        }

        @Override
        public @Nullable TwoPhaseIterator twoPhaseIterator() {
            return phases;
        }

        @Override
        public float score() throws IOException {
            return boost * (float) hits.score.of(docID());
        }

        @Override
        public float getMaxScore(int upTo) {
            return Float.POSITIVE_INFINITY;
        }
    }

    @Override
    public void visit(QueryVisitor visitor) {
        visitor.visitLeaf(this);
    }

    @Override
    public String toString(String field) {
        return "SegmentQuery";
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(this);
    }
}
