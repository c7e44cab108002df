package io.quorate.core.redis;

import io.quorate.api.Bytes;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.collection.PageNumbers;
import io.quorate.core.collection.PageSink;
import io.quorate.core.collection.PageSource;
import io.quorate.core.log.PageKeys;
import io.quorate.core.redis.Budget.Usage;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The pages of collections as an {@link AtomicCommand} sees them: those of the partition, overlaid with the atomic
 * command's changes.
 */
public final class PageOverlay implements PageSource, PageSink {

    /** What a changed page counts in addition to its key and content. */
    private static final int PAGE_CHANGE_BYTES = 16;

    /** The heap memory of a page in one of the maps, with its key and without its content. */
    private static final int PAGE_HEAP_BYTES = 176;

    private record Written(Bytes id, Bytes content) {}

    private PartitionView partition;
    private Budget budget;
    private final Map<Bytes, Written> written = new LinkedHashMap<>();

    /** By the ID of their collection. */
    private final Map<Bytes, PageNumbers> freed = new LinkedHashMap<>();

    /** Pages as the partition stores them, or empty if it has not supplied them. The least recently used is first. */
    private final SequencedMap<Bytes, Bytes> cached = new LinkedHashMap<>(16, 0.75f, true);

    /** The collections that were opened. The first keeps its own pages, unless memory is bounded. */
    private int opened;

    private long cachedBytes;
    private long readPages;
    private long freedPages;
    private boolean hasMissed;
    private boolean isUsed;

    PageOverlay(PartitionView partition, Budget budget) {
        this.partition = partition;
        this.budget = budget;
    }

    /** Returns an empty overlay: this one, unless its maps may have grown. */
    PageOverlay reset(PartitionView newPartition, Budget newBudget) {
        partition = newPartition;
        budget = newBudget;
        opened = 0;
        return isUsed ? new PageOverlay(partition, budget) : this;
    }

    @Override
    public @Nullable Bytes read(CollectionType type, Bytes pageKey) {
        return read(type, pageKey, bounds().uncachedBytes());
    }

    @Override
    public @Nullable Bytes readOnce(CollectionType type, Bytes pageKey) {
        return read(type, pageKey, 0);
    }

    private @Nullable Bytes read(CollectionType type, Bytes pageKey, long uncachedBytes) {
        isUsed = true;
        Written changed = written.get(pageKey);
        Bytes content = changed == null ? cached.get(pageKey) : changed.content();
        if (content == null && budget.charge(0) && budget.admit(Usage.PAGES, ++readPages)) {
            content = partition.collectionPage(pageKey).orElse(Bytes.EMPTY);
            hasMissed |= content.isEmpty();
            if (content.length() < uncachedBytes
                    && (opened > 1 || content.isEmpty() || !bounds().equals(Bounds.NONE))) {
                cache(pageKey, content);
            }
            budget.countRead(content.length(), type);
        }
        budget.countTouched(content == null ? 0 : content.length());
        return content == null || content.isEmpty() || budget.isExceeded() ? null : content;
    }

    private void cache(Bytes pageKey, Bytes content) {
        long before = cachedBytes;
        cached.put(pageKey, content);
        cachedBytes += PAGE_HEAP_BYTES + content.length();
        while (cachedBytes > bounds().cachedBytes()) {
            cachedBytes -= PAGE_HEAP_BYTES + cached.pollFirstEntry().getValue().length();
        }
        budget.retain(cachedBytes - before);
    }

    @Override
    public void countOpened() {
        opened++;
    }

    @Override
    public Bounds bounds() {
        return budget.pageBounds();
    }

    @Override
    public boolean acceptsGarbage() {
        return true;
    }

    @Override
    public boolean hold(long bytes) {
        return budget.hold(bytes);
    }

    @Override
    public boolean admit(CollectionType type, long items) {
        return budget.admitElements(type, items);
    }

    @Override
    public void countNew(int bytes) {
        budget.countNewPage(bytes);
    }

    @Override
    public void countCopied(int bytes) {
        budget.countCopied(bytes);
    }

    @Override
    public boolean isOverLimit() {
        return budget.isExceeded();
    }

    @Override
    public void write(Bytes id, Bytes pageKey, Bytes content) {
        forget(pageKey, written.put(pageKey, new Written(id, content)));
        budget.countTouched(content.length());
        budget.countPageChange(PAGE_CHANGE_BYTES + pageKey.length() + (long) content.length());
        budget.retain(PAGE_HEAP_BYTES + (long) content.length());
        budget.admit(Usage.CHANGED_PAGES, written.size() + freedPages);
    }

    @Override
    public void free(Bytes id, long number) {
        Bytes pageKey = PageKeys.page(id, number);
        forget(pageKey, written.remove(pageKey));
        budget.countPageChange(PAGE_CHANGE_BYTES + (long) pageKey.length());
        budget.retain(freed.computeIfAbsent(id, _ -> new PageNumbers()).add(number));
        freedPages++;
        budget.admit(Usage.CHANGED_PAGES, written.size() + freedPages);
    }

    private void forget(Bytes pageKey, @Nullable Written replaced) {
        isUsed = true;
        if (replaced != null) {
            long bytes = replaced.content().length();
            budget.countPageChange(-PAGE_CHANGE_BYTES - pageKey.length() - bytes);
            budget.retain(-PAGE_HEAP_BYTES - bytes);
        }
    }

    /** Discards the changes to all collections but these. */
    void retain(Set<Bytes> ids) {
        written.values().removeIf(page -> !ids.contains(page.id()));
        freed.keySet().retainAll(ids);
    }

    /** Visits the key and content of each changed page. The content is empty if the page was freed. */
    public void forEachChange(BiConsumer<Bytes, Bytes> action) {
        written.forEach((key, page) -> action.accept(key, page.content()));
        freed.forEach(
                (id, numbers) -> numbers.forEach(number -> action.accept(PageKeys.page(id, number), Bytes.EMPTY)));
    }

    public int changes() {
        return written.size()
                + (freed.isEmpty()
                        ? 0
                        : freed.values().stream().mapToInt(PageNumbers::size).sum());
    }

    /** Whether the partition did not supply a page, so that the atomic command's result is invalid. */
    public boolean hasMissed() {
        return hasMissed;
    }
}
