package io.quorate.transfer.importer;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.key.Database;
import io.quorate.transfer.key.DatabaseLimit;
import io.quorate.transfer.key.WholeKey;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RoomCheckTest {
    private static final SizeLimit LIMIT = new SizeLimit(new Database(1), 2 << 20, SizeLimit.Policy.ALLKEYS_LRU);

    private static List<WholeKey> keys(int database) {
        return IntStream.range(0, 1_000)
                .mapToObj(key -> WholeKey.of(
                        new Database(database).stored(Bytes.utf8("key" + key)),
                        Bytes.wrap(new byte[1_500]),
                        Record.NEVER))
                .toList();
    }

    private static RoomCheck check(long usedBytes, boolean keysExist) {
        return new RoomCheck(() -> Map.of(LIMIT.database(), new DatabaseLimit(1, LIMIT, usedBytes)), _ -> keysExist);
    }

    @Test
    void keysThatFitOrReplaceOthersAreAdmitted() {
        assertThat(check(0, false).admits(keys(1))).isTrue();
        assertThat(check(2_000_000, true).admits(keys(1))).isTrue();
        assertThat(check(2_000_000, false).admits(keys(2))).isTrue();
    }

    @Test
    void aRefusalNamesTheSizeOfTheWholeInput() {
        RoomCheck check = check(1_000_000, false);
        assertThat(check.admits(keys(1))).isFalse();
        assertThat(check.admits(keys(1))).isFalse();
        assertThat(check.refusal()).contains("'quorate database limit 1 5MiB'");
    }
}
