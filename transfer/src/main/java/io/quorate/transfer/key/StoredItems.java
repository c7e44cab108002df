package io.quorate.transfer.key;

import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.key.Numbering;
import io.quorate.redis.search.IndexCatalog;
import java.io.IOException;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * Items under their stored keys. Backups and directories have them, and so have the inputs that name no database, such as the
 * exports of release 0.6.0.
 */
public final class StoredItems {
    private StoredItems() {}

    /** Returns empty for a marker. Any other value in its place is the empty key. */
    public static Optional<Item> read(WholeKey stored, ToIntFunction<Database> numbers) {
        Database database = Database.of(stored.key());
        Value value = stored.record().value();
        if (InternalRecord.isMarker(stored.key(), value)) {
            return Optional.empty();
        } else if (InternalRecord.FUNCTIONS.is(stored.key())) {
            return Optional.of(Item.Libraries.of(value.bytes()));
        }
        return Optional.of(
                InternalRecord.INDEXES.is(stored.key()) && value.contentType().equals(IndexCatalog.CONTENT_TYPE)
                        ? Item.Indexes.of(numbers.applyAsInt(database), value.bytes())
                        : new Item.Key(numbers.applyAsInt(database), stored.named(database.name(stored.key()))));
    }

    /** The inverse of {@link #read}. */
    public static WholeKey write(Item item, Numbering numbering) throws IOException {
        return switch (item) {
            case Item.Key(int number, WholeKey whole) ->
                whole.named(numbering.database(number).stored(whole.key()));
            case Item.Indexes indexes ->
                WholeKey.of(
                        InternalRecord.INDEXES.in(numbering.database(indexes.database())),
                        indexes.catalog().encode(),
                        Record.NEVER);
            case Item.Libraries libraries ->
                WholeKey.of(InternalRecord.FUNCTIONS.in(Database.SHARDED), libraries.dump(), Record.NEVER);
            case Item.Rejected rejected -> throw new IOException(rejected.reason());
        };
    }
}
