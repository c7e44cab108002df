package io.quorate.redis.key;

import static io.quorate.core.key.StoredText.inDatabase;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.core.access.AccessRules;
import io.quorate.core.access.Authorizer;
import io.quorate.core.access.Caller;
import io.quorate.core.access.Grant;
import io.quorate.core.access.Security;
import io.quorate.core.key.Database;
import io.quorate.redis.CommandFixture;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** RENAME, RENAMENX and COPY. */
class CopyCommandsTest {

    private static final Value JSON = Value.json("[1]");

    private final CommandFixture redis = new CommandFixture();

    @BeforeEach
    void store() {
        redis.stored.put(
                new Database(1).stored(Bytes.utf8("a")),
                Record.of(JSON, new Revision(1, 1), 0, CommandFixture.NOW_MILLIS + 700));
        redis.call("SET b old");
        redis.events();
    }

    @Test
    void renameMovesTheValueWithItsTtlAndIsNotAnnouncedAsADeletion() {
        assertThat(redis.call("RENAME a b")).isEqualTo("OK");
        assertThat(redis.keyspace.stored(Bytes.utf8("b"))).contains(JSON);
        assertThat(redis.call("PTTL b")).isEqualTo("700");
        assertThat(redis.call("EXISTS a")).isEqualTo("0");
        assertThat(redis.events()).containsExactly("new b", "rename_from a", "rename_to b");
    }

    @Test
    void copyKeepsTheSourceAndReplacesTheTtlOfTheDestination() {
        assertThat(redis.call("COPY b a DB 1 REPLACE")).isEqualTo("1");
        assertThat(redis.call("MGET a b")).isEqualTo("old old");
        assertThat(redis.call("PTTL a")).isEqualTo("-1");
        assertThat(redis.events()).containsExactly("new a", "copy_to a");
    }

    @Test
    void renamenxRenamesToAFreeName() {
        assertThat(redis.call("RENAMENX b c")).isEqualTo("1");
        assertThat(redis.call("MGET b c")).isEqualTo("nil old");
    }

    @Test
    void aSourceNeedsWritePermissionOnlyIfItIsChanged() {
        Authorizer access = new Authorizer();
        access.update(AccessRules.NONE
                .withRole(
                        "copier",
                        List.of(
                                new Grant(Grant.Kind.READ, inDatabase(1, "a")),
                                new Grant(Grant.Kind.WRITE, inDatabase(1, "c"))))
                .withUser("copier", new AccessRules.User("", List.of("copier")))
                .with(Security.REQUIRED));
        redis.permissions = access.permissionsOf(Caller.delegated("copier", ""), 0);
        assertThat(redis.call("COPY a c")).isEqualTo("1");
        assertThat(redis.call("BITOP OR c a")).isEqualTo("3");
        assertThat(redis.call("RPUSH c2 b")).isEqualTo("1");
        assertThat(List.of(
                        "MOVE c 2",
                        "COPY a c DB 2",
                        "SORT_RO c2 BY nosort GET *",
                        "SORT c2 ALPHA STORE b",
                        "RENAME a c",
                        "COPY c a",
                        "COPY b c",
                        "BITOP OR a c",
                        "BITOP OR c a b",
                        "MEMORY USAGE b"))
                .allSatisfy(command -> assertThat(redis.call(command)).startsWith("NOPERM"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        RENAME a a        | OK
        RENAME none b     | ERR no such key
        RENAMENX none b   | ERR no such key
        RENAMENX a b      | 0
        RENAMENX a a      | 0
        COPY a b          | 0
        COPY none c       | 0
        COPY a a          | ERR source and destination objects are the same
        COPY a c DB       | ERR syntax error
        COPY a c DB 256   | ERR DB index is out of range
        """)
    void theseChangeNothing(String command, String reply) {
        assertThat(redis.call(command)).isEqualTo(reply);
        assertThat(redis.call("MGET a b c")).isEqualTo("[1] old nil");
        assertThat(redis.events()).isEmpty();
    }
}
