package io.quorate.redis.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.CollectionSummary;
import io.quorate.api.Lifetime;
import io.quorate.api.Value;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.key.Database;
import io.quorate.core.redis.Reply;
import io.quorate.redis.CommandFixture;
import io.quorate.redis.PartitionFixture;
import io.quorate.redis.transfer.StringElements;
import io.quorate.redis.transfer.TransferCommands;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LargeDocumentsTest {
    private final PartitionFixture partition = new PartitionFixture();

    private String call(Object... command) {
        Reply reply = partition.call(command);
        return reply instanceof Reply.Bulk(Bytes text) ? text.asUtf8().orElseThrow() : CommandFixture.text(reply);
    }

    private static String array(int elements) {
        return "[" + "{\"name\":\"item\",\"n\":1},".repeat(elements) + "0]";
    }

    private static String nested(int depth) {
        return "[".repeat(depth) + "]".repeat(depth);
    }

    @Test
    void aDocumentMovesIntoChunksAndBack() {
        assertThat(call("JSON.SET", "k", "$", array(100_000))).isEqualTo("OK");
        assertThat(CollectionSummary.of(StoredCollection.summarize(partition
                                .unexpired(new Database(1).stored(Bytes.utf8("k")))
                                .orElseThrow())
                        .value()))
                .contains(new CollectionSummary("document", array(100_000).length()));
        assertThat(call("JSON.NUMINCRBY", "k", "[-2].n", 1)).isEqualTo("2");
        assertThat(call("JSON.GET", "k", "$[?(@.n>1)]")).isEqualTo("[{\"name\":\"item\",\"n\":2}]");
        assertThat(call("STRLEN", "k")).startsWith("WRONGTYPE");
        assertThat(call("RESTORE", "copy", 0, ((Reply.Bulk) partition.call("DUMP", "k")).bytes()))
                .isEqualTo("OK");
        assertThat(call("TYPE", "copy")).isEqualTo("ReJSON-RL");
        assertThat(call("JSON.GET", "copy").equals(call("JSON.GET", "k"))).isTrue();
        call("DEL", "copy");
        assertThat(call("SCAN", 0, "TYPE", "rejson-rl")).isEqualTo("0 k");
        assertThat(call("JSON.ARRTRIM", "k", ".", 0, 1)).isEqualTo("2");
        assertThat(partition.pages).isEmpty();
        partition.assertConsistent();
    }

    @Test
    void onlyTheChangedChunksAreLogged() {
        call("JSON.SET", "k", "$", array(100_000));
        call("PEXPIRE", "k", 500);
        call("JSON.NUMINCRBY", "k", "[0].n", 1);
        assertThat(partition.loggedBytes).isLessThan(20_000);
        call("JSON.ARRAPPEND", "k", "$", "\"" + "x".repeat(9_000) + "\"");
        assertThat(partition.loggedBytes).isLessThan(30_000);
        String expected = array(100_000).replaceFirst("1", "2").replace("0]", "0,\"" + "x".repeat(9_000) + "\"]");
        assertThat(call("JSON.GET", "k").equals(expected)).isTrue();
        call("JSON.NUMINCRBY", "k", "[0].n", 10);
        assertThat(call("JSON.GET", "k").equals(expected.replaceFirst("2", "12")))
                .isTrue();
        assertThat(call("PTTL", "k")).isEqualTo("500");
        partition.assertConsistent();
    }

    @Test
    void memoryGrowsLikeTheDocument() {
        call("JSON.SET", "k", "$", array(200_000));
        call("JSON.NUMINCRBY", "k", "$[7].n", 10);
        long small = partition.reservedBytes;
        call("JSON.SET", "k", "$", array(2_000_000));
        call("JSON.NUMINCRBY", "k", "$[7].n", 10);
        assertThat(partition.reservedBytes).isBetween(small, 10 * small);
    }

    @ParameterizedTest
    @ValueSource(strings = {"$..*..*..*..*..*", "$..[?(@..[?(@..[?(@..[?(@..x)])])])]"})
    void anExpensivePathLeavesTheEventLoopAndEnds(String path) {
        call("JSON.SET", "k", "$", nested(127));
        assertThat(call("JSON.DEL", "k", path)).matches("ERR the command needs more than \\d+ steps.*");
        assertThat(partition.wasLong).isTrue();
        assertThat(partition.reservedBytes).isLessThan(300 << 20);
        assertThat(call("JSON.GET", "k")).isEqualTo(nested(127));
    }

    @Test
    void aRegularExpressionTakesLinearTimeAndHasALimitedSize() {
        call("JSON.SET", "k", "$", "[\"" + "a".repeat(5_000) + "!\"]");
        assertThat(call("JSON.GET", "k", "$[?(@=~'^(a+)+$')]")).isEqualTo("[]");
        assertThat(call("JSON.GET", "k", "$[?(@=~'((a{999}){999}){999}')]")).startsWith("ERR a regular expression has");
        assertThat(call("JSON.GET", "k", "$[?(@=~'^([0-9a-f]{2}:){5}[0-9a-f]{2}(-\\d{1,3}){0,3}$')]"))
                .isEqualTo("[]");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"^[a-z]{1,64}@[a-z.]{1,255}$", "foo.{0,100}bar", "(?i)(error|warning|fatal|timeout|denied)"})
    void anOrdinaryExpressionSearchesALargeDocument(String expression) {
        call("JSON.SET", "k", "$", "[" + ("\"" + "lorem ipsum ".repeat(90) + "\",").repeat(2_000) + "0]");
        assertThat(call("JSON.GET", "k", "$[?(@=~'" + expression + "')]")).isEqualTo("[]");
    }

    @Test
    void aSlowExpressionLeavesTheEventLoop() {
        call("JSON.SET", "k", "$", "[\"" + "a".repeat(10_000) + "\"]");
        assertThat(call("JSON.GET", "k", "$[?(@=~'[ab]{900}c')]")).isEqualTo("[]");
        assertThat(partition.wasLong).isTrue();
    }

    @Test
    void hundredsOfPathsAreReadAtOnce() {
        call("JSON.SET", "k", "$", array(90_000));
        Object paths = IntStream.range(0, 400)
                .mapToObj(number -> "[" + (89_000 + number) + "].n")
                .toList();
        assertThat(call("JSON.GET", "k", paths)).endsWith(":1}");
    }

    @Test
    void depthAndSizeAreLimited() {
        assertThat(call("JSON.SET", "k", "$", nested(128))).isEqualTo("recursion limit exceeded at line 1 column 128");
        assertThat(call("JSON.SET", "k", "$", nested(127))).isEqualTo("OK");
        assertThat(call("JSON.ARRAPPEND", "k", "$..*", "[]")).isEqualTo("ERR recursion limit exceeded");
        assertThat(call("JSON.GET", "k", "$[?" + "(".repeat(99))).startsWith("ERR a path has at most 32 nested");
        partition.maxValueBytes = 260;
        assertThat(call("JSON.ARRAPPEND", "k", "$", "1234567890")).contains("260 bytes");
        assertThat(call("JSON.GET", "k")).isEqualTo(nested(127));
    }

    @Test
    void anUploadIsValidatedBeforeItReplacesTheKey() {
        call("JSON.SET", "k", "$", "1");
        assertThat(upload(array(60_000) + "]")).startsWith("ERR the document is invalid: trailing characters");
        assertThat(call("JSON.GET", "k")).isEqualTo("1");
        assertThat(upload(" " + array(60_000))).isEqualTo("OK");
        assertThat(call("JSON.GET", "k").equals(array(60_000))).isTrue();
        partition.assertConsistent();
    }

    private String upload(String text) {
        Bytes key = new Database(1).stored(Bytes.utf8("k"));
        return CommandFixture.text(partition.run(TransferCommands.write(
                key,
                Bytes.EMPTY,
                key,
                Optional.empty(),
                Lifetime.FOREVER,
                StringElements.of(Value.document(text)).toList())));
    }
}
