package io.quorate.core.collection;

import io.quorate.api.Bytes;
import io.quorate.core.log.PageKeys;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The pages of one collection that a command has read or changed, by number. A number is never used twice. */
final class PageBuffer {

    private final CollectionType type;
    private final PageSource source;
    private final Map<Long, Page> pages = new LinkedHashMap<>(4);

    /** The numbers of the pages that were written or freed. */
    private final Set<Long> changed = new LinkedHashSet<>(4);

    private Bytes id;
    private long firstUnsaved;
    private long nextNumber;

    /** @param id empty if the collection has no stored pages */
    PageBuffer(CollectionType type, PageSource source, Bytes id, long nextNumber) {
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

    @Nullable Page tryRead(long number) {
        Page page = pages.get(number);
        if (page == null) {
            Bytes content = source.read(type, PageKeys.page(id, number));
            if (content != null) {
                page = new Page(content);
                pages.put(number, page);
            }
        }
        return page;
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
        pages.put(number, page);
        changed.add(number);
    }

    void free(long number) {
        pages.remove(number);
        if (number < firstUnsaved) {
            changed.add(number);
        } else {
            changed.remove(number);
        }
    }

    /** Makes the pages in the buffer, which must be all of them, those of a new collection. */
    void detach() {
        id = Bytes.EMPTY;
        changed.clear();
        changed.addAll(pages.keySet());
    }

    /** @param newId the ID from now on; empty if no page is left, in which case the caller drops those of the former ID */
    void save(Bytes newId, PageSink sink) {
        id = newId;
        if (id.isEmpty()) {
            nextNumber = 0;
        } else {
            for (long number : changed) {
                Page page = pages.get(number);
                sink.write(id, PageKeys.page(id, number), page == null ? Bytes.EMPTY : page.content());
            }
        }
        changed.clear();
        firstUnsaved = nextNumber;
    }
}
