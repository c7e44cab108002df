package io.quorate.search;

import io.quorate.search.index.Layout;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.logging.Level;
import org.apache.lucene.index.ConcurrentMergeScheduler;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.MergePolicy;
import org.apache.lucene.index.SegmentReader;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.MMapDirectory;
import org.apache.lucene.store.NRTCachingDirectory;
import org.apache.lucene.store.NoLockFactory;
import org.apache.lucene.util.IOUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The directory of one index, and its Lucene writer. Any commit is a valid start, because an index is compared with the keys. */
final class IndexFiles implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(IndexFiles.class);

    /** Segments up to this size stay in memory, so that a search after each write touches no file. */
    private static final double CACHED_SEGMENT_MEGABYTES = 0.25;

    private static final double CACHED_MEGABYTES = 2;
    private static final double BUFFER_MEGABYTES = 16;

    /** One for a vector graph, which takes minutes, and one for the small segments meanwhile. */
    private static final int MERGE_THREADS = 2;

    private static final int MAX_MERGES = 4;

    /** Lucene would print advice on JVM options. A logger keeps its level only while it is referenced. */
    private static final java.util.logging.Logger LUCENE_LOG = java.util.logging.Logger.getLogger("org.apache.lucene");

    static {
        LUCENE_LOG.setLevel(Level.SEVERE);
    }

    final IndexWriter writer;
    private final Directory directory;
    private final Merges merges;

    private IndexFiles(Path path, Layout layout, LuceneSearch.Settings settings, boolean isCached) throws IOException {
        Directory stored = new MMapDirectory(path, NoLockFactory.INSTANCE);
        directory = isCached ? new NRTCachingDirectory(stored, CACHED_SEGMENT_MEGABYTES, CACHED_MEGABYTES) : stored;
        merges = new Merges(path, settings);
        IndexWriterConfig config = layout.configure(new IndexWriterConfig(), settings.spareBytes())
                .setCommitOnClose(false)
                .setMaxFullFlushMergeWaitMillis(0)
                .setRAMBufferSizeMB(BUFFER_MEGABYTES)
                .setMergeScheduler(merges);
        if (!isCached) {
            // The worker has many indexes, and a process can map only so many files.
            config.getMergePolicy().setNoCFSRatio(1);
        }
        writer = new IndexWriter(directory, config);
    }

    /** Opens the last commit if all its checksums are right, and otherwise starts an empty index. */
    static IndexFiles open(Path path, Layout layout, LuceneSearch.Settings settings, boolean isCached)
            throws IOException {
        try (Directory stored = new MMapDirectory(path, NoLockFactory.INSTANCE)) {
            if (DirectoryReader.indexExists(stored)) {
                try (DirectoryReader reader = DirectoryReader.open(stored)) {
                    verify(reader);
                }
            }
        } catch (IOException | RuntimeException corrupted) {
            LOG.warn("The search index in {} is unreadable, and will be built again: {}", path, corrupted.toString());
            IOUtils.rm(path);
        }
        return new IndexFiles(path, layout, settings, isCached);
    }

    static void verify(DirectoryReader reader) throws IOException {
        for (LeafReaderContext leaf : reader.leaves()) {
            leaf.reader().checkIntegrity();
        }
    }

    boolean isMerging() {
        return writer.hasPendingMerges() || merges.mergeThreadCount() > 0;
    }

    /** Returns the size of the segments of a reader. */
    static long sizeBytes(DirectoryReader reader) throws IOException {
        long bytes = 0;
        for (LeafReaderContext leaf : reader.leaves()) {
            bytes += ((SegmentReader) leaf.reader()).getSegmentInfo().sizeInBytes();
        }
        return bytes;
    }

    /** Discards what has not been committed. Readers stay usable. */
    @Override
    public void close() {
        IOUtils.closeWhileHandlingException(writer, directory);
    }

    /** Never makes the writer wait, and leaves the last disk space to the log. Its threads inherit the priority of the writer. */
    private static final class Merges extends ConcurrentMergeScheduler {
        private final Path path;
        private final LuceneSearch.Settings settings;

        Merges(Path path, LuceneSearch.Settings settings) {
            this.path = path;
            this.settings = settings;
            setMaxMergesAndThreads(MAX_MERGES, MERGE_THREADS);
        }

        @Override
        protected synchronized boolean maybeStall(MergeSource source) {
            return mergeThreadCount() < MAX_MERGES;
        }

        @Override
        protected void doMerge(MergeSource source, MergePolicy.OneMerge merge) throws IOException {
            // A compound file is a second copy of the new segment.
            if (path.toFile().getUsableSpace() - 2 * merge.totalBytesSize() < settings.reserveBytes()) {
                merge.setAborted();
            }
            super.doMerge(source, merge);
        }

        /** The writer is closed then, so the next update opens it again. */
        @Override
        protected void handleMergeException(Throwable failure) {
            LOG.warn("A merge of the search index in {} failed: {}", path, failure.toString());
        }
    }
}
