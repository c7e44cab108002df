package io.quorate.transfer.key;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.core.redis.Databases;
import io.quorate.core.redis.ReservedKeys;
import io.quorate.redis.search.IndexCatalog;
import io.quorate.transfer.redis.Resp;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Definitions travel as items, and are stored as reserved keys. */
class ItemTest {
    @Test
    void definitionsSurviveTheirStoredForm() throws IOException {
        IndexCatalog catalog = IndexCatalog.empty();
        catalog.add(Resp.arguments("FT.CREATE", "i", "SCHEMA", "t", "TAG"));

        for (Item item : List.of(
                new Item.Indexes(3, catalog, List.of()),
                new Item.Libraries(List.of(Bytes.utf8("a"), Bytes.utf8("b"))))) {
            assertThat(ReservedKeys.matches(item.stored().key())).isTrue();
            assertThat(Item.ofStored(item.stored())).isEqualTo(item);
        }
    }

    @Test
    void damagedDefinitionsAreNamedAndDoNotBecomeKeys() {
        Value damaged = Value.raw(Bytes.utf8("damaged"), IndexCatalog.CONTENT_TYPE);

        assertThat(Item.ofStored(WholeKey.of(Databases.stored(3, ReservedKeys.INDEXES), damaged, Record.NEVER)))
                .isInstanceOfSatisfying(
                        Item.Indexes.class,
                        indexes -> assertThat(indexes.warnings())
                                .singleElement()
                                .asString()
                                .contains("{redis:3}", "damaged"));
        assertThat(Item.ofStored(WholeKey.of(ReservedKeys.FUNCTIONS, damaged, Record.NEVER)))
                .isEqualTo(Item.malformed("the value is not a payload of FUNCTION DUMP"));
    }
}
