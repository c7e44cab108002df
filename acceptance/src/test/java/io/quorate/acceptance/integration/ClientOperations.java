package io.quorate.acceptance.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Revision;
import io.quorate.client.AtomicResult;
import io.quorate.client.BatchItem;
import io.quorate.client.Codec;
import io.quorate.client.CountResult;
import io.quorate.client.ListOptions;
import io.quorate.client.ListedKey;
import io.quorate.client.QuorateClient;
import io.quorate.client.ReadOptions;
import io.quorate.client.ReadResult;
import io.quorate.client.Watch;
import io.quorate.client.WatchEvent;
import io.quorate.client.WatchOptions;
import io.quorate.client.WriteResult;
import io.quorate.client.lock.Lease;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Checks every kind of operation with whichever release of the Java client is on the class path. The arguments are an
 * address and an unused key prefix.
 */
final class ClientOperations {
    private static final int KEYS = 40;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private ClientOperations() {}

    public static void main(String[] arguments) throws InterruptedException {
        String prefix = arguments[1];
        List<Bytes> keys = IntStream.range(10, 10 + KEYS)
                .mapToObj(number -> Bytes.utf8(prefix + number))
                .toList();
        try (QuorateClient client =
                QuorateClient.builder().address(arguments[0]).deadline(TIMEOUT).build()) {
            writeAndWatch(client, Bytes.utf8(prefix), keys);
            batchAndList(client, prefix, keys);
            transactAndLock(client, prefix, keys);
        }
    }

    private static void writeAndWatch(QuorateClient client, Bytes prefix, List<Bytes> keys) {
        try (Watch watch = client.watch(WatchOptions.of(prefix))) {
            Iterator<WatchEvent> events = watch.iterator();
            events.next();
            for (Bytes key : keys) {
                WriteResult result = client.add(key, 1);
                assertThat(result).isInstanceOf(WriteResult.Applied.class);
                Revision revision = ((WriteResult.Applied) result).revision();
                assertValue(client.get(key, ReadOptions.local().atLeast(revision)), "1");
                assertValue(
                        client.get(
                                key, ReadOptions.bounded(Duration.ofSeconds(1)).atLeast(revision)),
                        "1");
            }
            assertThat(Stream.generate(events::next)
                            .filter(WatchEvent.Change.class::isInstance)
                            .limit(KEYS)
                            .map(event -> ((WatchEvent.Change) event).key()))
                    .containsExactlyInAnyOrderElementsOf(keys);
        }
    }

    private static void batchAndList(QuorateClient client, String prefix, List<Bytes> keys) {
        client.batch(keys.stream()
                .<BatchItem>map(key -> new BatchItem.Write(new Command.Add(key, 1)))
                .toList());
        keys.forEach(key -> assertValue(client.get(key), "2"));
        assertThat(client.list(ListOptions.of(Bytes.utf8(prefix)).pageSize(7)))
                .map(ListedKey::key)
                .isEqualTo(keys);

        String tag = "{" + prefix + "}";
        assertThat(client.atomicBatch(
                        List.of(new Command.Add(Bytes.utf8(tag + "a"), 1), new Command.Add(Bytes.utf8(tag + "b"), 1))))
                .isInstanceOf(AtomicResult.Applied.class);
        assertThat(client.count(Bytes.utf8(tag))).isEqualTo(new CountResult.Counted(2));
    }

    private static void assertValue(ReadResult result, String text) {
        assertThat(result)
                .isInstanceOfSatisfying(
                        ReadResult.Found.class,
                        found -> assertThat(found.value().bytes()).isEqualTo(Bytes.utf8(text)));
    }

    private static void transactAndLock(QuorateClient client, String prefix, List<Bytes> keys)
            throws InterruptedException {
        client.commit(keys.stream().<Command>map(key -> new Command.Add(key, 1)).toList())
                .orThrow();
        client.transact(tx -> {
                    keys.forEach(key -> tx.update(key.toString(), Codec.LONG, old -> old.orElseThrow() + 1));
                    return true;
                })
                .orThrow();
        keys.forEach(key -> assertValue(client.get(key), "4"));

        client.bulkWrite(keys.stream()
                .<Command>map(key -> new Command.Delete(key, Condition.ALWAYS))
                .toList());
        assertThat(client.count(prefix)).isEqualTo(new CountResult.Counted(0));

        try (Lease _ = client.lock(prefix, TIMEOUT).acquire()) {
            assertThat(client.lock(prefix).tryAcquire(Duration.ZERO)).isEmpty();
        }
        client.lock(prefix).tryAcquire(TIMEOUT).orElseThrow().close();
    }
}
