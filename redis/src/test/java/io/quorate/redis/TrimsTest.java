package io.quorate.redis;

import static io.quorate.redis.PartitionFixture.command;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.core.collection.Garbage;
import io.quorate.core.log.PageKeys;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.Reply;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Removals that detach subtrees. */
class TrimsTest {

    private final PartitionFixture partition = new PartitionFixture();
    private int lastElement;

    /** Each element has a leaf of its own. */
    private List<Bytes> elements(int count) {
        return IntStream.range(0, count)
                .mapToObj(_ -> Bytes.utf8(++lastElement + "-".repeat(300)))
                .toList();
    }

    private List<Bytes> garbageRecords() {
        return partition.pages.keySet().stream().filter(PageKeys::isGarbage).toList();
    }

    private void reclaim(int pages) {
        List<Bytes> deleted = new ArrayList<>();
        for (Bytes key : garbageRecords()) {
            new Garbage(key, page -> Optional.ofNullable(partition.pages.get(page)))
                    .visit(() -> deleted.size() >= pages, deleted::add);
        }
        deleted.forEach(page -> assertThat(partition.pages.remove(page)).isNotNull());
    }

    private void transaction(List<Arguments> commands) {
        assertThat(partition.run(AtomicCommand.transaction(commands, Map.of()))).isInstanceOf(Reply.Array.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "LTRIM list -1000 -1",
                "LTRIM list 2000 3000",
                "XTRIM stream MAXLEN 1000",
                "XTRIM stream MAXLEN 1000 DELREF",
                "XTRIM stream MAXLEN 1000 ACKED",
                "XTRIM stream MINID ~ 4000 LIMIT 0",
                "XADD stream MAXLEN 2500 * field value"
            })
    void aTrimReadsAndLogsOnlyTheEdgesOfItsRange(String line) {
        List<Bytes> elements = elements(5_000);
        if (line.startsWith("L")) {
            partition.call("RPUSH", "list", elements);
        } else {
            transaction(IntStream.range(0, elements.size())
                    .mapToObj(index -> command("XADD", "stream", index + 1, "field", elements.get(index)))
                    .toList());
            partition.call("XGROUP", "CREATE", "stream", "group", "$");
        }
        partition.readsUntilCancelled = 150;

        assertThat(partition.call(List.of(line.split(" ", -1)))).isNotInstanceOf(Reply.ErrorReply.class);
        assertThat(partition.wasLong).isFalse();
        assertThat(partition.readsUntilCancelled).isPositive();
        assertThat(partition.loggedBytes).isLessThan(8_000);
        assertThat(garbageRecords()).hasSize(1);
        partition.assertConsistent();
        reclaim(Integer.MAX_VALUE);
        assertThat(partition.pages).hasSizeLessThan(3_000);
        partition.assertConsistent();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void transactionsOfTrimsLoseAndLeakNothing(boolean isLong) {
        partition.isAlwaysLong = isLong;
        Random random = new Random(Long.getLong("quorate.seed", 0));
        List<Bytes> list = new ArrayList<>();
        int stepsWithGarbage = 0;
        for (int step = 0; step < 40; step++) {
            List<Arguments> commands = new ArrayList<>();
            for (int left = random.nextInt(5); left >= 0; left--) {
                commands.addAll(change(list, random));
            }
            commands.add(command("PING"));
            transaction(commands);
            stepsWithGarbage += garbageRecords().isEmpty() ? 0 : 1;
            partition.assertConsistent();
            reclaim(random.nextInt(300));
            partition.assertConsistent();
            Reply expected =
                    new Reply.Array(list.stream().<Reply>map(Reply.Bulk::new).toList());
            assertThat(partition.call("LRANGE", "list", 0, -1).equals(expected)).isTrue();
        }
        assertThat(stepsWithGarbage).isPositive();
    }

    private List<Arguments> change(List<Bytes> list, Random random) {
        int kind = list.size() < 200 ? -1 : random.nextInt(12);
        return switch (kind) {
            case -1 -> {
                List<Bytes> added = elements(800);
                list.addAll(added);
                yield List.of(command("RPUSH", "list", added));
            }
            case 0 -> List.of(command("RENAME", "list", "other"), command("RENAME", "other", "list"));
            case 1 -> List.of(command("COPY", "list", "other"), command("RENAME", "other", "list"));
            case 2 -> {
                list.clear();
                yield List.of(command("DEL", "list"));
            }
            default -> {
                int first = random.nextInt(list.size() / 2);
                int last = kind == 3 ? first : first + random.nextInt(list.size() - first);
                list.subList(last + 1, list.size()).clear();
                list.subList(0, first).clear();
                yield List.of(command("LTRIM", "list", first, last));
            }
        };
    }

    @Test
    void aSmallRemovalIsImmediate() {
        partition.call("RPUSH", "list", elements(500));
        partition.call("LTRIM", "list", 127, -1);
        assertThat(garbageRecords()).isEmpty();
    }

    @Test
    void pagesInChunksNeverBecomeGarbage() {
        partition.isAlwaysLong = true;
        Bytes large = Bytes.wrap(new byte[600_000]);
        partition.call("RPUSH", "list", large, elements(500));
        partition.call("LTRIM", "list", -10, -1);
        assertThat(garbageRecords()).isEmpty();
        partition.assertConsistent();
    }

    @Test
    void theGarbageRecordHasAFixedFormat() {
        partition.call("RPUSH", "list", elements(500));
        partition.call("LTRIM", "list", -100, -1);
        Bytes key = garbageRecords().getFirst();
        Bytes content = partition.pages.getOrDefault(key, Bytes.EMPTY);

        assertThat(HexFormat.of().formatHex(key.toArray()) + " "
                        + HexFormat.of().formatHex(content.toArray()))
                .isEqualTo("7b72656469733a317d01010101010100000000000000008002 0180018101e701");
        assertThatThrownBy(() ->
                        new Garbage(key, _ -> Optional.of(Bytes.wrap(new byte[] {2, 1}))).visit(() -> false, _ -> {}))
                .hasMessageContaining("unknown format version 2");
    }
}
