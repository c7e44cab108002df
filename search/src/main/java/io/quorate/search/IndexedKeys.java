package io.quorate.search;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.key.LongKeys;
import io.quorate.search.index.Layout;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.lucene.document.LongPoint;
import org.apache.lucene.document.NumericDocValuesField;
import org.apache.lucene.index.BinaryDocValues;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.IndexableField;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.MultiTerms;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.index.PointValues;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.ScoreMode;
import org.apache.lucene.search.Scorer;
import org.apache.lucene.search.Weight;
import org.apache.lucene.util.BytesRef;

/** Reads what an index records about its keys, by which it is compared with a snapshot. Not thread-safe. */
final class IndexedKeys {
    private static final String VERSION = "_qversion";
    private static final String FINGERPRINT = "_qfingerprint";
    private static final String EXPIRES = "_qexpires";

    /** @param expiresMillis when the document must be compared again, at the latest */
    record State(long version, long fingerprint, long expiresMillis) {
        List<IndexableField> addTo(List<IndexableField> fields) {
            List<IndexableField> all = new ArrayList<>(fields);
            all.add(new NumericDocValuesField(VERSION, version));
            all.add(new NumericDocValuesField(FINGERPRINT, fingerprint));
            if (expiresMillis != Record.NEVER) {
                all.add(new NumericDocValuesField(EXPIRES, expiresMillis));
                all.add(new LongPoint(EXPIRES, expiresMillis));
            }
            return all;
        }
    }

    private final DirectoryReader reader;
    private final List<LeafReaderContext> leaves;
    private final List<TermsEnum> keys = new ArrayList<>();

    IndexedKeys(DirectoryReader reader) throws IOException {
        this.reader = reader;
        this.leaves = reader.leaves();
        for (LeafReaderContext leaf : leaves) {
            keys.add(Terms.getTerms(leaf.reader(), Layout.KEY).iterator());
        }
    }

    Optional<State> find(BytesRef key) throws IOException {
        for (int index = leaves.size() - 1; index >= 0; index--) {
            if (keys.get(index).seekExact(key)) {
                LeafReader leaf = leaves.get(index).reader();
                PostingsEnum documents = keys.get(index).postings(null, PostingsEnum.NONE);
                for (int document = documents.nextDoc();
                        document != DocIdSetIterator.NO_MORE_DOCS;
                        document = documents.nextDoc()) {
                    if (isLive(leaf, document)) {
                        return Optional.of(new State(
                                number(leaf, VERSION, document),
                                number(leaf, FINGERPRINT, document),
                                number(leaf, EXPIRES, document)));
                    }
                }
            }
        }
        return Optional.empty();
    }

    private static boolean isLive(LeafReader leaf, int document) {
        return leaf.getLiveDocs() == null || leaf.getLiveDocs().get(document);
    }

    private static long number(LeafReader leaf, String field, int document) throws IOException {
        NumericDocValues values = DocValues.getNumeric(leaf, field);
        return values.advanceExact(document) ? values.longValue() : Record.NEVER;
    }

    /** Lists up to that many keys with a prefix, in ascending order, except long ones. Some may have been deleted. */
    List<Bytes> list(Bytes prefix, Bytes from, int limit) throws IOException {
        List<Bytes> found = new ArrayList<>();
        Terms all = MultiTerms.getTerms(reader, Layout.KEY);
        TermsEnum terms = all == null ? TermsEnum.EMPTY : all.iterator();
        BytesRef term = terms.seekCeil(new BytesRef(from.toArray())) == TermsEnum.SeekStatus.END ? null : terms.term();
        for (; term != null && found.size() < limit && bytes(term).startsWith(prefix); term = terms.next()) {
            if (term.length <= LongKeys.SHORT_BYTES) {
                found.add(bytes(term));
            }
        }
        return found;
    }

    private static Bytes bytes(BytesRef term) {
        return Bytes.copyOf(term.bytes, term.offset, term.length);
    }

    interface Visitor {
        void visit(Bytes key) throws IOException;
    }

    /** Visits the keys that must be compared again at that time. */
    void visitExpired(long timeMillis, Visitor visitor) throws IOException {
        visit(LongPoint.newRangeQuery(EXPIRES, Long.MIN_VALUE, timeMillis), visitor);
    }

    void visit(Query query, Visitor visitor) throws IOException {
        Weight weight = query.createWeight(new IndexSearcher(reader), ScoreMode.COMPLETE_NO_SCORES, 1);
        for (LeafReaderContext leaf : leaves) {
            Scorer scorer = weight.scorer(leaf);
            DocIdSetIterator documents = scorer == null ? DocIdSetIterator.empty() : scorer.iterator();
            BinaryDocValues names = DocValues.getBinary(leaf.reader(), Layout.KEY);
            while (documents.nextDoc() != DocIdSetIterator.NO_MORE_DOCS) {
                if (isLive(leaf.reader(), documents.docID()) && names.advanceExact(documents.docID())) {
                    visitor.visit(bytes(names.binaryValue()));
                }
            }
        }
    }

    /** Returns the first time after this one at which a key must be compared again. It reads only the times near these two. */
    long nextExpiry(long afterMillis) throws IOException {
        long[] next = {Record.NEVER};
        for (LeafReaderContext leaf : leaves) {
            PointValues times = leaf.reader().getPointValues(EXPIRES);
            if (times == null) {
                continue;
            }
            times.intersect(new PointValues.IntersectVisitor() {
                @Override
                public void visit(int document) {
                    throw new IllegalStateException("no cell is inside the range");
                }

                @Override
                public void visit(int document, byte[] packed) {
                    long millis = LongPoint.decodeDimension(packed, 0);
                    if (millis > afterMillis && isLive(leaf.reader(), document)) {
                        next[0] = Math.min(next[0], millis);
                    }
                }

                @Override
                public PointValues.Relation compare(byte[] min, byte[] max) {
                    return LongPoint.decodeDimension(max, 0) <= afterMillis
                                    || LongPoint.decodeDimension(min, 0) >= next[0]
                            ? PointValues.Relation.CELL_OUTSIDE_QUERY
                            : PointValues.Relation.CELL_CROSSES_QUERY;
                }
            });
        }
        return next[0];
    }
}
