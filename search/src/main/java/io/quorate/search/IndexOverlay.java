package io.quorate.search;

import io.quorate.api.Bytes;
import io.quorate.core.port.SearchEngine.Snapshot;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.CommandException;
import io.quorate.search.index.Indexed;
import io.quorate.search.index.Layout;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.FilterLeafReader;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.MultiReader;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.SerialMergeScheduler;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.store.ByteBuffersDirectory;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.FixedBitSet;
import org.apache.lucene.util.IOUtils;
import org.jspecify.annotations.Nullable;

/**
 * One index with the uncommitted writes of a request. It hides the documents of the written keys, and indexes these keys again on
 * the heap. It has no threads or files, so it needs no closing. Not thread-safe.
 */
final class IndexOverlay {
    /** The heap memory of a document, and its ratio to the size of the key's content. */
    private static final int DOCUMENT_BYTES = 1_024;

    private static final int CONTENT_FACTOR = 2;

    private final DerivedIndex index;
    private final List<LeafReader> segments;
    private final Snapshot snapshot;
    private final Budget budget;
    private final IndexWriter writer;

    /** The live documents of the segments that have a written key. */
    private final Map<LeafReader, FixedBitSet> visible = new HashMap<>();

    private @Nullable DirectoryReader added;
    private boolean isBuilt;
    private int readKeys;

    /** @param committed null if the request itself has defined the index, which then gets all its keys here */
    IndexOverlay(DerivedIndex index, @Nullable IndexReader committed, Snapshot snapshot, Budget budget)
            throws IOException {
        this.index = index;
        this.segments = committed == null
                ? List.of()
                : committed.leaves().stream().map(LeafReaderContext::reader).toList();
        this.isBuilt = committed != null;
        this.snapshot = snapshot;
        this.budget = budget;
        this.writer = new IndexWriter(
                new ByteBuffersDirectory(),
                index.layout.configure(new IndexWriterConfig(), 0).setMergeScheduler(new SerialMergeScheduler()));
    }

    /**
     * Returns a reader that is valid until the next call.
     *
     * @param written the stored keys of the previous call, and those that were written since
     */
    IndexReader read(List<Bytes> written) throws IOException, CommandException {
        if (!isBuilt) {
            index.forEachKey(snapshot, this::replace);
            isBuilt = true;
        }
        for (; readKeys < written.size(); readKeys++) {
            if (index.covers(written.get(readKeys))) {
                replace(written.get(readKeys));
            }
        }
        DirectoryReader before = added;
        DirectoryReader after =
                before == null ? DirectoryReader.open(writer) : DirectoryReader.openIfChanged(before, writer);
        if (after != null) {
            added = after;
            IOUtils.close(before);
        }
        return new MultiReader(Stream.concat(segments.stream().map(this::withoutWritten), Stream.ofNullable(added))
                .toArray(IndexReader[]::new));
    }

    private void replace(Bytes storedKey) throws IOException, CommandException {
        Bytes key = index.database.name(storedKey);
        Term term = new Term(Layout.KEY, new BytesRef(Layout.termOf(key).toArray()));
        for (LeafReader segment : segments) {
            hide(segment, term);
        }
        writer.deleteDocuments(term);
        Optional<StoredContent> stored = index.load(snapshot, key);
        hold(stored.map(found -> DOCUMENT_BYTES + CONTENT_FACTOR * (key.length() + found.bytes()))
                .orElse(0L));
        if (stored.isPresent() && index.layout.extract(key, stored.get().content()) instanceof Indexed.Fields fields) {
            writer.addDocument(fields.fields());
        }
    }

    private void hide(LeafReader segment, Term key) throws IOException, CommandException {
        PostingsEnum documents = segment.postings(key, PostingsEnum.NONE);
        if (documents != null && !visible.containsKey(segment)) {
            hold(segment.maxDoc() / Byte.SIZE);
            Bits live = segment.getLiveDocs();
            visible.put(segment, FixedBitSet.copyOf(live == null ? new Bits.MatchAllBits(segment.maxDoc()) : live));
        }
        while (documents != null && documents.nextDoc() != DocIdSetIterator.NO_MORE_DOCS) {
            Objects.requireNonNull(visible.get(segment)).clear(documents.docID());
        }
    }

    private void hold(long bytes) throws CommandException {
        if (!budget.retain(bytes) || !budget.charge(0)) {
            throw new CommandException(budget.failure().text());
        }
    }

    private IndexReader withoutWritten(LeafReader segment) {
        FixedBitSet live = visible.get(segment);
        int documents = live == null ? 0 : live.cardinality();
        return live == null
                ? segment
                : new FilterLeafReader(segment) {
                    @Override
                    public Bits getLiveDocs() {
                        return live;
                    }

                    @Override
                    public int numDocs() {
                        return documents;
                    }

                    @Override
                    public @Nullable CacheHelper getCoreCacheHelper() {
                        return null;
                    }

                    @Override
                    public @Nullable CacheHelper getReaderCacheHelper() {
                        return null;
                    }
                };
    }
}
