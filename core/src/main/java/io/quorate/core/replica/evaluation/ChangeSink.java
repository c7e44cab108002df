package io.quorate.core.replica.evaluation;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Record;
import io.quorate.core.log.Publication;
import io.quorate.core.redis.ChangeSet;
import io.quorate.core.redis.PartitionView;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.UsedKey;
import java.util.Optional;

/** Takes the changes of an atomic command to the log: through the open entry, or in the parts of a long request. */
public interface ChangeSink {

    /** @param before the stored record; empty if the write does not depend on it */
    void addKey(Command write, Optional<Record> before, boolean changesCollection);

    /** @param content empty to remove the page, or all pages if the key is an ID */
    void addPage(Bytes key, Bytes content);

    void addMessage(Publication message);

    boolean hasPublished();

    /** Whether the changes are applied in several steps, so that a key must not precede its pages. */
    boolean takesPagesFirst();

    default void addAll(ChangeSet changes, PartitionView view, RedisBatch request) {
        if (takesPagesFirst()) {
            addPages(changes);
        }
        for (int index = 0; index < changes.usedKeys.size(); index++) {
            UsedKey used = changes.usedKeys.get(index);
            if (used.isChanged()) {
                Command write = used.write();
                Optional<Record> before = Evaluation.isBlind(write) ? Optional.empty() : view.stored(write.key());
                addKey(write, before, used.changesCollection());
            }
        }
        if (!takesPagesFirst()) {
            addPages(changes);
        }
        for (Publication each : changes.publications) {
            var after = request.after().filter(last -> !hasPublished() && last.partition() != request.partition());
            addMessage(new Publication(each.channel(), each.message(), each.isShard(), after));
        }
    }

    private void addPages(ChangeSet changes) {
        if (changes.pages().changes() > 0 || !changes.droppedIds.isEmpty()) {
            changes.pages().forEachChange(this::addPage);
            changes.droppedIds.forEach(id -> addPage(id, Bytes.EMPTY));
        }
    }
}
