package io.quorate.search.index;

import java.io.IOException;
import java.util.Map;
import org.apache.lucene.codecs.Codec;
import org.apache.lucene.codecs.FilterCodec;
import org.apache.lucene.codecs.KnnVectorsFormat;
import org.apache.lucene.codecs.PointsFormat;
import org.apache.lucene.codecs.PointsReader;
import org.apache.lucene.codecs.PointsWriter;
import org.apache.lucene.codecs.lucene104.Lucene104Codec;
import org.apache.lucene.codecs.lucene90.Lucene90PointsWriter;
import org.apache.lucene.index.SegmentReadState;
import org.apache.lucene.index.SegmentWriteState;
import org.apache.lucene.util.bkd.BKDWriter;

/** Writes Lucene's default formats, under their name, with other parameters. The stock codec reads them. */
final class IndexCodec extends FilterCodec {
    /** A range query reads at least one leaf in each segment, and Lucene's has 512 points. */
    private static final int LEAF_POINTS = 64;

    /** @param vectors by the name of the field */
    IndexCodec(Map<String, KnnVectorsFormat> vectors) {
        this(new Lucene104Codec() {
            @Override
            public KnnVectorsFormat getKnnVectorsFormatForField(String field) {
                return vectors.getOrDefault(field, super.getKnnVectorsFormatForField(field));
            }
        });
    }

    private IndexCodec(Codec stock) {
        super(stock.getName(), stock);
    }

    @Override
    public PointsFormat pointsFormat() {
        return new PointsFormat() {
            @Override
            public PointsWriter fieldsWriter(SegmentWriteState state) throws IOException {
                return new Lucene90PointsWriter(state, LEAF_POINTS, BKDWriter.DEFAULT_MAX_MB_SORT_IN_HEAP);
            }

            @Override
            public PointsReader fieldsReader(SegmentReadState state) throws IOException {
                return delegate.pointsFormat().fieldsReader(state);
            }
        };
    }
}
