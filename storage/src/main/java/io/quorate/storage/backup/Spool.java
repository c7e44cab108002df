package io.quorate.storage.backup;

import io.quorate.api.Bytes;
import io.quorate.core.backup.BackupFile.Increment;
import io.quorate.core.backup.EntryRange;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.Entry;
import io.quorate.core.wire.BackupCodecV1;
import io.quorate.core.wire.ByteReader;
import io.quorate.core.wire.ByteWriter;
import io.quorate.core.wire.EntryCodecV1;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Buffers a worker's incremental backups: first in memory, then on its disk until they are in the catalog.
 *
 * <p>A backup never delays a write. Entries that do not fit are dropped, and files are not synced; the controller
 * detects the gap and requests a full backup. One thread may call {@link #add}, one thread {@link #flush}, and any
 * thread the other methods.
 */
public final class Spool {
    private static final int INCREMENT_BYTES = 1 << 20;

    /** The maximum number of incremental backups that wait in memory. */
    private static final int MAX_BUFFERS = 16;

    private static final int MAX_FILES = 100_000;

    /** The spool may use this much however full the disk is, so that a backup without a backlog continues. */
    private static final long GUARANTEED_BYTES = 16 << 20;

    /** The entries of one incremental backup. */
    private static final class Buffer {
        final ByteWriter entries = new ByteWriter();
        final List<EntryRange> ranges = new ArrayList<>();
        final Map<Integer, EntryRange> openRanges = new HashMap<>();

        void add(int partition, Entry entry) {
            entries.nonNegative(partition);
            EntryCodecV1.write(entries, entry);
            LogPosition previous = new LogPosition(entry.previousTerm(), entry.index() - 1);
            EntryRange range = openRanges.get(partition);
            boolean continues = range != null && range.last().equals(previous) && previous.term() == entry.term();
            if (range != null && !continues) {
                ranges.add(range);
            }
            openRanges.put(
                    partition,
                    new EntryRange(partition, range != null && continues ? range.after() : previous, entry.position()));
        }

        byte[] content() {
            ByteWriter all = new ByteWriter();
            BackupCodecV1.RANGES.write(
                    all,
                    Stream.concat(ranges.stream(), openRanges.values().stream()).toList());
            all.raw(entries.finish());
            return all.toArray();
        }
    }

    private final DirectoryStorage directory;
    private final BackupSecrets secrets;
    private final long maxBytes;
    private final long reserveBytes;
    private final Deque<Buffer> buffers = new ArrayDeque<>();
    private final NavigableMap<String, Long> files = new ConcurrentSkipListMap<>();
    private final AtomicLong bytes = new AtomicLong();
    private boolean opened;

    /** @param reserveBytes the disk space to leave free */
    public Spool(Path directory, BackupSecrets secrets, long maxBytes, long reserveBytes) {
        this.directory = new DirectoryStorage(directory, false);
        this.secrets = secrets;
        this.maxBytes = maxBytes;
        this.reserveBytes = reserveBytes;
    }

    /** Adds an entry without blocking. Returns whether a buffer is full, so that a {@link #flush} is due. */
    public synchronized boolean add(int partition, Entry entry) {
        if (buffers.isEmpty() || buffers.getLast().entries.size() >= INCREMENT_BYTES) {
            if (buffers.size() == MAX_BUFFERS) {
                return false;
            }
            buffers.add(new Buffer());
        }
        buffers.getLast().add(partition, entry);
        return buffers.getLast().entries.size() >= INCREMENT_BYTES;
    }

    private synchronized List<Buffer> drain() {
        List<Buffer> taken = List.copyOf(buffers);
        buffers.clear();
        return taken;
    }

    /** Writes the buffers to disk. The first call also picks up files left by an earlier run. */
    public void flush() {
        if (!opened) {
            directory.create(List.of(Archive.INCREMENTS));
            directory
                    .list(Archive.INCREMENTS)
                    .forEach(name ->
                            track(name, directory.root().resolve(name).toFile().length()));
            opened = true;
        }
        BackupFormatV1 format = new BackupFormatV1(secrets.key());
        for (Buffer increment : drain()) {
            String name = Archive.newName(Archive.INCREMENTS);
            Bytes sealed = format.seal(name, increment.content());
            long total = bytes.get() + sealed.length();
            if (total > maxBytes
                    || files.size() >= MAX_FILES
                    || (total > GUARANTEED_BYTES && directory.root().toFile().getUsableSpace() < reserveBytes)) {
                throw new BackupException(
                        "the spool is full, so the backup will have a gap until the next full backup");
            }
            directory.put(name, sealed);
            track(name, sealed.length());
        }
    }

    private void track(String name, long size) {
        bytes.addAndGet(size);
        files.put(name, size);
    }

    /** Returns a live view of the spooled files, oldest first. */
    public Set<String> names() {
        return Collections.unmodifiableSet(files.keySet());
    }

    public long bytes() {
        return bytes.get();
    }

    /** Copies a spooled file to the target. An unreadable file is dropped. */
    public Optional<Increment> upload(String name, Archive target) {
        Bytes sealed;
        List<EntryRange> ranges;
        try {
            sealed = directory.get(name).orElse(Bytes.EMPTY);
            ranges = BackupCodecV1.RANGES.read(new ByteReader(target.format.open(name, sealed)));
        } catch (BackupException torn) {
            if (Thread.currentThread().isInterrupted()) {
                // The read was interrupted, so the file may be intact.
                throw torn;
            }
            remove(name);
            return Optional.empty();
        }
        target.storage.put(name, sealed);
        return Optional.of(new Increment(name, sealed.length(), ranges));
    }

    public void remove(String name) {
        Long size = files.remove(name);
        if (size != null) {
            bytes.addAndGet(-size);
            directory.delete(name);
        }
    }

    /** Drops everything after the backup has stopped. Must be called by the flushing thread. */
    public void clear() {
        drain();
        files.keySet().forEach(this::remove);
        directory.list(Archive.INCREMENTS).forEach(directory::delete);
    }
}
