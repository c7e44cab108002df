package io.quorate.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Lifetime;
import io.quorate.api.Value;
import io.quorate.api.WriteRequest;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.redis.Databases;
import io.quorate.core.redis.ReservedKeys;
import io.quorate.redis.rdb.Payload;
import io.quorate.redis.rdb.RdbFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The writes of clients to the keys that hold the state of Redis features. */
class ReservedKeysTest extends RedisScenario {
    private static final Value TEXT = Value.raw(Bytes.utf8("text"), Value.OCTET_STREAM);

    @ParameterizedTest
    @ValueSource(strings = {"SET %s x", "HSET %s f v", "RENAME l %s", "SORT l STORE %s"})
    void database0CannotCreateThePendingDeliveriesOfAnother(String command) {
        call(0, "RPUSH l 1");
        assertThat(call(0, command.formatted("{redis:1}.quorate-delivery-leases")))
                .contains("reserved");
        assertThat(call(0, command.formatted("{redis:255}.quorate-delivery-values")))
                .contains("reserved");
    }

    @ParameterizedTest
    @ValueSource(strings = {"EXISTS %s", "DEL %s", "PEXPIRE %s 1", "HLEN %s"})
    void database0FindsThePendingDeliveriesOfAnotherMissing(String command) {
        assertThat(call(1, "RPUSH l a", "QUORATE.POP 1 1 LPOP l")).isEqualTo("1 a");
        assertThat(call(0, command.formatted("{redis:1}.quorate-delivery-leases")))
                .isEqualTo("0");
    }

    @Test
    void similarKeysAreOrdinary() {
        assertThat(call(0, "SET .quorate-delivery-leases x", "SET {redis:1}x.quorate-delivery-leases x"))
                .isEqualTo("OK OK");
        assertThat(call(2, "SET {redis:1}.quorate-delivery-leases x")).isEqualTo("OK");
        assertThat(write(put(Bytes.utf8("{redis:1}.quorate-functions"), TEXT, Lifetime.FOREVER)))
                .contains("Applied[")
                .doesNotContain("NotApplied");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"{redis:1}.quorate-delivery-leases", "{redis:9}.quorate-delivery-values", ".quorate-functions"})
    void httpCannotDamageAReservedKey(String name) {
        Bytes key = Bytes.utf8(name);
        assertThat(Stream.of(
                        write(put(key, TEXT, Lifetime.FOREVER)),
                        write(new Command.Get(Bytes.utf8("k")), put(key, TEXT, Lifetime.FOREVER)),
                        write(new Command.Add(key, 1, Condition.ALWAYS)),
                        write(new Command.Retime(key, new Lifetime.For(1), Condition.ALWAYS)),
                        write(new Command.Replicate(key, TEXT, 1, "other"))))
                .allMatch(response -> response.contains("reserved"));
        assertThat(write(new Command.Delete(key)).contains("reserved")).isEqualTo(name.contains("delivery"));
    }

    @Test
    void anImportCanStoreLibrariesButNotLetThemExpire() {
        Value dump = Value.raw(Payload.seal(RdbFormat.REDIS_7_0, _ -> {}), Value.OCTET_STREAM);
        assertThat(write(put(ReservedKeys.FUNCTIONS, dump, new Lifetime.For(1))))
                .contains("reserved");
        assertThat(write(put(ReservedKeys.FUNCTIONS, dump, Lifetime.FOREVER)))
                .contains("Applied[")
                .doesNotContain("NotApplied");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"DEL %s", "GETDEL %s", "SET %s x", "PEXPIRE %s 9000", "RENAME %s x%<s", "SORT l%s STORE %<s"})
    void database0CannotRemoveTheMarkerOfAnother(String command) {
        call(2, "SET a 1");

        assertThat(call(0, command.formatted("{redis:2}"))).contains("FLUSHDB in that database");
        assertThat(call(0, "GET {redis:2}", "TTL {redis:2}")).isEqualTo("Redis database -1");
        assertThat(call(0, "SET {redis:3} ordinary", "DEL {redis:3}")).isEqualTo("OK 1");
    }

    @Test
    void httpCannotRemoveAMarker() {
        Bytes key = Databases.prefix(2);
        call(2, "SET a 1");

        assertThat(Stream.of(
                        write(new Command.Delete(key)),
                        write(put(key, TEXT, Lifetime.FOREVER)),
                        write(put(key, Databases.MARKER, new Lifetime.For(9_000))),
                        write(new Command.Retime(key, new Lifetime.For(9_000), Condition.ALWAYS))))
                .allMatch(response -> response.contains("FLUSHDB in that database"));
        assertThat(Stream.of(
                        write(put(key, Databases.MARKER, Lifetime.FOREVER)),
                        write(put(Databases.prefix(3), TEXT, Lifetime.FOREVER)),
                        write(new Command.Delete(Databases.prefix(3)))))
                .noneMatch(response -> response.contains("NotApplied"));
    }

    @Test
    void aDatabaseIsMarkedAgainAfterEverythingWasCleared() {
        call(1, "SET a 1", "SET b 1");
        write(new Command.Clear(Bytes.utf8("k")));
        assertThat(call(0, "EXISTS {redis:1}")).isEqualTo("0");

        call(1, "SET c 1");

        assertThat(call(0, "EXISTS {redis:1}")).isEqualTo("1");
    }

    private static Command put(Bytes key, Value value, Lifetime lifetime) {
        return new Command.Put(key, value, Condition.ALWAYS, lifetime);
    }

    private String write(Command... commands) {
        String name = List.of(commands).toString();
        cluster.submit(
                name,
                "w3",
                new ClientRequest.Write(new WriteRequest(List.of(commands), Optional.empty())),
                TIMEOUT_NANOS);
        run("settle");
        return cluster.response(name).toString();
    }
}
