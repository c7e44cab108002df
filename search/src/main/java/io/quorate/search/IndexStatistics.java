package io.quorate.search;

import io.quorate.api.Bytes;
import io.quorate.redis.search.FieldType;
import io.quorate.redis.search.IndexInfo;
import io.quorate.redis.search.IndexInfo.Failures;
import io.quorate.redis.search.SchemaField;
import io.quorate.search.index.Column;
import io.quorate.search.index.Layout;
import io.quorate.search.index.Vectors;
import io.quorate.search.query.QueryOptions;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.FloatVectorValues;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.MultiTerms;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.jspecify.annotations.Nullable;

/** What {@code FT.INFO} reports of an index: its sizes, and what this replica has counted since it started. Thread-safe. */
final class IndexStatistics {
    /** Clients poll the command, so it merges the words of the segments only up to this many. */
    private static final int MAX_MERGED_WORDS = 100_000;

    private final AtomicLongArray queriesByDialect = new AtomicLongArray(QueryOptions.MAX_DIALECT);
    private final AtomicLong indexingNanos = new AtomicLong();
    private final Map<Bytes, Failures> failuresByField = new ConcurrentHashMap<>();

    void countQuery(int dialect) {
        queriesByDialect.incrementAndGet(dialect - 1);
    }

    void countUpdate(long nanos) {
        indexingNanos.addAndGet(nanos);
    }

    void countFailure(Bytes field, String reason, Bytes key) {
        failuresByField.put(
                field, failuresByField.getOrDefault(field, Failures.NONE).with(reason, key));
    }

    IndexInfo.Activity activity() {
        return new IndexInfo.Activity(
                IntStream.range(0, queriesByDialect.length())
                        .mapToObj(queriesByDialect::get)
                        .toList(),
                indexingNanos.get(),
                Map.copyOf(failuresByField));
    }

    /** As in Redis, all but the documents include what has been deleted since the last merge. */
    static IndexInfo.Sizes sizes(@Nullable IndexReader reader, Layout layout, long sizeBytes) throws IOException {
        return reader == null
                ? new IndexInfo.Sizes(0, 0, 0, 0, 0, 0, sizeBytes)
                : new IndexInfo.Sizes(
                        reader.numDocs(),
                        reader.maxDoc(),
                        distinctWords(reader),
                        reader.getSumDocFreq(Layout.WORDS),
                        reader.getSumTotalTermFreq(Layout.WORDS),
                        Math.min(sizeBytes, vectorBytes(reader.leaves(), layout)),
                        sizeBytes);
    }

    /** Beyond the limit, it is a lower bound. */
    private static long distinctWords(IndexReader reader) throws IOException {
        long largest = 0;
        for (LeafReaderContext leaf : reader.leaves()) {
            largest = Math.max(
                    largest, Terms.getTerms(leaf.reader(), Layout.WORDS).size());
        }
        Terms all = largest >= MAX_MERGED_WORDS ? null : MultiTerms.getTerms(reader, Layout.WORDS);
        TermsEnum words = all == null ? TermsEnum.EMPTY : all.iterator();
        long merged = 0;
        while (merged < MAX_MERGED_WORDS && words.next() != null) {
            merged++;
        }
        return Math.max(largest, merged);
    }

    /** Counts one vector for each key that has any in a field. */
    private static long vectorBytes(List<LeafReaderContext> leaves, Layout layout) throws IOException {
        long bytes = 0;
        for (SchemaField field : layout.definition().fields()) {
            if (field.type() instanceof FieldType.Vector type) {
                Column column = layout.column(field.name()).orElseThrow();
                for (LeafReaderContext leaf : leaves) {
                    FloatVectorValues single = leaf.reader().getFloatVectorValues(column.name());
                    long keys = single != null
                            ? single.size()
                            : DocValues.getBinary(leaf.reader(), column.name()).cost();
                    bytes += keys * Vectors.width(type) * Float.BYTES;
                }
            }
        }
        return bytes;
    }
}
