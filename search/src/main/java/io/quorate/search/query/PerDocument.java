package io.quorate.search.query;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import java.io.IOException;
import java.util.List;
import org.apache.lucene.index.BinaryDocValues;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.ReaderUtil;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

/** Reads one value of each document. It is fastest if the documents come in the order of their numbers. */
final class PerDocument<T> {

    /** Reads the value of a document, if it has one. That of a segment needs its documents in ascending order. */
    interface Reader<T> {
        @Nullable T read(int doc) throws IOException, CommandException;
    }

    interface Opener<T> {
        Reader<T> open(LeafReader segment) throws IOException;
    }

    private final List<LeafReaderContext> segments;
    private final Opener<T> opener;
    private @Nullable Reader<T> reader;
    private int base;
    private int end;
    private int last;

    PerDocument(IndexReader index, Opener<T> opener) {
        this.segments = index.leaves();
        this.opener = opener;
    }

    /** @param doc its number in the whole index */
    @Nullable T of(int doc) throws IOException, CommandException {
        if (reader == null || doc <= last || doc >= end) {
            LeafReaderContext segment = segments.get(ReaderUtil.subIndex(doc, segments));
            reader = opener.open(segment.reader());
            base = segment.docBase;
            end = base + segment.reader().maxDoc();
        }
        last = doc;
        return reader.read(doc - base);
    }

    static Reader<Bytes> bytes(LeafReader segment, String field) throws IOException {
        BinaryDocValues values = DocValues.getBinary(segment, field);
        return doc -> values.advanceExact(doc) ? copy(values.binaryValue()) : null;
    }

    static Bytes copy(BytesRef bytes) {
        return Bytes.copyOf(bytes.bytes, bytes.offset, bytes.length);
    }
}
