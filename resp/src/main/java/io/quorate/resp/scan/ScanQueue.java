package io.quorate.resp.scan;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.Consumer;

/** Limits the scans that run at the same time. The others wait in arrival order. Confined to the event loop. */
public final class ScanQueue {
    private final int limit;

    /** By client id: a connection runs one scan at a time. */
    private final SequencedMap<Long, Runnable> waiting = new LinkedHashMap<>();

    private int running;
    private boolean isStarting;

    public ScanQueue(int limit) {
        this.limit = limit;
    }

    public <T> void run(long client, Consumer<Consumer<T>> scan, Consumer<T> callback) {
        waiting.put(
                client,
                () -> scan.accept(result -> {
                    running--;
                    startWaiting();
                    callback.accept(result);
                }));
        startWaiting();
    }

    public void disconnected(long client) {
        waiting.remove(client);
    }

    private void startWaiting() {
        if (isStarting) {
            return;
        }
        isStarting = true;
        try {
            while (running < limit && !waiting.isEmpty()) {
                running++;
                waiting.pollFirstEntry().getValue().run();
            }
        } finally {
            isStarting = false;
        }
    }
}
