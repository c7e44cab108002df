package io.quorate.core.worker;

import static io.quorate.core.key.StoredText.inDatabase;
import static io.quorate.core.key.StoredText.prefixOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Element;
import io.quorate.api.Lifetime;
import io.quorate.api.Outcome;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.api.WriteRequest;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.RedisEnvironment;
import io.quorate.core.redis.Reply;
import io.quorate.redis.transfer.TransferCommands;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Who owns the pages of collections, and when changes to a collection share a log entry. */
class CollectionBatchesTest extends RedisScenario {

    private static final Bytes KEY = Bytes.utf8("q");
    private static final String ELEMENTS =
            IntStream.range(0, 2_000).mapToObj(number -> "element-" + number).collect(Collectors.joining(" "));

    /** Where the leader finds the collection that is about to be removed. */
    enum Place {
        MEMORY,
        STORE,
        STORE_OF_NEXT_LEADER
    }

    static Stream<Object[]> removals() {
        return Stream.of(Place.values())
                .flatMap(place -> Stream.of(
                                "DEL q",
                                "SET q 1",
                                "MSET q 1",
                                "SET a 1;RENAME a q",
                                "RENAME q r;DEL r",
                                "COPY q r;DEL q r",
                                "LTRIM q 0 0",
                                "LTRIM q 1 0",
                                "PEXPIRE q 0",
                                "FLUSHDB",
                                "expire",
                                "overwrite expired",
                                "put",
                                "delete")
                        .map(removal -> new Object[] {removal, place}));
    }

    @ParameterizedTest
    @MethodSource("removals")
    void whateverRemovesACollectionDropsItsPages(String removal, Place place) {
        call(0, "RPUSH q " + ELEMENTS, removal.contains("expire") ? "PEXPIRE q 5000" : "PERSIST q");
        if (place != Place.MEMORY) {
            assertThat(storedPages()).isNotEmpty();
            run("evict w1");
        }
        if (place == Place.STORE_OF_NEXT_LEADER) {
            run("crash w1", "restart w1");
            attach(cluster.worker("w1"));
            run("fence w1 w2 w3 term 2", "wait 700ms", "settle", "lead w1 term 2", "settle");
        }

        switch (removal) {
            case "expire" -> run("wait 6s", "settle");
            case "overwrite expired" -> {
                run("hold w1 store", "wait 6s", "release w1");
                assertThat(call(0, "RPUSH q new")).isEqualTo("1");
            }
            case "put" -> write(new Command.Put(KEY, Value.json("1"), Condition.ALWAYS, Lifetime.FOREVER));
            case "delete" -> write(new Command.Delete(KEY, Condition.ALWAYS));
            default -> call(0, removal);
        }

        assertThat(storedPages()).isEmpty();
    }

    @Test
    void aCollectionKeepsItsPagesThroughARenameANewTtlAndFlushesOfOtherDatabases() {
        call(1, "RPUSH a " + ELEMENTS, "RENAME a q", "EXPIRE q 1000");
        call(0, "RPUSH a " + ELEMENTS, "RPUSH b " + ELEMENTS);
        assertThat(call(0, "COPY a moved DB 1")).isEqualTo("1");
        write(new Command.Retime(Bytes.utf8(inDatabase(1, "q")), Lifetime.FOREVER, Condition.ALWAYS));
        call(0, "FLUSHDB");
        call(2, "FLUSHDB");

        assertThat(storedPages()).allMatch(page -> page.startsWith(Bytes.utf8(prefixOf(1))));
        run("evict w1");
        assertThat(call(1, "LRANGE q 0 -1")).isEqualTo("[" + ELEMENTS + "]");
        assertThat(call(1, "LRANGE moved 0 -1")).isEqualTo("[" + ELEMENTS + "]");
        call(1, "FLUSHDB");
        assertThat(storedPages()).isEmpty();
    }

    @Test
    void aDroppedCollectionAsksForACheckpoint() {
        List<Boolean> awaits = new ArrayList<>();
        Runnable look = () -> cluster.worker("w1")
                .act(core -> awaits.add(core.memory.limit(Long.MAX_VALUE).awaitsDrop()));

        call(0, "RPUSH q " + ELEMENTS, "LPOP q 100");
        look.run();
        call(0, "DEL q");
        look.run();
        run("checkpoint w1");
        look.run();

        assertThat(awaits).containsExactly(false, true, false);
    }

    @Test
    void changesToACollectionShareAnEntry() {
        call(0, "RPUSH q " + ELEMENTS, "RPUSH other 1");
        Revision before = watch();

        call(0, "RPUSH q a", "LPOP q", "DEL q", "RPUSH q b c");

        assertThat(watch().index()).isEqualTo(before.index() + 1);
        assertThat(call(0, "LRANGE q 0 -1")).isEqualTo("[b c]");
        assertThat(storedPages()).isEmpty();
    }

    @Test
    void aRunThatExceedsItsBudgetRunsOneByOne() {
        call(0, "RPUSH q " + ELEMENTS, "RPUSH q " + ELEMENTS);
        String[] inserts =
                Collections.nCopies(128, "LINSERT q BEFORE missing x").toArray(String[]::new);
        inserts[127] = "LINSERT q BEFORE element-1 x";

        assertThat(callWithLong(0, 0, inserts)).isEqualTo("-1 ".repeat(127) + "4001");
    }

    @Test
    void eachCommandOfARunHasItsOwnReply() {
        assertThat(call(0, "ZADD z 1 a", "ZADD z x b", "ZADD z 2 a", "ZADD z CH 3 a 4 b", "ZADD y 1 a", "ZCARD z"))
                .isEqualTo("1 ERR value is not a valid float 0 2 1 2");
    }

    @Test
    void aWatchSeesAChangeThatFollowsItInTheSameIteration() {
        call(0, "RPUSH q a");

        call(0, "RPUSH q b", "WATCH q", "RPUSH q c");
        send(
                0,
                List.of(AtomicCommand.transaction(
                        atomicCommand("LLEN q").commands(),
                        Map.of(KEY, revision(done().replies().get(1))))));
        run("settle");

        assertThat(replies()).isEqualTo("nil");
    }

    @Test
    void anOverwriteThatReadsTooMuchRunsAgainAsALongRequest() {
        call(0, "RPUSH q " + ELEMENTS);
        List<String> keys = IntStream.range(0, 17).mapToObj(key -> "k" + key).toList();
        keys.forEach(key -> call(0, "SETRANGE " + key + " 1048575 x"));

        assertThat(callWithLong(
                        1, 0, "MSET " + String.join(" 1 ", keys) + " 1;MGET " + String.join(" ", keys), "STRLEN k0"))
                .endsWith(" 1 1]] 1");
    }

    @Test
    void aReplyThatWouldNotFitIntoAFrameIsBuiltByALongRequest() {
        call(0, "SETRANGE k 1048575 x");

        assertThat(callWithLong(1, 0, String.join(";", Collections.nCopies(19, "GET k"))))
                .contains("1048576 bytes");
    }

    @Test
    void aLeaderWhoseStoreIsNotMeantForCollectionsCreatesNone() {
        call(0, "RPUSH replicated a");
        cluster.worker("w1")
                .act(core -> core.attach(new RedisEnvironment() {
                    @Override
                    public boolean acceptsCollections() {
                        return false;
                    }
                }));
        List<Element> elements = List.of(new Element(Element.Kind.VALUE, List.of(KEY)));

        send(0, List.of(TransferCommands.write(KEY, Bytes.EMPTY, KEY, Optional.empty(), Lifetime.FOREVER, elements)));
        run("settle");

        assertThat(replies()).contains("a list requires STORAGE=rocksdb");
        assertThat(call(0, "SET s 1;SADD q a")).contains("a set requires STORAGE=rocksdb");
        assertThat(call(0, "EXISTS s q", "RPUSH replicated b")).isEqualTo("0 2");
    }

    private Revision watch() {
        call(0, "WATCH q");
        return revision(done().replies().getFirst());
    }

    private static Revision revision(Reply watched) {
        List<Reply> numbers = ((Reply.Array) watched).items();
        return new Revision(((Reply.Int) numbers.get(0)).number(), ((Reply.Int) numbers.get(1)).number());
    }

    private void write(Command command) {
        cluster.write("write", "w3", WriteRequest.of(command), TIMEOUT_NANOS);
        run("settle");
        assertThat(cluster.outcome("write")).containsInstanceOf(Outcome.Applied.class);
    }

    /** Flushes every replica, and returns the pages that they agree on. */
    private List<Bytes> storedPages() {
        run("wait 200ms", "settle", "checkpoint w1", "checkpoint w2", "checkpoint w3");
        List<Bytes> pages = pagesOf(cluster.worker("w1"));
        assertThat(cluster.all()).allMatch(worker -> pagesOf(worker).equals(pages));
        return pages;
    }
}
