package io.quorate.server.backup;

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
 * A worker's increments on their way to the target: gathered in memory, then kept on its disk until the catalog has them.
 *
 * <p>A backup never holds a write up. What does not fit is dropped, and files are not synced: the controller sees the gap
 * and orders a full copy. One thread may call {@link #add}, one {@link #flush} and any the others.
 */
public final class Spool {
    private static final int INCREMENT_BYTES = 1 << 20;

    /** The most increments that wait in memory for the disk. */
    private static final int MAX_BUFFERS = 16;

    private static final int MAX_FILES = 100_000;

    /** So much is taken however full the disk is, so that a backup which keeps up goes on. */
    private static final long GUARANTEED_BYTES = 16 << 20;

    /** The entries of one increment. */
    private static final class Buffer {
        final ByteWriter entries = new ByteWriter();
        final List<EntryRange> ranges = new ArrayList<>();
        final Map<Integer, EntryRange> growing = new HashMap<>();

        void add(int partition, Entry entry) {
            entries.nonNegative(partition);
            EntryCodecV1.write(entries, entry);
            LogPosition previous = new LogPosition(entry.previousTerm(), entry.index() - 1);
            EntryRange range = growing.get(partition);
            boolean continues = range != null && range.last().equals(previous) && previous.term() == entry.term();
            if (range != null && !continues) {
                ranges.add(range);
            }
            growing.put(
                    partition,
                    new EntryRange(partition, range != null && continues ? range.after() : previous, entry.position()));
        }

        byte[] content() {
            ByteWriter all = new ByteWriter();
            BackupCodecV1.writeRanges(
                    all,
                    Stream.concat(ranges.stream(), growing.values().stream()).toList());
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

    /** @param reserveBytes so much of the disk stays free */
    public Spool(Path directory, BackupSecrets secrets, long maxBytes, long reserveBytes) {
        this.directory = new DirectoryStorage(directory, false);
        this.secrets = secrets;
        this.maxBytes = maxBytes;
        this.reserveBytes = reserveBytes;
    }

    /** Takes an entry without blocking; returns whether an increment is full, so that it is time to {@link #flush}. */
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

    /** Writes what was gathered to the disk. The first call also finds what an earlier start left there. */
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
                throw new BackupException("the spool is full, so the backup gets a gap; a full copy will follow");
            }
            directory.put(name, sealed);
            track(name, sealed.length());
        }
    }

    private void track(String name, long size) {
        bytes.addAndGet(size);
        files.put(name, size);
    }

    /** The increments on the disk, oldest first, as they come and go. */
    public Set<String> names() {
        return Collections.unmodifiableSet(files.keySet());
    }

    public long bytes() {
        return bytes.get();
    }

    /** Stores an increment in the target. One that does not read back is dropped. */
    public Optional<Increment> upload(String name, Archive target) {
        Bytes sealed;
        List<EntryRange> ranges;
        try {
            sealed = directory.get(name).orElse(Bytes.EMPTY);
            ranges = BackupCodecV1.readRanges(new ByteReader(target.format.open(name, sealed)));
        } catch (BackupException torn) {
            if (Thread.currentThread().isInterrupted()) {
                // The reading was called off, which says nothing of the file.
                throw torn;
            }
            remove(name);
            return Optional.empty();
        }
        target.storage.put(name, sealed);
        return Optional.of(new Increment(name, sealed.length(), ranges));
    }

    /** Deletes the increment if it is here. */
    public void remove(String name) {
        Long size = files.remove(name);
        if (size != null) {
            bytes.addAndGet(-size);
            directory.delete(name);
        }
    }

    /** Drops everything, because the backup has stopped. Called by the thread that cuts. */
    public void clear() {
        drain();
        files.keySet().forEach(this::remove);
        directory.list(Archive.INCREMENTS).forEach(directory::delete);
    }
}
