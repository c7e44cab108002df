package io.quorate.transfer.importer;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.key.Database;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.redis.transfer.Elements;
import io.quorate.storage.backup.Replay;
import io.quorate.transfer.index.StoredIndexes;
import io.quorate.transfer.key.ElementSpool;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.KeySource;
import io.quorate.transfer.key.KeyTarget;
import io.quorate.transfer.key.StoredItems;
import io.quorate.transfer.key.Warnings;
import io.quorate.transfer.key.WholeKey;
import java.io.IOException;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * The keys of a backup, followed by their definitions.
 *
 * @param numbers returns the database that receives one of the backup
 * @param onlyKey the stored key to which the source is limited; it then has no definitions
 */
public record BackupSource(Replay replay, Optional<Bytes> onlyKey, ToIntFunction<Database> numbers, Warnings warnings)
        implements KeySource {
    @Override
    public void copyTo(KeyTarget target) throws IOException, CommandFailedException {
        for (Iterator<KeyedRecord> records = replay.records(); records.hasNext(); ) {
            KeyedRecord each = records.next();
            if (onlyKey.map(each.key()::equals).orElse(true)) {
                target.write(StoredItems.read(read(replay, each), numbers).orElseThrow());
            }
        }
        if (onlyKey.isPresent()) {
            return;
        }
        for (Item indexes : StoredIndexes.of(replay.indexes(), replay.scope().name(), numbers, warnings::lose)) {
            target.write(indexes);
        }
        Item libraries = replay.libraries().map(Item.Libraries::of).orElse(null);
        if (libraries instanceof Item.Rejected damaged) {
            warnings.lose("Warning: the function libraries are not imported: " + damaged.reason() + ".");
        } else if (libraries != null) {
            target.write(libraries);
        }
    }

    /** Returns one of the replay's records with its elements. */
    public static WholeKey read(Replay replay, KeyedRecord each) {
        if (CollectionType.of(each.record().value()).isEmpty()) {
            return WholeKey.of(each);
        }
        ElementSpool elements = new ElementSpool();
        long cursor = 0;
        do {
            Elements.Slice slice = Elements.read(replay.open(each), cursor, Elements.MAX_LIMIT);
            slice.elements().forEach(elements::add);
            cursor = slice.next();
        } while (cursor != 0);
        return WholeKey.of(each).with(elements);
    }
}
