package io.quorate.redis.key;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Element;
import io.quorate.api.Element.Kind;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.core.access.Permissions;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.key.Database;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.redis.CommandEngine;
import io.quorate.core.redis.Reply;
import io.quorate.core.wire.RecordCodecV1;
import io.quorate.redis.CommandFixture;
import io.quorate.redis.Interpreter;
import io.quorate.redis.transfer.ElementEdit;
import io.quorate.redis.transfer.TransferCommands;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the differential tests cannot control: the time between a field's expiry and its sweep. */
class FieldExpiryTest {
    private static final Bytes KEY = Bytes.utf8("h");

    /** A hash of a=1, b=2 and c=3, of which a expires at 1,000,100 and b at 1,000,200. */
    private static final String FIXTURE = "030000030000000d00016101310162013201630133"
            + "31000266610880000000000f42a40266620880000000000f43080a7480000000000f42a461000a7480000000000f43086200"
            + "000000000000000000000000000f42a4";

    private static CommandFixture after(long millis, ClockOffset offset) {
        CommandFixture redis = new CommandFixture(CommandFixture.NOW_MILLIS + millis);
        Value value = Value.raw(Bytes.wrap(HexFormat.of().parseHex(FIXTURE)), CollectionType.HASH.contentType());
        redis.stored.put(
                new Database(1).stored(KEY), offset.toWallTime(Record.of(value, new Revision(1, 1), 0, Record.NEVER)));
        return redis;
    }

    @Test
    void theFormatIsThatOfLevel5AndOnlyWhileAFieldHasATtl() {
        CommandFixture redis = new CommandFixture();
        List.of("HSET h a 1 b 2 c 3", "HPEXPIRE h 100 FIELDS 1 a", "HPEXPIRE h 200 FIELDS 1 b")
                .forEach(redis::call);
        Value value = redis.keyspace.stored(KEY).orElseThrow();

        assertThat(HexFormat.of().formatHex(value.bytes().toArray())).isEqualTo(FIXTURE);
        assertThat(RecordCodecV1.dueMillis(RecordCodecV1.encode(Record.of(value, Revision.NONE, 0, 2_000_000))))
                .isEqualTo(1_000_100);
        redis.call("HPERSIST h FIELDS 2 a b");
        assertThat(redis.keyspace.stored(KEY).orElseThrow().bytes().at(0))
                .as("the version")
                .isEqualTo((byte) 1);
    }

    @ParameterizedTest
    @CsvSource({
        "HGET h a, 1, nil",
        "HLEN h, 3, 2",
        "HVALS h, 1 2 3, 2 3",
        "HSCAN h 0 NOVALUES, 0 a b c, 0 b c",
        "HRANDFIELD h 9, a b c, b c",
        "HSETNX h a 5, 0, 1",
        "HINCRBY h a 5, 6, 5",
        "HDEL h a, 1, 0",
        "HPERSIST h FIELDS 1 a, 1, -2",
        "HPTTL h FIELDS 2 a b, 1 101, -2 100"
    })
    void aFieldIsGoneAtItsTime(String command, String before, String after) {
        assertThat(after(99, ClockOffset.NONE).call(command)).isEqualTo(before);
        assertThat(after(100, ClockOffset.NONE).call(command)).isEqualTo(after);
    }

    @Test
    void aNewValueDoesNotInheritAnExpiryThatHasPassed() {
        CommandFixture redis = after(100, ClockOffset.NONE);
        redis.call("HSETEX h KEEPTTL FIELDS 2 a 5 b 5");
        assertThat(redis.call("HPTTL h FIELDS 2 a b")).isEqualTo("-1 100");
    }

    @Test
    void aClockThatWasSetBackChangesNoTtl() {
        CommandFixture redis = after(-60_000, new ClockOffset(60_000));
        redis.call("HPEXPIRE h 150 FIELDS 1 c");
        assertThat(redis.call("HPTTL h FIELDS 3 a b c")).isEqualTo("100 200 150");
    }

    @Test
    void anEditRequiresTheElementWithItsTtl() {
        CommandFixture redis = after(0, ClockOffset.NONE);
        assertThat(edit(redis, Kind.FIELD, "a 1", "a 9")).isEqualTo(TransferCommands.CONDITION_FAILED);
        assertThat(edit(redis, Kind.FIELD, "c 3", "b 9")).isInstanceOf(Reply.ErrorReply.class);
        assertThat(edit(redis, Kind.EXPIRING_FIELD, "a 1 1000100", "d 9 1000300"))
                .isEqualTo(Reply.OK);
        assertThat(redis.call("HPTTL h FIELDS 4 a b c d")).isEqualTo("-2 200 -1 300");
    }

    @ParameterizedTest
    @CsvSource({
        "SADD h a, MEMBER, a, b, SMEMBERS h",
        "ZADD h 1 a, SCORED_MEMBER, a 1, a 2.5, ZRANGE h 0 -1 WITHSCORES",
        "RPUSH h a z, VALUE, a, b, LINDEX h 0"
    })
    void theElementsOfOtherTypesAreEditedOnce(String create, Kind kind, String old, String replacement, String read) {
        CommandFixture redis = new CommandFixture();
        redis.call(create);
        assertThat(edit(redis, kind, old, replacement)).isEqualTo(Reply.OK);
        assertThat(edit(redis, kind, old)).isEqualTo(TransferCommands.CONDITION_FAILED);
        assertThat(redis.call(read)).isEqualTo(replacement);
    }

    @Test
    void anEntryOfAStreamCanOnlyBeRemoved() {
        CommandFixture redis = new CommandFixture();
        redis.call("XADD h 1-1 f v");
        assertThat(edit(redis, Kind.ENTRY, "1-1 f v", "1-1 f w")).isInstanceOf(Reply.ErrorReply.class);
        assertThat(edit(redis, Kind.ENTRY, "1-1 f v")).isEqualTo(Reply.OK);
        assertThat(redis.call("XLEN h")).isEqualTo("0");
    }

    private static Reply edit(CommandFixture redis, Kind kind, String... elements) {
        List<Element> pair = Stream.of(elements)
                .map(parts -> new Element(
                        kind, Stream.of(parts.split(" ")).map(Bytes::utf8).toList()))
                .toList();
        return new Interpreter(redis.keyspace)
                .run(
                        ElementEdit.of(redis.keyspace.storedKey(KEY), 0, pair),
                        new CommandEngine.Scope("", Permissions.ALL, Map.of(), _ -> true, Optional.empty()));
    }
}
