package io.quorate.redis.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.collection.Tree;
import io.quorate.core.key.Database;
import io.quorate.core.redis.CommandException;
import io.quorate.redis.CommandFixture;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the commands on streams store, and when. */
class StreamStorageTest {

    private static final Bytes KEY = Bytes.utf8("s");
    private static final String FIRST = "00000000000000010000000000000001";
    private static final String SECOND = "00000000000000020000000000000003";

    private final CommandFixture redis = new CommandFixture();

    @BeforeEach
    void deliverAnEntry() {
        List.of(
                        "XADD s 1-1 a b",
                        "XADD s 2-3 f v",
                        "XDEL s 1-1",
                        "XGROUP CREATE s g 0",
                        "XREADGROUP GROUP g c STREAMS s >")
                .forEach(redis::call);
    }

    private StoredCollection stream() throws CommandException {
        return redis.keyspace.collection(KEY, CollectionType.STREAM).orElseThrow();
    }

    private static String hex(Bytes bytes) {
        return HexFormat.of().formatHex(bytes.toArray());
    }

    private static List<String> items(Tree tree) {
        return tree.range(0, tree.size()).stream()
                .map(item -> hex(item.key()) + "=" + hex(item.value()))
                .toList();
    }

    @Test
    void aStreamHasItsGoldenBytes() throws CommandException {
        assertThat(hex(stream().header())).isEqualTo(SECOND + FIRST + "0201");
        assertThat(items(stream().primary())).containsExactly(SECOND + "=01660176");
        assertThat(items(stream().secondary()))
                .containsExactly(
                        "0067=01" + SECOND + "03",
                        "010063=c0843dc1843d",
                        "0101" + SECOND + "=0163c0843d01",
                        "01020163" + SECOND + "=");
    }

    @Test
    void destroyingAGroupRemovesAllItsItemsAndNoOthers() throws CommandException {
        redis.call("XGROUP CREATE s h 0");
        redis.call("XGROUP CREATECONSUMER s h c");
        redis.call("XGROUP DESTROY s g");

        assertThat(items(stream().secondary())).containsExactly("0068=02" + "00".repeat(17), "020063=c0843d00");
    }

    @Test
    void anIdleConsumerWritesAtMostOnceASecond() {
        assertThat(bytesWrittenByAnEmptyReadAfter(999)).isZero();
        assertThat(bytesWrittenByAnEmptyReadAfter(1_000)).isPositive();
    }

    private long bytesWrittenByAnEmptyReadAfter(long millis) {
        CommandFixture later = new CommandFixture(CommandFixture.NOW_MILLIS + millis);
        later.stored.put(
                new Database(1).stored(KEY),
                Record.of(redis.keyspace.stored(KEY).orElseThrow(), new Revision(1, 1), 0, Record.NEVER));
        assertThat(later.call("XREADGROUP GROUP g c STREAMS s >")).isEqualTo("nil");
        return later.keyspace.budget().changedBytes();
    }
}
