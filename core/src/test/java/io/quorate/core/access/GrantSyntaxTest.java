package io.quorate.core.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.WriteRequest;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.key.Numbering;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.redis.NoCommands;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how grants are written, stored and shown, and what they reach. In the tables, % begins a stored prefix. */
class GrantSyntaxTest {
    private static final Numbering PROFILE = new Numbering(16);
    private static final Bytes FUNCTIONS = InternalRecord.FUNCTIONS.in(Database.SHARDED);
    private static final List<String> NAMES = List.of("", "app:1", "{", "{tag}a", ".a", stored("%1"), stored("%1x"));

    private static String stored(String text) {
        return text.replace("%", Database.COMMON_PREFIX.toString());
    }

    private static Grant written(String text) {
        return GrantSyntax.parse(stored(text), PROFILE).orElseThrow();
    }

    private static List<String> shown(Grant grant) {
        return GrantSyntax.texts(List.of(grant), PROFILE);
    }

    private static List<Bytes> keysOf(Database database) {
        return NAMES.stream().map(Bytes::utf8).map(database::stored).toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        read:                     ; read:                     ; read:
        read:app:                 ; read:app:                 ; read:app:
        read-db:16:app:           ; read:app:                 ; read:app:
        write-db:0                ; write:%16}                ; write-db:0
        write-db:0:               ; write:%16}                ; write-db:0
        write-db:255:a:b          ; write:%255}a:b            ; write-db:255:a:b
        write-db:1:%2}a           ; write:%1}%2}a             ; write-db:1:%2}a
        write-functions           ; write:.quorate-functions  ; write-functions
        read:.quorate-functions   ; read:.quorate-functions   ; read-functions
        redis:~db=0 db=0,1,16 +get ; redis:~db=0 db=16,1,0 +get ; redis:~db=0 db=0,1,16 +get
        monitor                   ; monitor                   ; monitor
        """)
    void aGrantIsStoredAsBeforeAndShownWithTheNumbersOfClients(String text, String bytes, String shown) {
        assertThat(written(text).text()).isEqualTo(stored(bytes));
        assertThat(shown(written(text))).containsExactly(stored(shown));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "read",
                "read-db",
                "read-db:",
                "read-db:256",
                "read-db:-1",
                "read-db:1a",
                "read-functions:a",
                "redis:db=256 +get",
                "read:\0quorate-key\0"
            })
    void anInvalidGrantIsRejected(String text) {
        assertThat(GrantSyntax.parse(text, PROFILE)).isEmpty();
        assertThat(GrantSyntax.misspelling(text, PROFILE)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"write:%16}, write-db:0", "read:%1}a, read-db:1:a", "read-db:16:%16}a, read-db:0:a"})
    void theStoredSpellingIsRejectedWithTheRightOne(String text, String right) {
        assertThat(GrantSyntax.parse(stored(text), PROFILE)).isEmpty();
        assertThat(GrantSyntax.misspelling(stored(text), PROFILE))
                .get()
                .asString()
                .endsWith("'" + right + "'.");
    }

    @ParameterizedTest
    @CsvSource({
        "write-db:16, 16",
        "write:{, 16",
        "write:%, 16",
        "write:%1, 16",
        "write-db:0, 0",
        "write-db:1, 1",
        "write-db:1:{, 1"
    })
    void noGrantOfOneDatabaseReachesAnother(String text, int number) {
        Permissions permissions = new Permissions(List.of(written(text)));

        assertThat(IntStream.range(0, Database.COUNT)
                        .filter(each -> keysOf(PROFILE.database(each)).stream().anyMatch(permissions::canRead)))
                .containsExactly(number);
        assertThat(permissions.canRead(KeyPrefix.ALL)).isFalse();
        assertThat(permissions.canRead(FUNCTIONS)).isFalse();
        assertThat(permissions.canSubscribe(Bytes.utf8("__keyspace@0__:user:42")))
                .isFalse();
        assertThat(permissions.canSubscribeToAll(Bytes.EMPTY)).isFalse();
        assertThat(permissions.canPublish(Bytes.utf8("chat"))).isFalse();

        assertThat(shown(written(text))).containsExactly(stored(text));
    }

    /** Release 0.6.0 compares the stored bytes of a grant with those of a key. */
    @ParameterizedTest
    @ValueSource(strings = {"read-db:16", "read:{", "read:%1", "read-db:0", "read:app:"})
    void aGrantAllowsNoMoreInThePreviousRelease(String text) {
        Bytes prefix = Bytes.utf8(written(text).prefix());
        Permissions permissions = new Permissions(List.of(written(text)));

        assertThat(Database.ALL.stream().flatMap(database -> keysOf(database).stream()))
                .anyMatch(permissions::canRead)
                .allMatch(key -> permissions.canRead(key) || !key.startsWith(prefix));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{", "%", "%1", "%16", "%16}", "%1}app:", "%0}", ".", "app:"})
    void aStoredGrantKeepsItsReachAndIsShownAsTheGrantsThatItAmountsTo(String prefix) {
        Grant old = Grant.parse("read:" + stored(prefix)).orElseThrow();
        Permissions kept = new Permissions(List.of(old));
        Permissions rewritten = new Permissions(
                shown(old).stream().map(GrantSyntaxTest::written).toList());

        Stream.concat(Database.ALL.stream().flatMap(database -> keysOf(database).stream()), Stream.of(FUNCTIONS))
                .forEach(key -> assertThat(kept.canRead(key))
                        .as("%s", key)
                        .isEqualTo(key.startsWith(Bytes.utf8(stored(prefix))))
                        .isEqualTo(rewritten.canRead(key)));
    }

    @ParameterizedTest
    @CsvSource({
        "read-db:0:app:, app:1, true",
        "read-db:0:app:, other, false",
        "read-db:1, app:1, false",
        "read:, app:1, false",
        "read-db:0, %1}a, false",
        "read-db:0, .quorate-functions, false"
    })
    void aDenialNamesDatabase0OnlyToThoseWhoMayReadTheKeyThere(String grant, String key, boolean hasHint) {
        Denial denial = Caller.delegated("ann", "")
                .denial()
                .withHint(Bytes.utf8(stored(key)), new Permissions(List.of(written(grant))), PROFILE);

        assertThat(denial.detail().contains("in database 0")).isEqualTo(hasHint);
    }

    @Test
    void aGrantForTheFunctionsCoversNoKeyAndNoChannel() {
        Permissions permissions = new Permissions(List.of(written("write-functions")));

        assertThat(permissions.allowsAnything()).isTrue();
        assertThat(permissions.canWrite(FUNCTIONS)).isTrue();
        assertThat(permissions.canRead(Database.SHARDED.stored(FUNCTIONS))).isFalse();
        assertThat(permissions.canRead(Bytes.utf8(FUNCTIONS + "-list"))).isFalse();
        assertThat(permissions.canRead(KeyPrefix.of(Database.SHARDED, FUNCTIONS)))
                .isFalse();
        assertThat(permissions.canSubscribe(FUNCTIONS)).isFalse();
        assertThat(new Permissions(List.of(written("read-functions"))).canWrite(FUNCTIONS))
                .isFalse();
    }

    @Test
    void aRequestIsAuthorizedAndAuditedInTheDatabaseOfEachKey() {
        var write = new ClientRequest.Write(new WriteRequest(
                Stream.of("%16}a", "%16}b", "c")
                        .<Command>map(key -> new Command.Delete(Bytes.utf8(stored(key))))
                        .toList(),
                Optional.empty()));

        assertThat(write.describe(NoCommands.ENGINE, PROFILE))
                .isEqualTo("write 'a', 'b' in database 0; 'c' in database 16");
        assertThat(write.isAllowedBy(new Permissions(List.of(written("write-db:16")))))
                .isFalse();
        assertThat(write.isAllowedBy(new Permissions(List.of(written("write-db:16"), written("write-db:0")))))
                .isTrue();
    }

    @Test
    void aPrefixOfTheShardedDatabaseAlsoCoversChannels() {
        Permissions permissions = new Permissions(List.of(written("write:chat."), written("read:{")));

        assertThat(permissions.canPublish(Bytes.utf8("chat.lobby"))).isTrue();
        assertThat(permissions.canSubscribe(Bytes.utf8("{tag}news"))).isTrue();
        assertThat(permissions.canPublish(Bytes.utf8("{tag}news"))).isFalse();
        assertThat(shown(written("write:."))).containsExactly("write:.", "write-functions");
    }
}
