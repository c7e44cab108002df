package io.quorate.core.collection;

import io.quorate.api.Bytes;
import io.quorate.core.log.PageKeys;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.LongConsumer;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The pages of one collection that a command has read or changed, by number. A number is never used twice. */
final class PageBuffer {

    private static final class Slot {
        Page page;
        boolean isChanged;

        /** The key from which the page was read, unless it will get another. */
        @Nullable Bytes key;

        Slot(Page page, @Nullable Bytes key) {
            this.page = page;
            this.key = key;
        }
    }

    private final CollectionType type;
    private final PageSource source;

    /** Null until a page is used, because most collections have none. */
    private @Nullable Map<Long, Slot> slots;

    /** The unchanged pages, the least recently used first; null if all are kept. At most one has an {@link Overflow}. */
    private @Nullable SequencedSet<Long> evictable;

    /** The stored pages that were freed; null if there are none. */
    private @Nullable PageNumbers freed;

    /** The roots of the subtrees that have become {@link Garbage}; null if there are none. */
    private @Nullable List<Long> garbage;

    /** The number of stored pages that have an {@link Overflow}. */
    private long overflows;

    private long lastOverflowRead = -1;

    private Bytes id;
    private long firstUnsaved;
    private long nextNumber;

    /** @param id empty if the collection has no stored pages */
    PageBuffer(CollectionType type, PageSource source, Bytes id, long nextNumber, long overflows) {
        source.countOpened();
        this.overflows = overflows;
        this.evictable = source.bounds().bufferedPages() == Integer.MAX_VALUE ? null : new LinkedHashSet<>();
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
        return source.bounds().hasOverflows() && page.bytes() > Overflow.MAX_PAGE_BYTES;
    }

    boolean keepsAll() {
        return evictable == null;
    }

    @Nullable Page tryRead(long number) {
        return tryRead(number, true);
    }

    /** @param readsChunks false to treat a page that is stored in chunks as unavailable */
    @Nullable Page tryRead(long number, boolean readsChunks) {
        Slot slot = slots().get(number);
        slot = slot == null ? load(number, readsChunks) : slot;
        if (slot == null) {
            return null;
        }
        if (evictable != null && !slot.isChanged) {
            evictable.addLast(number);
            if (evictable.size() > source.bounds().bufferedPages()) {
                forget(evictable.getFirst());
            }
        }
        return slot.page;
    }

    /** Like {@link #tryRead}, for a walk over many pages. Where memory is bounded, they displace no others. */
    @Nullable Page tryReadOnce(long number) {
        if (keepsAll() || slots().containsKey(number)) {
            return tryRead(number);
        }
        Bytes content = source.readOnce(type, PageKeys.page(id, number));
        if (content == null) {
            return null;
        }
        return Overflow.of(content) == null ? Page.of(content) : tryRead(number);
    }

    /** Like {@link #read}, but does not keep an unchanged page. The caller counts its memory. */
    Page take(long number) {
        Page page = require(tryReadOnce(number));
        Slot slot = slots().get(number);
        if (slot != null && !slot.isChanged) {
            forget(number);
        }
        return page;
    }

    private Map<Long, Slot> slots() {
        if (slots == null) {
            slots = new LinkedHashMap<>();
        }
        return slots;
    }

    private @Nullable Slot load(long number, boolean readsChunks) {
        Bytes key = PageKeys.page(id, number);
        Bytes content = source.read(type, key);
        if (content == null) {
            return null;
        }
        Overflow overflow = Overflow.of(content);
        Page page = overflow == null ? Page.of(content) : readsChunks ? join(number, overflow) : null;
        return page == null ? null : keep(number, new Slot(page, key));
    }

    private Slot keep(long number, Slot slot) {
        hold(slot.page.heapBytes());
        slots().put(number, slot);
        return slot;
    }

    private void forget(long number) {
        Slot slot = slots().remove(number);
        if (evictable != null) {
            evictable.remove(number);
        }
        if (slot != null) {
            hold(-slot.page.heapBytes());
        }
    }

    private @Nullable Bytes record(long number) {
        return source.read(type, PageKeys.page(id, number));
    }

    private @Nullable Page join(long number, Overflow overflow) {
        if (evictable == null) {
            // Otherwise only the chunks that are in memory would count, however large the array.
            admitCopy(overflow.bytes());
        } else if (evictable.contains(lastOverflowRead)) {
            forget(lastOverflowRead);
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
        return isComplete ? Page.of(Bytes.wrap(content)) : null;
    }

    /** See {@link PageSource#hold}. */
    void hold(long bytes) {
        if (!source.hold(bytes)) {
            throw unavailable();
        }
    }

    Page read(long number) {
        return require(tryRead(number));
    }

    private <T> T require(@Nullable T supplied) {
        if (supplied == null) {
            throw unavailable();
        }
        return supplied;
    }

    /** The size of a saved page, by a measure for its content. It reads none of its chunks. */
    long contentBytes(long number, ToLongFunction<Bytes> measure) {
        Bytes content = require(record(number));
        Overflow overflow = Overflow.of(content);
        return overflow == null ? measure.applyAsLong(content) : overflow.bytes();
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
        Slot slot = slots().get(number);
        slot = slot == null ? keep(number, new Slot(page, null)) : slot;
        hold(-slot.page.heapBytes());
        hold(page.heapBytes());
        slot.page = page;
        slot.isChanged = true;
        if (evictable != null) {
            evictable.remove(number);
        }
    }

    void free(long number) {
        forget(number);
        if (number < firstUnsaved) {
            freed = freed == null ? new PageNumbers() : freed;
            hold(freed.add(number));
        }
    }

    /**
     * Whether subtrees may become garbage. They must have no {@link Overflow}, neither now nor when they are saved,
     * because the collection's key counts those.
     */
    boolean acceptsGarbage() {
        return source.acceptsGarbage()
                && !id.isEmpty()
                && overflows == 0
                && slots().values().stream().noneMatch(slot -> slot.isChanged && isOversized(slot.page));
    }

    /** Makes garbage of a page that is not a leaf, and of those below it. Changed ones among them are still saved. */
    void addGarbage(long number) {
        garbage = garbage == null ? new ArrayList<>() : garbage;
        garbage.add(number);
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
            if (freed != null) {
                freed.forEach(number -> sink.free(id, number));
            }
        }
        if (slots != null) {
            slots.forEach((number, slot) -> {
                hold(-slot.page.heapBytes());
                if (slot.isChanged && !id.isEmpty()) {
                    Bytes key = slot.key == null ? PageKeys.page(id, number) : slot.key;
                    sink.write(id, key, isOversized(slot.page) ? writeChunks(slot.page, sink) : slot.page.content);
                }
            });
        }
        // A staged write is applied in this order, and the deletion of the pages may begin as soon as the record is.
        if (garbage != null && !id.isEmpty()) {
            sink.write(id, PageKeys.garbage(id, garbage.getFirst()), Garbage.encode(garbage));
        }
        if (evictable != null) {
            evictable.clear();
        }
        garbage = null;
        slots = null;
        freed = null;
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
        slots().forEach((number, slot) -> {
            if (slot.isChanged) {
                check.accept(number);
            }
        });
        if (freed != null) {
            freed.forEach(check);
        }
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
            sink.write(id, PageKeys.page(id, nextNumber++), page.content.slice(from, to));
        }
        return overflow.encode();
    }
}
