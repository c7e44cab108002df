package io.quorate.storage.log;

import io.quorate.storage.log.disk.LogFiles;
import io.quorate.storage.log.disk.SegmentFile;
import io.quorate.storage.log.disk.SegmentNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Preallocates the next segment, from a recycled file or by zero-filling a new one, so that the writer need not wait.
 *
 * <p>The writer calls {@link #take}; the other methods are for one maintenance thread. An {@link IOException} leaves
 * the log consistent and may be retried; an {@link UncheckedIOException} is fatal.
 *
 * <p>A file gets a new, higher segment ID each time it is activated, so stale blocks in it are never considered valid.
 */
final class SegmentAllocator {
    private static final int FILL_CHUNK_BYTES = 1 << 20;

    private final LogFiles files;
    private final LogSettings settings;
    private final ArrayDeque<Long> spares;
    private final AtomicReference<@Nullable OpenSegment> ready = new AtomicReference<>();
    private volatile int maxSpares;
    private long nextSegmentId;
    private long nextFilling; // never reused: a crash may resurrect a deleted file of the same name

    SegmentAllocator(LogFiles files, LogSettings settings, long nextSegmentId, Collection<Long> spares) {
        this.files = files;
        this.settings = settings;
        this.nextSegmentId = nextSegmentId;
        nextFilling = nextSegmentId;
        this.spares = new ArrayDeque<>(spares);
        maxSpares = settings.spareSegments();
    }

    /** Removes and returns the preallocated segment, or returns null if none is ready. */
    @Nullable OpenSegment take() {
        return ready.getAndSet(null);
    }

    boolean isEmpty() {
        return ready.get() == null;
    }

    /** Preallocates a segment. Requires {@link #isEmpty}. */
    void prepare() throws IOException {
        OpenSegment segment = reuse();
        ready.set(segment == null ? fill() : segment);
    }

    /** Retains the file of a released segment for reuse, or deletes it if there are enough spares. */
    void recycle(long segmentId) throws IOException {
        String name = SegmentNames.SEGMENT.of(segmentId);
        if (spares.size() < maxSpares) {
            files.rename(name, SegmentNames.SPARE.of(segmentId));
            syncDirectory();
            spares.add(segmentId);
        } else {
            files.delete(name);
            syncDirectory();
        }
    }

    /** Changes how many files are retained for reuse, and returns whether that is fewer than before. Thread-safe. */
    boolean limitSpares(int count) {
        boolean isLower = count < maxSpares;
        maxSpares = count;
        return isLower;
    }

    boolean hasExcessSpare() {
        return spares.size() > maxSpares;
    }

    void deleteSpare() throws IOException {
        files.delete(SegmentNames.SPARE.of(spares.getLast()));
        spares.removeLast();
        syncDirectory();
    }

    private @Nullable OpenSegment reuse() throws IOException {
        while (!spares.isEmpty()) {
            long spare = spares.element();
            String name = SegmentNames.SPARE.of(spare);
            SegmentFile file = files.open(name);
            if (file.sizeBytes() == settings.segmentBytes()) {
                OpenSegment segment = activate(name, file);
                spares.remove();
                return segment;
            }
            file.close();
            files.delete(name);
            spares.remove();
        }
        return null;
    }

    /** Creates and maps the file of {@link UnsyncedRecords}. It leaves the space for a segment, which is needed more. */
    ByteBuffer createUnsynced() throws IOException {
        requireFreeSpace((long) settings.unsyncedBytes() + settings.segmentBytes());
        String name = SegmentNames.FILLING.of(nextFilling++);
        try {
            fill(name, settings.unsyncedBytes());
            files.rename(name, UnsyncedRecords.NAME);
            return files.map(UnsyncedRecords.NAME);
        } catch (IOException e) {
            discard(name, e);
            throw e;
        }
    }

    private OpenSegment fill() throws IOException {
        requireFreeSpace(settings.segmentBytes());
        String name = SegmentNames.FILLING.of(nextFilling++);
        try {
            fill(name, settings.segmentBytes());
            return activate(name, files.open(name));
        } catch (IOException e) {
            discard(name, e);
            throw e;
        }
    }

    /** Fails early rather than exhaust a nearly full disk with a file that cannot be completed. */
    private void requireFreeSpace(long bytes) throws IOException {
        long free = files.freeBytes();
        if (free >= 0 && free < bytes) {
            throw new IOException(
                    "Not enough disk space for a log segment: " + free + " bytes free, " + bytes + " needed");
        }
    }

    private void fill(String name, int sizeBytes) throws IOException {
        ByteBuffer zeros = SegmentFile.buffer(Math.min(FILL_CHUNK_BYTES, sizeBytes));
        try (SegmentFile file = files.create(name)) {
            for (long offset = 0; offset < sizeBytes; offset += zeros.limit()) {
                zeros.clear().limit((int) Math.min(zeros.capacity(), sizeBytes - offset));
                file.write(zeros, offset);
            }
            file.sync();
        }
    }

    /**
     * Renames the file to its segment name. The ID is consumed only on success, so the next attempt reuses it: an
     * unused segment before a used one would look like corruption.
     */
    private OpenSegment activate(String name, SegmentFile file) throws IOException {
        try {
            files.rename(name, SegmentNames.SEGMENT.of(nextSegmentId));
        } catch (IOException e) {
            file.close();
            throw e;
        }
        syncDirectory();
        return new OpenSegment(nextSegmentId++, file, settings.segmentBytes());
    }

    private void syncDirectory() {
        try {
            files.sync();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot sync the log directory", e);
        }
    }

    private void discard(String name, IOException reason) {
        try {
            files.delete(name);
        } catch (IOException e) {
            reason.addSuppressed(e);
        }
    }
}
