package io.quorate.storage.store.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Record;
import io.quorate.core.log.PageKeys;
import io.quorate.core.port.RecordChunk;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Turns the point reads of a walk over a tree into range reads, which cost a fraction for each page. Not thread-safe.
 *
 * <p>A <em>group</em> is the pages of a collection whose numbers differ only in the last byte. All of it is loaded after
 * a short run of nearby numbers, or after many point reads in any order. A group is discarded when it has served as many
 * reads as it can have pages, so a walk in ascending or descending order holds only a few. One in random order holds
 * all, and returns to point reads if they do not fit.
 */
final class PageReadAhead {
    static final int GROUP_PAGES = 256;
    static final long MAX_BYTES = 16L << 20;

    /** The last byte of a page's number, and the terminator; see {@link PageKeys}. */
    private static final int SUFFIX_BYTES = 2;

    private static final int MIN_POINT_READS = 16;

    /** So many reads in a row, each at most {@link #MAX_RUN_STEP} numbers from the last, are a run. */
    private static final int RUN_READS = 4;

    private static final int MAX_RUN_STEP = 8;

    /** Loading a group costs about as much as point reads of this fraction of its pages. */
    private static final int LOAD_COST_DIVISOR = 16;

    /** The memory of the objects around a page or a group. */
    private static final int OVERHEAD_BYTES = 256;

    private static final class Group {
        /** By the last byte of their numbers; empty until they are loaded. */
        private @Nullable Record[] pages = {};

        private int loadedPages;

        /** Whether a page that was not loaded does not exist. */
        private boolean isComplete;

        private int reads;
        private int readsBeforeLoad;
        private long bytes = OVERHEAD_BYTES;

        boolean isLoaded() {
            return pages.length > 0;
        }
    }

    private final Function<Bytes, Optional<Record>> pointRead;
    private final BiFunction<Bytes, Integer, RecordChunk> rangeRead;

    /** By the common prefix of their keys, least recently used first. */
    private final SequencedMap<Bytes, Group> groups = new LinkedHashMap<>(16, 0.75f, true);

    private long bytes;
    private Bytes lastKey = Bytes.EMPTY;
    private int runReads;

    /** The point reads in a group before it is loaded. */
    private int pointReads = MIN_POINT_READS;

    /** @param rangeRead reads at most so many pages with a prefix */
    PageReadAhead(Function<Bytes, Optional<Record>> pointRead, BiFunction<Bytes, Integer, RecordChunk> rangeRead) {
        this.pointRead = pointRead;
        this.rangeRead = rangeRead;
    }

    Optional<Record> read(Bytes key) {
        if (!PageKeys.isPage(key)) {
            return pointRead.apply(key);
        }
        Bytes prefix = key.slice(0, key.length() - SUFFIX_BYTES);
        Group group = groups.get(prefix);
        if (group == null) {
            group = new Group();
            groups.put(prefix, group);
            bytes += group.bytes;
        }
        runReads = continuesRun(key, prefix) ? runReads + 1 : 1;
        lastKey = key;
        if ((++group.reads > pointReads || runReads == RUN_READS) && !group.isLoaded()) {
            load(prefix, group);
        }
        if (group.reads == GROUP_PAGES) {
            groups.remove(prefix);
            bytes -= group.bytes;
            pointReads = Math.max(MIN_POINT_READS, pointReads / 2);
        }
        while (bytes > MAX_BYTES) {
            evict(groups.pollFirstEntry().getValue());
        }
        Record page = group.isLoaded() ? group.pages[lastByte(key)] : null;
        return page != null || group.isComplete ? Optional.ofNullable(page) : pointRead.apply(key);
    }

    private boolean continuesRun(Bytes key, Bytes prefix) {
        return lastKey.length() == key.length()
                && lastKey.startsWith(prefix)
                && Math.abs(lastByte(key) - lastByte(lastKey)) <= MAX_RUN_STEP;
    }

    private static int lastByte(Bytes key) {
        return Byte.toUnsignedInt(key.at(key.length() - SUFFIX_BYTES));
    }

    private void load(Bytes prefix, Group group) {
        RecordChunk chunk = rangeRead.apply(prefix, GROUP_PAGES);
        bytes -= group.bytes;
        group.pages = new Record[GROUP_PAGES];
        group.loadedPages = chunk.records().size();
        for (KeyedRecord page : chunk.records()) {
            // Page 0 has a number without bytes, so all other records of its collection have its prefix.
            if (page.key().length() == prefix.length() + SUFFIX_BYTES && PageKeys.isPage(page.key())) {
                group.pages[lastByte(page.key())] = page.record();
                group.bytes += OVERHEAD_BYTES + page.record().bytes();
            }
        }
        bytes += group.bytes;
        group.readsBeforeLoad = group.reads;
        group.isComplete = chunk.next().isEmpty();
    }

    private void evict(Group group) {
        bytes -= group.bytes;
        if (group.reads - group.readsBeforeLoad < group.loadedPages / LOAD_COST_DIVISOR && group.isLoaded()) {
            pointReads = Math.min(GROUP_PAGES, 2 * pointReads);
        }
    }

    void clear() {
        groups.clear();
        bytes = 0;
    }
}
