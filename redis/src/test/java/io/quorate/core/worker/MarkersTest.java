package io.quorate.core.worker;

import static io.quorate.core.key.StoredText.inDatabase;
import static io.quorate.core.key.StoredText.prefixOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Lifetime;
import io.quorate.api.Value;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Databases beside release 0.6.0, and at the rise to feature level 8. */
class MarkersTest extends RedisScenario {
    @Override
    int initialLevel() {
        return FeatureLevel.V0_6;
    }

    @Test
    void markersAreWrittenOnlyAtLevel7AndRemovedAtLevel8() {
        call(2, "SET a 1");
        call(3, "SET a 1", "FLUSHDB");
        run("checkpoint w1", "evict w1");
        call(5, "SET a 1");
        call(0, "FLUSHDB");
        assertThat(occupiedMarkers()).containsExactly(2, 3, 5);
        assertThat(call(2, "KEYS *", "DBSIZE")).isEqualTo("[a] 1");

        raiseLevel();
        call(6, "SET a 1");

        assertThat(occupiedMarkers()).isEmpty();
        assertThat(call(2, "KEYS *")).isEqualTo("[a]");
    }

    @Test
    void aGatewayOfRelease06CannotRemoveAMarker() {
        Bytes marker = new Database(2).prefix();
        call(2, "SET a 1");
        run("checkpoint w1", "evict w1");

        assertThat(call(0, "DEL " + marker)).contains("SELECT 2");
        assertThat(List.of(
                        put(marker),
                        httpWrite(new Command.Delete(marker)),
                        httpWrite(new Command.Retime(marker, new Lifetime.For(1), Condition.ALWAYS))))
                .allMatch(response -> response.contains("would damage"));
        assertThat(httpWrite(new Command.Put(marker, InternalRecord.MARKER_VALUE, Condition.ALWAYS, Lifetime.FOREVER)))
                .contains("existed=true");
        assertThat(occupiedMarkers()).containsExactly(2);
    }

    @Test
    void whatARequestStoredWithoutAMarkerBecomesAKeyOfTheDatabase() {
        put(Bytes.utf8(prefixOf(4)));
        put(Bytes.utf8(inDatabase(4, "a")));
        assertThat(call(4, "SET b 1", "GET a")).isEqualTo("OK text");

        raiseLevel();

        assertThat(call(4, "GET ", "KEYS *")).isEqualTo("text [ a b]");
        assertThat(occupiedMarkers()).isEmpty();
    }

    @Test
    void anEscapedKeyWaitsForLevel8() {
        assertThat(call(1, "SET  x")).contains("until every node runs release 0.7.0");
        assertThat(put(Database.SHARDED.stored(Bytes.EMPTY))).contains("until every node runs release 0.7.0");
        assertThat(call(1, "GET ", "DEL ")).isEqualTo("nil 0");

        raiseLevel();

        assertThat(call(1, "SET  x", "GET ")).isEqualTo("OK x");
    }

    private String put(Bytes storedKey) {
        Value text = Value.raw(Bytes.utf8("text"), Value.OCTET_STREAM);
        return httpWrite(new Command.Put(storedKey, text, Condition.ALWAYS, Lifetime.FOREVER));
    }

    private void raiseLevel() {
        cluster.all().forEach(worker -> worker.act(core -> core.level(FeatureLevel.V0_7)));
        run("wait 100ms", "settle");
    }

    private List<Integer> occupiedMarkers() {
        return Database.UNSHARDED.stream()
                .filter(database ->
                        !cluster.worker("w1").held(database.prefix()).isEmpty())
                .map(Database::code)
                .toList();
    }
}
