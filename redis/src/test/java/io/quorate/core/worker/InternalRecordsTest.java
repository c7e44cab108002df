package io.quorate.core.worker;

import static io.quorate.core.key.StoredText.inDatabase;
import static io.quorate.core.key.StoredText.prefixOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Lifetime;
import io.quorate.api.Value;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.redis.rdb.Payload;
import io.quorate.redis.rdb.RdbFormat;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Internal records beside the keys of clients. */
class InternalRecordsTest extends RedisScenario {
    private static final Value TEXT = Value.raw(Bytes.utf8("text"), Value.OCTET_STREAM);
    private static final String UPLOAD = "k.quorate-upload." + "0".repeat(32);

    @ParameterizedTest
    @ValueSource(strings = {"", ".quorate-delivery-leases", ".quorate-delivery-values", ".quorate-search-indexes"})
    void aKeyWithTheNameOfAnInternalRecordIsOrdinary(String name) {
        call(1, "RPUSH l a", "QUORATE.POP 1 1 LPOP l", "FT.CREATE i SCHEMA t TAG");

        assertThat(call(1, "EXISTS " + name, "DBSIZE", "RPUSH " + name + " x y", "QUORATE.POP 1 2 LPOP " + name))
                .isEqualTo("0 0 2 x");
        assertThat(call(1, "KEYS *", "DBSIZE")).isEqualTo("[" + name + "] 1");
        assertThat(call(1, "QUORATE.SWEEP 1 2 0")).startsWith("[2 ");
        assertThat(call(1, "LRANGE " + name + " 0 -1", "LRANGE l 0 -1", "DEL " + name, "FT.DROPINDEX i"))
                .isEqualTo("[x y] [a] 1 OK");
    }

    @Test
    void keysNamedLikeTheFunctionsOrAnUploadAreOrdinary() {
        assertThat(call(0, "SET .quorate-functions x", "GET .quorate-functions", "QUORATE.FUNCTIONS none"))
                .isEqualTo("OK x [0-0 ]");
        assertThat(call(0, "FLUSHDB", "EXISTS .quorate-functions")).isEqualTo("OK 0");
        assertThat(call(1, "RPUSH " + UPLOAD + " x", "EXPIRE " + UPLOAD + " 9", "KEYS *"))
                .isEqualTo("1 1 [" + UPLOAD + "]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET %s", "DEL a %s", "SET %s x", "RENAME l %s", "SORT l STORE %s", "GET a;HLEN %s"})
    void theShardedDatabaseCannotNameTheKeysOfAnother(String command) {
        call(1, "SET k v");
        call(0, "RPUSH l 1");

        assertThat(call(0, command.formatted(inDatabase(1, "k")))).contains("use 'k' with SELECT 1");
        assertThat(call(1, "GET k")).isEqualTo("v");
        assertThat(call(2, "SET " + prefixOf(1) + "k other", "KEYS *")).isEqualTo("OK [" + prefixOf(1) + "k]");
    }

    @Test
    void aPatternOfSortDoesNotReachAnotherDatabase() {
        call(1, "SET k1 v");

        assertThat(call(0, "RPUSH l 1", "SORT l GET " + prefixOf(1) + "k*")).isEqualTo("1 [nil]");
    }

    @ParameterizedTest
    @CsvSource({"LEASES, 1", "ELEMENTS, 9", "FUNCTIONS, 0"})
    void aGatewayOfRelease06CannotDamageAnInternalRecord(InternalRecord kind, int database) {
        Bytes key = kind.in(new Database(database));
        assertThat(Stream.of(
                        httpWrite(put(key, TEXT, Lifetime.FOREVER)),
                        httpWrite(new Command.Get(Bytes.utf8("k")), put(key, TEXT, Lifetime.FOREVER)),
                        httpWrite(new Command.Add(key, 1, Condition.ALWAYS)),
                        httpWrite(new Command.Retime(key, new Lifetime.For(1), Condition.ALWAYS)),
                        httpWrite(new Command.Replicate(key, TEXT, 1, "other"))))
                .allMatch(response -> response.contains("would damage"));
        assertThat(httpWrite(new Command.Delete(key)).contains("would damage"))
                .isEqualTo(kind != InternalRecord.FUNCTIONS);
    }

    @Test
    void anImportCanStoreLibrariesButNotLetThemExpire() {
        Value dump = Value.raw(Payload.seal(RdbFormat.REDIS_7_0, _ -> {}), Value.OCTET_STREAM);
        assertThat(httpWrite(put(InternalRecord.FUNCTIONS.in(Database.SHARDED), dump, new Lifetime.For(1))))
                .contains("would damage");
        assertThat(httpWrite(put(InternalRecord.FUNCTIONS.in(Database.SHARDED), dump, Lifetime.FOREVER)))
                .contains("Applied[")
                .doesNotContain("NotApplied");
    }

    private static Command put(Bytes key, Value value, Lifetime lifetime) {
        return new Command.Put(key, value, Condition.ALWAYS, lifetime);
    }
}
