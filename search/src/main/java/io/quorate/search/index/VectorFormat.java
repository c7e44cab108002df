package io.quorate.search.index;

import io.quorate.redis.search.FieldType.Vector;
import java.io.IOException;
import org.apache.lucene.codecs.KnnVectorsFormat;
import org.apache.lucene.codecs.KnnVectorsReader;
import org.apache.lucene.codecs.KnnVectorsWriter;
import org.apache.lucene.codecs.lucene99.Lucene99HnswVectorsFormat;
import org.apache.lucene.index.SegmentReadState;
import org.apache.lucene.index.SegmentWriteState;
import org.apache.lucene.store.IOContext;

/**
 * Writes Lucene's HNSW format, under its name, but builds graphs only in merges. Indexing a vector then costs a copy, and a
 * search never waits for a graph: a segment without one is searched exactly.
 */
final class VectorFormat extends KnnVectorsFormat {

    /** Lucene builds a graph if a segment has more vectors than a search for this many neighbors would visit. */
    private static final int NEVER = 100_000_000;

    private static final KnnVectorsFormat WITHOUT_GRAPH = new Lucene99HnswVectorsFormat(
            Lucene99HnswVectorsFormat.DEFAULT_MAX_CONN, Lucene99HnswVectorsFormat.DEFAULT_BEAM_WIDTH, NEVER);

    private final KnnVectorsFormat merged;

    VectorFormat(Vector type) {
        super(WITHOUT_GRAPH.getName());
        merged = type.algorithm() == Vector.Algorithm.FLAT
                ? WITHOUT_GRAPH
                : new Lucene99HnswVectorsFormat(
                        Math.max(2, type.connections()),
                        Math.min(type.efConstruction(), Lucene99HnswVectorsFormat.MAXIMUM_BEAM_WIDTH));
    }

    @Override
    public KnnVectorsWriter fieldsWriter(SegmentWriteState state) throws IOException {
        return (state.context.context() == IOContext.Context.MERGE ? merged : WITHOUT_GRAPH).fieldsWriter(state);
    }

    @Override
    public KnnVectorsReader fieldsReader(SegmentReadState state) throws IOException {
        return merged.fieldsReader(state);
    }

    @Override
    public int getMaxDimensions(String field) {
        return Vector.MAX_DIMENSIONS;
    }
}
