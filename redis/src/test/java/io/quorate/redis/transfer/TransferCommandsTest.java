package io.quorate.redis.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Element;
import io.quorate.api.Element.Kind;
import io.quorate.api.Lifetime;
import io.quorate.api.Limits;
import io.quorate.api.Partitioning;
import io.quorate.api.Revision;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.collection.Item;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.CommandEngine;
import io.quorate.core.redis.Reply;
import io.quorate.redis.CommandFixture;
import io.quorate.redis.Interpreter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransferCommandsTest {
    private final CommandFixture redis = new CommandFixture();

    @ParameterizedTest
    @CsvSource({
        "HSET a f# v#, HGETALL @",
        "LPUSH a #, LRANGE @ 0 -1",
        "SADD a m#, SMEMBERS @",
        "ZADD a -#.1e-7 m# inf top, ZRANGE @ 0 -1 WITHSCORES",
        "XADD a 1-# f # f again, XINFO STREAM @ FULL COUNT 0"
    })
    void aCopyInPartsEqualsTheOriginal(String add, String show) {
        for (int number = 1; number <= 300; number++) {
            redis.call(add.replace("#", Integer.toString(number)));
        }
        copy("a", "b");

        assertThat(redis.call(show.replace("@", "b"))).contains("300").isEqualTo(redis.call(show.replace("@", "a")));
        assertThat(redis.call("PTTL b")).isEqualTo("5000");
        assertThat(redis.call("EXISTS staging7 staging294")).isEqualTo("0");
    }

    @Test
    void aCopyOfAStreamHasItsCountersAndGroups() {
        Stream.of("1", "2", "3", "4").forEach(id -> redis.call("XADD a " + id + " f v"));
        Stream.of(
                        "XGROUP CREATE a z 0",
                        "XGROUP CREATE a g 0",
                        "XGROUP CREATECONSUMER a g idle",
                        "XREADGROUP GROUP g c COUNT 2 STREAMS a >",
                        "XREADGROUP GROUP z d STREAMS a >",
                        "XCLAIM a z e 0 3 RETRYCOUNT 7 TIME 55",
                        "XDEL a 2 4")
                .forEach(redis::call);
        copy("a", "b");

        for (String show : List.of("XINFO STREAM @ FULL", "XPENDING @ z - + 9 e", "XACK @ g 2", "XADD @ 4-* f v")) {
            assertThat(redis.call(show.replace("@", "b")))
                    .doesNotContain("ERR", "NOGROUP")
                    .isEqualTo(redis.call(show.replace("@", "a")));
        }
    }

    @Test
    void aPageEndsAtItsSizeLimit() {
        Element large = Element.of(Kind.VALUE, Bytes.wrap(new byte[1 << 20]));
        var list = new StoredCollection(CollectionType.LIST, (_, _) -> null);
        for (int number = 0; number < 9; number++) {
            list.primary().insert(0, new Item(Bytes.EMPTY, large.part("value")));
        }

        assertThat(Elements.read(list, 1, 100).next()).isEqualTo(5);
    }

    @Test
    void aRepeatedPartIsAddedOnceAndNothingShowsBeforeTheLast() {
        redis.call("SET k old");
        write("", "s1", Optional.empty(), "VALUE 1");
        write("s1", "s2", Optional.empty(), "VALUE 2");

        assertThat(write("s1", "s2", Optional.empty(), "VALUE 2")).isEqualTo(Reply.OK);
        assertThat(write("s3", "k", Optional.empty(), "VALUE 4")).isEqualTo(TransferCommands.UPLOAD_MISSING);
        assertThat(redis.call("GET k")).isEqualTo("old");
        assertThat(write("s2", "k", Optional.empty(), "VALUE 3")).isEqualTo(Reply.OK);
        assertThat(write("s2", "k", Optional.empty(), "VALUE 3")).isEqualTo(TransferCommands.UPLOAD_MISSING);
        assertThat(redis.call("LRANGE k 0 -1")).isEqualTo("1 2 3");
    }

    @Test
    void aFailedConditionDiscardsTheUpload() {
        write("", "s1", Optional.empty(), "VALUE 1");

        assertThat(write("s1", "k", Optional.of(new Revision(3, 4)), "VALUE 2"))
                .isEqualTo(TransferCommands.CONDITION_FAILED);
        assertThat(redis.call("EXISTS k s1")).isEqualTo("0");
    }

    @ParameterizedTest
    @CsvSource({
        "VALUE 1;MEMBER 1, different types",
        "SCORED_MEMBER m nan, not a valid float",
        "ENTRY 2-0 f v;ENTRY 2-0 f v, must ascend",
        "ENTRY 2-0 f v;STREAM_STATE 1-0 1 0-0, lastId",
        "ENTRY 2-0 f v;STREAM_STATE 2-0 0 0-0, entriesAdded",
        "GROUP g 0-0 0;GROUP g 0-0 0, repeated",
        "CONSUMER g c 1 1, a group must precede",
        "GROUP g 0-0 0;PENDING g c 1-0 1 1, a consumer must precede"
    })
    void inconsistentElementsChangeNothing(String elements, String error) {
        redis.call("SET k old");

        assertThat(write("", "k", Optional.empty(), elements).toString()).contains(error);
        assertThat(redis.call("GET k")).isEqualTo("old");
    }

    @Test
    void aStagingKeyIsInThePartitionOfItsKey() {
        Partitioning partitioning = new Partitioning(64);
        for (String name : List.of("a", "{tag}a", "a{", "{}", "x".repeat(Limits.MAX_KEY_BYTES - 3) + "{t}")) {
            Bytes staging = InternalRecord.upload(Bytes.utf8(name), -1, 1, partitioning);

            assertThat(partitioning.of(staging)).isEqualTo(partitioning.of(Bytes.utf8(name)));
            assertThat(staging.length()).isLessThanOrEqualTo(Limits.MAX_KEY_BYTES);
            assertThat(InternalRecord.UPLOAD.is(staging)).isTrue();
            assertThat(InternalRecord.UPLOAD.is(Bytes.utf8(name))).isFalse();
        }
    }

    private void copy(String from, String to) {
        Bytes source = Bytes.EMPTY;
        long cursor = 0;
        do {
            TransferCommands.Page page = TransferCommands.page(run(TransferCommands.read(stored(from), cursor, 7)));
            cursor = page.next();
            Bytes target = stored(cursor == 0 ? to : "staging" + cursor);
            AtomicCommand write = TransferCommands.write(
                    stored(to), source, target, Optional.empty(), new Lifetime.For(5_000), page.elements());
            assertThat(run(write)).isEqualTo(Reply.OK);
            source = target;
        } while (cursor != 0);
    }

    private Reply write(String source, String target, Optional<Revision> expected, String elements) {
        List<Element> parsed = new ArrayList<>();
        for (String element : elements.split(";", -1)) {
            List<String> words = List.of(element.split(" "));
            parsed.add(new Element(
                    Kind.valueOf(words.getFirst()),
                    words.stream().skip(1).map(Bytes::utf8).toList()));
        }
        return run(TransferCommands.write(
                stored("k"),
                source.isEmpty() ? Bytes.EMPTY : stored(source),
                stored(target),
                expected,
                Lifetime.FOREVER,
                parsed));
    }

    private Bytes stored(String name) {
        return redis.keyspace.storedKey(Bytes.utf8(name));
    }

    private Reply run(AtomicCommand atomicCommand) {
        return new Interpreter(redis.keyspace)
                .run(
                        atomicCommand,
                        new CommandEngine.Scope("", redis.permissions, Map.of(), _ -> true, Optional.empty()));
    }
}
