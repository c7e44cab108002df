package io.quorate.core.key;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StoredKeysTest {
    private static final Database FIRST = new Database(1);
    private static final Numbering PROFILE = new Numbering(16);
    private static final String UPLOAD = ".quorate-upload." + "0a".repeat(16);

    /** With the names that are stored like something else. */
    private static final List<String> NAMES = List.of(
            "user:42",
            "",
            "\0",
            "{",
            "{redis:1",
            "{redis:0}a",
            "{redis:01}a",
            "{redis:256}a",
            "\0quorate-key\0",
            "a\0quorate-key\0\0quorate-key\0",
            ".quorate-functions",
            ".quorate-functions\0quorate-key\0",
            ".quorate-delivery-leases",
            ".quorate-delivery-values",
            ".quorate-search-indexes",
            UPLOAD,
            "a" + UPLOAD);

    private static Bytes bytes(String text) {
        return Bytes.utf8(text);
    }

    @Test
    void theStoredBytesNeverChange() {
        assertThat(Database.SHARDED.stored(bytes("user:42"))).isEqualTo(bytes("user:42"));
        assertThat(PROFILE.database(0).stored(bytes("user:42"))).isEqualTo(bytes("{redis:16}user:42"));
        assertThat(PROFILE.database(255).stored(Bytes.EMPTY)).isEqualTo(bytes("{redis:255}\0quorate-key\0"));
        assertThat(Database.SHARDED.stored(bytes(".quorate-functions")))
                .isEqualTo(bytes(".quorate-functions\0quorate-key\0"));
        assertThat(FIRST.stored(bytes(".quorate-functions"))).isEqualTo(bytes("{redis:1}.quorate-functions"));
        assertThat(InternalRecord.FUNCTIONS.in(Database.SHARDED)).isEqualTo(bytes(".quorate-functions"));
        assertThat(InternalRecord.LEASES.in(FIRST)).isEqualTo(bytes("{redis:1}.quorate-delivery-leases"));
        assertThat(InternalRecord.ELEMENTS.in(FIRST)).isEqualTo(bytes("{redis:1}.quorate-delivery-values"));
        assertThat(InternalRecord.INDEXES.in(FIRST)).isEqualTo(bytes("{redis:1}.quorate-search-indexes"));
        assertThat(InternalRecord.MARKER.in(FIRST)).isEqualTo(bytes("{redis:1}"));
        assertThat(KeyPrefix.of(Database.SHARDED, bytes("{")).encode()).isEqualTo(bytes("{\0quorate-key\0"));
        assertThat(KeyPrefix.of(FIRST, bytes("a")).encode()).isEqualTo(bytes("{redis:1}a"));
    }

    @Test
    void everyNameHasAStoredKeyOfItsOwnThatIsNoInternalRecord() {
        Set<Bytes> stored = new HashSet<>();
        for (Database database : Database.ALL) {
            for (String name : NAMES) {
                Key key = new Key(database, bytes(name));
                assertThat(database.canHold(key.name())).isTrue();
                assertThat(Key.of(key.stored())).contains(key);
                stored.add(key.stored());
            }
        }
        assertThat(stored).hasSize(Database.COUNT * NAMES.size()).doesNotContain(Bytes.EMPTY);
    }

    @Test
    void anInternalRecordHasNoName() {
        List<Bytes> records = new ArrayList<>(List.of(
                InternalRecord.FUNCTIONS.in(Database.SHARDED),
                InternalRecord.LEASES.in(FIRST),
                InternalRecord.ELEMENTS.in(FIRST),
                InternalRecord.INDEXES.in(FIRST),
                InternalRecord.MARKER.in(FIRST),
                InternalRecord.upload(bytes("a"), 7, 1, new Partitioning(16)),
                InternalRecord.upload(FIRST.stored(Bytes.EMPTY), -1, 2, new Partitioning(16))));
        InternalRecord.ofMigration(3).forEach(name -> records.add(FIRST.stored(name)));

        assertThat(records).allSatisfy(record -> {
            assertThat(Key.of(record)).isEmpty();
            assertThat(KeyPrefix.ALL.contains(record)).isFalse();
            assertThat(PROFILE.describe(record)).doesNotContain("redis:", ".quorate-");
        });
        assertThat(PROFILE.describe(records.getFirst())).isEqualTo("the libraries of functions");
    }

    @Test
    void aPrefixSelectsTheNamesOfOneDatabase() {
        List<Database> databases = List.of(Database.SHARDED, FIRST, new Database(10));
        for (Database selected : databases) {
            for (String prefix : List.of("", "\0", "{", "{redis:", "{redis:1", ".quorate-functions", "user")) {
                KeyPrefix range = KeyPrefix.of(selected, bytes(prefix));
                assertThat(KeyPrefix.decode(range.encode())).isEqualTo(range);
                databases.forEach(database ->
                        NAMES.forEach(name -> assertThat(range.contains(database.stored(bytes(name))))
                                .as("%s contains %s in %s", range, name, database)
                                .isEqualTo(database.equals(selected) && name.startsWith(prefix))));
            }
        }
    }

    @Test
    void aPrefixThatAReleaseHasStoredKeepsItsReach() {
        KeyPrefix some = KeyPrefix.decode(bytes("{redis:1"));

        assertThat(KeyPrefix.decode(Bytes.EMPTY)).isEqualTo(KeyPrefix.ALL);
        assertThat(some.covers(KeyPrefix.of(new Database(10)))).isTrue();
        assertThat(some.covers(KeyPrefix.of(new Database(2)))).isFalse();
        assertThat(KeyPrefix.of(Database.SHARDED).covers(KeyPrefix.ALL)).isFalse();
        assertThat(KeyPrefix.of(Database.SHARDED).covers(KeyPrefix.of(FIRST))).isFalse();
    }

    @Test
    void theStoredSpellingIsRejectedWithTheNumberThatClientsUse() {
        assertThat(PROFILE.misspelling(Database.SHARDED, bytes("{redis:16}user:42"), "db=%d"))
                .contains("a name in the sharded database cannot begin with {redis:16}; use 'user:42' with db=0");
        assertThat(PROFILE.misspelling(FIRST, bytes("{redis:16}user:42"), "db=%d"))
                .isEmpty();
        assertThat(PROFILE.database(16)).isEqualTo(Database.SHARDED);
        assertThat(Database.ALL.stream().map(PROFILE::number).map(PROFILE::database))
                .isEqualTo(Database.ALL);
    }
}
