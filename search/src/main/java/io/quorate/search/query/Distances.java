package io.quorate.search.query;

import io.quorate.search.index.VectorProbe;
import io.quorate.search.index.Vectors;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import org.apache.lucene.index.BinaryDocValues;
import org.apache.lucene.index.FloatVectorValues;
import org.apache.lucene.index.KnnVectorValues;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

/** Reads the documents of a segment that have vectors in a field, and their distances from a target. */
sealed interface Distances {

    DocIdSetIterator docs();

    /** Returns the {@linkplain VectorProbe#measure measure} of the document that {@link #docs} is at. */
    double current() throws IOException;

    /** Returns null if the segment has no vectors in the field. */
    static @Nullable Distances open(LeafReader segment, Clause.Target target, Limits limits) throws IOException {
        if (target.column.source().isMultiple()) {
            BinaryDocValues docs = segment.getBinaryDocValues(target.column.name());
            return docs == null ? null : new Several(docs, target, limits);
        }
        FloatVectorValues vectors = segment.getFloatVectorValues(target.column.name());
        return vectors == null ? null : new Single(vectors.iterator(), vectors, target);
    }

    record Single(KnnVectorValues.DocIndexIterator docs, FloatVectorValues vectors, Clause.Target target)
            implements Distances {
        @Override
        public double current() throws IOException {
            return target.probe.measure(vectors.vectorValue(docs.index()));
        }
    }

    /** As in Redis, a document is as near as the nearest of its vectors. */
    record Several(BinaryDocValues docs, Clause.Target target, Limits limits) implements Distances {
        @Override
        public double current() throws IOException {
            BytesRef all = docs.binaryValue();
            FloatBuffer floats = ByteBuffer.wrap(all.bytes, all.offset, all.length)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .asFloatBuffer();
            float[] vector = new float[Vectors.width(target.type)];
            double least = Double.POSITIVE_INFINITY;
            while (floats.hasRemaining()) {
                limits.step();
                floats.get(vector);
                least = Math.min(least, target.probe.measure(vector));
            }
            return least;
        }
    }
}
