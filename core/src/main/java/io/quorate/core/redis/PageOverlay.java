package io.quorate.core.redis;

import io.quorate.api.Bytes;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.collection.PageSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The pages of collections as an {@link AtomicCommand} sees them: those of the partition, overlaid with the atomic
 * command's changes.
 */
public final class PageOverlay implements PageSource {

    /** What a changed page counts in addition to its key and content. */
    private static final int PAGE_CHANGE_BYTES = 16;

    /** What a returned element counts toward the work of a script or transaction. */
    private static final int ELEMENT_BYTES = 32;

    /** The number of smaller copies is bounded by the arguments and the elements that an atomic command can have. */
    private static final int LARGE_COPY_BYTES = 4 << 10;

    /** What a change or lookup costs in addition to the bytes that it copies. */
    private static final int COPY_BYTES = 128;

    private final PartitionView partition;
    private final Budget budget;
    private final Map<Bytes, Bytes> read = new LinkedHashMap<>();

    /** The changed pages by the ID of their collection and their key. A freed page has no content. */
    private final Map<Bytes, Map<Bytes, Bytes>> changed = new LinkedHashMap<>();

    private long elements;
    private long touchedBytes;
    private long changedBytes;
    private long newBytes;
    private long copiedBytes;
    private long largeCopiedBytes;
    private boolean hasMissed;

    PageOverlay(PartitionView partition, Budget budget) {
        this.partition = partition;
        this.budget = budget;
    }

    @Override
    public @Nullable Bytes read(CollectionType type, Bytes pageKey) {
        Bytes content = read.get(pageKey);
        if (content == null && !budget.isExceeded()) {
            Optional<Bytes> stored = partition.collectionPage(pageKey);
            hasMissed |= stored.isEmpty();
            if (stored.isPresent()) {
                content = stored.get();
                read.put(pageKey, content);
                budget.countRead(content.length(), type);
            }
        }
        touchedBytes += content == null ? 0 : content.length();
        return budget.isExceeded() ? null : content;
    }

    @Override
    public boolean admit(CollectionType type, long items) {
        elements += items;
        touchedBytes += items * ELEMENT_BYTES;
        if (elements > Budget.MAX_ELEMENTS) {
            budget.exceed("a command, transaction or script can read at most " + Budget.MAX_ELEMENTS + " elements: use "
                    + type.pagingCommand());
        }
        return !budget.isExceeded();
    }

    /** Stops a large command before it has built pages that it could not write. Later commands may free some. */
    @Override
    public void countNew(int bytes) {
        newBytes += bytes;
        if (newBytes > 2 * Budget.MAX_CHANGED_BYTES) {
            budget.exceedChanges(true);
        }
    }

    @Override
    public void countCopied(int bytes) {
        copiedBytes += COPY_BYTES + bytes;
        largeCopiedBytes += bytes > LARGE_COPY_BYTES ? bytes : 0;
        if (largeCopiedBytes > Budget.MAX_COPIED_BYTES) {
            budget.exceed("a command, transaction or script can copy at most " + Budget.MAX_COPIED_BYTES
                    + " bytes of large elements: use fewer of them at a time");
        }
    }

    public long copiedBytes() {
        return copiedBytes;
    }

    @Override
    public boolean isOverLimit() {
        return budget.isExceeded();
    }

    void write(Bytes id, Bytes pageKey, Bytes content) {
        Bytes before = changed.computeIfAbsent(id, _ -> new LinkedHashMap<>()).put(pageKey, content);
        read.put(pageKey, content);
        touchedBytes += content.length();
        changedBytes += content.length() + (before == null ? PAGE_CHANGE_BYTES + pageKey.length() : -before.length());
    }

    /** Discards the changes to all collections but these. */
    void retain(Set<Bytes> ids) {
        changed.keySet().retainAll(ids);
    }

    /** Visits the key and content of each changed page. The content is empty if the page was freed. */
    public void forEachChange(BiConsumer<Bytes, Bytes> action) {
        changed.values().forEach(pages -> pages.forEach(action));
    }

    public int changes() {
        int count = 0;
        for (Map<Bytes, Bytes> pages : changed.values()) {
            count += pages.size();
        }
        return count;
    }

    /** Whether the partition did not supply a page, so that the atomic command's result is invalid. */
    public boolean hasMissed() {
        return hasMissed;
    }

    long touchedBytes() {
        return touchedBytes;
    }

    long changedBytes() {
        return changedBytes;
    }
}
