package io.quorate.acceptance.process;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Value;
import io.quorate.client.BatchItem;
import io.quorate.client.ListOptions;
import io.quorate.client.QuorateClient;
import io.quorate.client.Watch;
import io.quorate.client.WatchEndedException;
import io.quorate.client.WatchEvent;
import io.quorate.client.WatchOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** Writes to a file what the Java client of an earlier release returns for a large value, one call in each line. */
final class ReleasedClient {
    private ReleasedClient() {}

    public static void main(String[] arguments) throws IOException {
        List<Object> results = new ArrayList<>();
        Bytes key = Bytes.utf8("{released}large");
        Duration timeout = Duration.ofSeconds(30);
        try (QuorateClient client = QuorateClient.builder()
                        .address(arguments[0])
                        .deadline(timeout)
                        .maxAttempts(6)
                        .build();
                Watch watch = client.watch(WatchOptions.of(key))) {
            Iterator<WatchEvent> events = watch.iterator();
            WatchEvent event = events.next();
            client.put(key, Value.json("v".repeat(1_200_000)));
            results.add(client.get(key));
            results.add(client.page(ListOptions.of(key).withValues()));
            results.add(client.batch(List.of(new BatchItem.Read(key))));
            results.add(client.atomicBatch(List.of(new Command.Get(key))));
            results.add(client.atomicBatch(
                    List.of(new Command.Get(key), new Command.Add(Bytes.utf8("{released}count"), 1))));
            while (event instanceof WatchEvent.Progress) {
                event = events.next();
            }
            results.add(event);
        } catch (WatchEndedException ended) {
            results.add(ended.why());
        }
        Files.write(Path.of(arguments[1]), results.stream().map(String::valueOf).toList());
    }
}
