package io.quorate.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Element;
import io.quorate.api.Lifetime;
import io.quorate.api.Limits;
import io.quorate.core.redis.RedisEnvironment;
import io.quorate.core.redis.Reply;
import io.quorate.redis.transfer.TransferCommands;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Values of the size that the heap allows (ADR 54). */
class LargestValuesTest {
    private static final int BYTES = 8 << 20;
    private static final Bytes ABOVE_64_MIB = Bytes.wrap(new byte[Limits.MAX_LARGE_VALUE_BYTES + (2 << 20)]);

    private final PartitionFixture partition = new PartitionFixture();

    LargestValuesTest() {
        partition.database = 0;
        partition.isAlwaysLong = true;
        partition.countsEncodedChanges = true;
    }

    private Reply call(String command, Bytes value) {
        return partition.call(Stream.of(command.split(" "))
                .map(word -> word.equals("?") ? value : word)
                .toArray());
    }

    private static Reply succeeds(Reply reply) {
        assertThat(reply instanceof Reply.ErrorReply(String text) ? text : "").isEmpty();
        return reply;
    }

    private static String error(Reply reply) {
        return reply instanceof Reply.ErrorReply(String text) ? text : "no error";
    }

    private void limit(int argumentBytes, long messageBytes) {
        partition.environment = new RedisEnvironment() {
            @Override
            public int maxArgumentBytes() {
                return argumentBytes;
            }

            @Override
            public long maxMessageBytes() {
                return messageBytes;
            }
        };
    }

    @ParameterizedTest
    @ValueSource(strings = {"SET k ?", "HSET k f ?", "RPUSH k ?", "XADD k 1-1 f ?", "PUBLISH k ?"})
    void moreThan64MibRequireTheHeap(String write) {
        limit(Limits.MAX_LARGE_VALUE_BYTES, Long.MAX_VALUE);
        assertThat(error(call(write, ABOVE_64_MIB))).contains("QUORATE_JAVA_OPTS=-Xmx");
        assertThat(partition.keys).isEmpty();

        limit(ABOVE_64_MIB.length(), Long.MAX_VALUE);
        succeeds(call(write, ABOVE_64_MIB));
        partition.assertConsistent();
    }

    @Test
    void aMessageThatNoSubscriberCouldReceiveIsRefused() {
        limit(Limits.MAX_STRING_BYTES, BYTES);
        succeeds(call("PUBLISH c ?", ABOVE_64_MIB.view(0, BYTES)));
        assertThat(error(call("PUBLISH c ?", ABOVE_64_MIB.view(0, BYTES + 1)))).contains("CLIENT_MEMORY");
    }

    @ParameterizedTest
    @CsvSource({
        "HSET k f ?, HGETALL k, HSET k f ?, HDEL k f",
        "RPUSH k ?, LRANGE k 0 -1, LSET k 0 ?, LPOP k",
        "XADD k 1-1 f ?, XRANGE k - +, XREAD STREAMS k 0, XDEL k 1-1"
    })
    void fourTimesItsSizeSufficeToReadReplaceCopyAndRemoveAnElement(
            String write, String read, String replace, String remove) {
        Random random = new Random(1);
        partition.memoryBytes = 4L * BYTES + (3 << 20);
        succeeds(call(write, PartitionFixture.bytes(random, BYTES)));
        succeeds(call(read, Bytes.EMPTY));
        succeeds(call(replace, PartitionFixture.bytes(random, BYTES)));

        Bytes dump = ((Reply.Bulk) succeeds(partition.call("DUMP", "k"))).bytes();
        succeeds(partition.call("RESTORE", "restored", 0, dump));
        importAs("copy", export("restored"));
        assertThat(export("copy").equals(export("k"))).isTrue();

        succeeds(call(remove, Bytes.EMPTY));
        partition.assertConsistent();
    }

    @ParameterizedTest
    @ValueSource(strings = {"SADD k ?", "ZADD k 1 ?", "HSET k ? v", "RPUSH k ?", "XADD k 1-1 f ?"})
    void theMemoryThatWroteAnElementSufficesToImportIt(String write) {
        succeeds(call(write, PartitionFixture.bytes(new Random(1), BYTES)));
        long written = partition.reservedBytes;
        importAs("copy", export("k"));
        assertThat(partition.reservedBytes).isLessThanOrEqualTo(written + (1 << 20));
    }

    private List<Element> export(String key) {
        return TransferCommands.page(succeeds(partition.run(TransferCommands.read(Bytes.utf8(key), 0, 10))))
                .elements();
    }

    private void importAs(String name, List<Element> elements) {
        Bytes copy = Bytes.utf8(name);
        succeeds(partition.run(
                TransferCommands.write(copy, Bytes.EMPTY, copy, Optional.empty(), Lifetime.FOREVER, elements)));
    }
}
