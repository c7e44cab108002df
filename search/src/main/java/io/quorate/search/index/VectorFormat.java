package io.quorate.search.index;

import io.quorate.redis.search.FieldType.Vector;
import java.io.IOException;
import org.apache.lucene.codecs.KnnVectorsFormat;
import org.apache.lucene.codecs.KnnVectorsReader;
import org.apache.lucene.codecs.KnnVectorsWriter;
import org.apache.lucene.codecs.hnsw.DefaultFlatVectorScorer;
import org.apache.lucene.codecs.hnsw.FlatVectorsFormat;
import org.apache.lucene.codecs.lucene99.Lucene99FlatVectorsFormat;
import org.apache.lucene.codecs.lucene99.Lucene99HnswVectorsFormat;
import org.apache.lucene.codecs.lucene99.Lucene99HnswVectorsWriter;
import org.apache.lucene.index.FloatVectorValues;
import org.apache.lucene.index.KnnVectorValues;
import org.apache.lucene.index.SegmentReadState;
import org.apache.lucene.index.SegmentWriteState;
import org.apache.lucene.index.VectorSimilarityFunction;
import org.apache.lucene.store.IOContext;
import org.apache.lucene.util.hnsw.RandomVectorScorerSupplier;
import org.apache.lucene.util.hnsw.UpdateableRandomVectorScorer;

/**
 * Writes Lucene's HNSW format, under its name, but builds graphs only in merges, and with a {@link VectorProbe}.
 * Indexing a vector then costs a copy, and a
 * search never waits for a graph: a segment without one is searched exactly.
 */
final class VectorFormat extends KnnVectorsFormat {

    /** Lucene builds a graph if a segment has more vectors than a search for this many neighbors would visit. */
    private static final int NEVER = 100_000_000;

    private static final KnnVectorsFormat WITHOUT_GRAPH = new Lucene99HnswVectorsFormat(
            Lucene99HnswVectorsFormat.DEFAULT_MAX_CONN, Lucene99HnswVectorsFormat.DEFAULT_BEAM_WIDTH, NEVER);

    private final Vector type;
    private final boolean hasGraphs;

    VectorFormat(Vector type, boolean mayBuildGraphs) {
        super(WITHOUT_GRAPH.getName());
        this.type = type;
        this.hasGraphs = mayBuildGraphs && type.algorithm() == Vector.Algorithm.HNSW;
    }

    @Override
    public KnnVectorsWriter fieldsWriter(SegmentWriteState state) throws IOException {
        if (!hasGraphs || state.context.context() != IOContext.Context.MERGE) {
            return WITHOUT_GRAPH.fieldsWriter(state);
        }
        FlatVectorsFormat flat = new Lucene99FlatVectorsFormat(new Scorers());
        return new Lucene99HnswVectorsWriter(
                state,
                Math.max(2, type.connections()),
                Math.min(type.efConstruction(), Lucene99HnswVectorsFormat.MAXIMUM_BEAM_WIDTH),
                flat,
                flat.fieldsWriter(state),
                1,
                null);
    }

    @Override
    public KnnVectorsReader fieldsReader(SegmentReadState state) throws IOException {
        return WITHOUT_GRAPH.fieldsReader(state);
    }

    @Override
    public int getMaxDimensions(String field) {
        return 2 * Vector.MAX_DIMENSIONS;
    }

    /** Serves only the building of graphs. A search passes its own scorer to Lucene. */
    private final class Scorers extends DefaultFlatVectorScorer {
        @Override
        public RandomVectorScorerSupplier getRandomVectorScorerSupplier(
                VectorSimilarityFunction unused, KnnVectorValues values) {
            return new Supplier(type, (FloatVectorValues) values);
        }
    }

    private record Supplier(Vector type, FloatVectorValues values) implements RandomVectorScorerSupplier {
        @Override
        public UpdateableRandomVectorScorer scorer() throws IOException {
            FloatVectorValues own = values.copy();
            VectorProbe probe = new VectorProbe(type);
            return new UpdateableRandomVectorScorer.AbstractUpdateableRandomVectorScorer(own) {
                @Override
                public void setScoringOrdinal(int node) throws IOException {
                    probe.aimAt(own.vectorValue(node));
                }

                @Override
                public float score(int node) throws IOException {
                    return probe.score(own.vectorValue(node));
                }
            };
        }

        @Override
        public RandomVectorScorerSupplier copy() {
            return this;
        }
    }
}
