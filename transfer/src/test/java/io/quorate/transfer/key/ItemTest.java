package io.quorate.transfer.key;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.key.Numbering;
import io.quorate.redis.search.IndexCatalog;
import io.quorate.transfer.redis.Resp;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Definitions travel as items, and are stored as internal records. */
class ItemTest {
    private static Item read(WholeKey stored) {
        return StoredItems.read(stored, Numbering.DEFAULT::number).orElseThrow();
    }

    @Test
    void definitionsSurviveTheirStoredForm() throws IOException {
        IndexCatalog catalog = IndexCatalog.empty();
        catalog.add(Resp.arguments("FT.CREATE", "i", "SCHEMA", "t", "TAG"));

        for (Item item : List.of(
                new Item.Indexes(3, catalog, List.of()),
                new Item.Libraries(List.of(Bytes.utf8("a"), Bytes.utf8("b"))))) {
            WholeKey stored = StoredItems.write(item, Numbering.DEFAULT);
            assertThat(InternalRecord.of(stored.key())).isNotNull();
            assertThat(read(stored)).isEqualTo(item);
        }
    }

    @Test
    void damagedDefinitionsAreNamedAndDoNotBecomeKeys() {
        Value damaged = Value.raw(Bytes.utf8("damaged"), IndexCatalog.CONTENT_TYPE);

        assertThat(read(WholeKey.of(InternalRecord.INDEXES.in(Numbering.DEFAULT.database(3)), damaged, Record.NEVER)))
                .isInstanceOfSatisfying(
                        Item.Indexes.class,
                        indexes -> assertThat(indexes.warnings())
                                .singleElement()
                                .asString()
                                .contains("database 3", "damaged"));
        assertThat(read(WholeKey.of(InternalRecord.FUNCTIONS.in(Database.SHARDED), damaged, Record.NEVER)))
                .isEqualTo(Item.malformed("the value is not a payload of FUNCTION DUMP"));
    }
}
