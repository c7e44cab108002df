package io.quorate.core.collection;

import io.quorate.api.Bytes;
import io.quorate.core.log.PageKeys;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The pages of one collection that a command has read or changed, by number. A number is never used twice. */
final class PageBuffer {

    /** The unchanged pages that a long request keeps. Only one of them has an {@link Overflow}. */
    private static final int MAX_UNCHANGED = 64;

    private final CollectionType type;
    private final PageSource source;
    private final Map<Long, Page> written = new LinkedHashMap<>(4);

    /** The least recently used is first. */
    private final SequencedMap<Long, Page> unchanged = new LinkedHashMap<>(4, 0.75f, true);

    /** The stored pages that were freed. */
    private PageNumbers freed = new PageNumbers();

    /** The number of stored pages that have an {@link Overflow}. */
    private long overflows;

    private long lastOverflowRead = -1;
    private boolean evicts;

    private Bytes id;
    private long firstUnsaved;
    private long nextNumber;

    /** @param id empty if the collection has no stored pages */
    PageBuffer(CollectionType type, PageSource source, Bytes id, long nextNumber, long overflows) {
        this.overflows = overflows;
        this.evicts = source.isLong();
        this.type = type;
        this.source = source;
        this.id = id;
        this.firstUnsaved = nextNumber;
        this.nextNumber = nextNumber;
    }

    Bytes id() {
        return id;
    }

    long nextNumber() {
        return nextNumber;
    }

    long overflows() {
        return overflows;
    }

    /** Whether a page would be stored in chunks. */
    boolean isOversized(Page page) {
        return source.isLong() && page.bytes() > Overflow.MAX_PAGE_BYTES;
    }

    @Nullable Page tryRead(long number) {
        return tryRead(number, true);
    }

    /** @param readsChunks false to treat a page that is stored in chunks as unavailable */
    @Nullable Page tryRead(long number, boolean readsChunks) {
        Page page = written.get(number);
        page = page == null ? unchanged.get(number) : page;
        Bytes content = page == null ? record(number) : null;
        if (content == null) {
            return page;
        }
        Overflow overflow = Overflow.of(content);
        page = overflow == null ? new Page(content) : readsChunks ? join(number, overflow) : null;
        if (page != null) {
            hold(page.heapBytes());
            unchanged.put(number, page);
            if (evicts && unchanged.size() > MAX_UNCHANGED) {
                release(unchanged.pollFirstEntry().getValue());
            }
        }
        return page;
    }

    private @Nullable Bytes record(long number) {
        return source.read(type, PageKeys.page(id, number));
    }

    private @Nullable Page join(long number, Overflow overflow) {
        if (evicts) {
            release(unchanged.remove(lastOverflowRead));
        } else {
            // Otherwise only the chunks that are in memory would count, however large the array.
            admitCopy(overflow.bytes());
        }
        lastOverflowRead = number;
        hold(overflow.bytes());
        byte[] content = new byte[overflow.bytes()];
        boolean isComplete = true;
        for (int index = 0; index < overflow.chunks(); index++) {
            Bytes chunk = record(overflow.first() + index);
            isComplete &= chunk != null;
            if (chunk != null) {
                chunk.copyTo(content, index * Overflow.CHUNK_BYTES);
            }
        }
        hold(-overflow.bytes());
        return isComplete ? new Page(content) : null;
    }

    /** See {@link PageSource#hold}. */
    void hold(long bytes) {
        if (!source.hold(bytes)) {
            throw unavailable();
        }
    }

    private void release(@Nullable Page page) {
        if (page != null) {
            hold(-page.heapBytes());
        }
    }

    Page read(long number) {
        Page page = tryRead(number);
        if (page == null) {
            throw unavailable();
        }
        return page;
    }

    void admit(long items) {
        if (!source.admit(type, items)) {
            throw unavailable();
        }
    }

    PageUnavailable unavailable() {
        return new PageUnavailable(source.isOverLimit());
    }

    /** Call it before deriving a changed page from another, or a search key from a field. */
    void admitCopy(int bytes) {
        source.countCopied(bytes);
        if (source.isOverLimit()) {
            throw unavailable();
        }
    }

    long add(Page page) {
        source.countNew(page.bytes());
        if (source.isOverLimit()) {
            throw unavailable();
        }
        write(nextNumber, page);
        return nextNumber++;
    }

    void write(long number, Page page) {
        release(unchanged.remove(number));
        release(written.put(number, page));
        hold(page.heapBytes());
    }

    void free(long number) {
        release(unchanged.remove(number));
        release(written.remove(number));
        if (number < firstUnsaved) {
            hold(freed.add(number));
        }
    }

    /** Makes all pages those of a new collection. */
    void detach(Runnable readAll) {
        evicts = false;
        readAll.run();
        id = Bytes.EMPTY;
        written.putAll(unchanged);
        unchanged.clear();
        freed = new PageNumbers();
        overflows = 0;
    }

    /** @param newId the ID from now on; empty if no page is left, in which case the caller drops those of the former ID */
    void save(Bytes newId, PageSink sink) {
        id = newId;
        if (id.isEmpty()) {
            nextNumber = 0;
            overflows = 0;
        } else {
            if (overflows > 0) {
                freeReplacedChunks();
            }
            freed.forEach(number -> sink.free(id, number));
            written.forEach((number, page) -> {
                release(page);
                sink.write(id, PageKeys.page(id, number), isOversized(page) ? writeChunks(page, sink) : page.content());
            });
        }
        written.clear();
        freed = new PageNumbers();
        firstUnsaved = nextNumber;
    }

    /** Only a page's own record tells whether it has chunks, so this reads even the leaves that were freed unread. */
    private void freeReplacedChunks() {
        List<Overflow> replaced = new ArrayList<>();
        boolean[] isComplete = {true};
        LongConsumer check = number -> {
            if (number < firstUnsaved && replaced.size() < overflows) {
                Bytes content = record(number);
                isComplete[0] &= content != null;
                Optional.ofNullable(content).map(Overflow::of).ifPresent(replaced::add);
            }
        };
        written.keySet().forEach(check::accept);
        freed.forEach(check);
        if (!isComplete[0]) {
            throw unavailable();
        }
        overflows -= replaced.size();
        replaced.forEach(each ->
                LongStream.range(each.first(), each.first() + each.chunks()).forEach(this::free));
    }

    /** Returns the record that refers to the chunks. */
    private Bytes writeChunks(Page page, PageSink sink) {
        Overflow overflow = new Overflow(nextNumber, page.bytes());
        overflows++;
        hold(page.bytes());
        for (int from = 0; from < page.bytes() && !source.isOverLimit(); from += Overflow.CHUNK_BYTES) {
            int to = Math.min(page.bytes(), from + Overflow.CHUNK_BYTES);
            sink.write(id, PageKeys.page(id, nextNumber++), page.content().slice(from, to));
        }
        return overflow.encode();
    }
}
