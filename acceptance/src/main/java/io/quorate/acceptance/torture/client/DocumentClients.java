package io.quorate.acceptance.torture.client;

import io.quorate.acceptance.harness.RedisConnection;
import io.quorate.acceptance.torture.cluster.RunPlan;
import io.quorate.acceptance.torture.cluster.TorturedCluster;
import io.quorate.platform.threads.Pause;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/**
 * Redis clients at every worker that append tokens to an array of a shared JSON document. Each acknowledged token must end
 * up at the position that its reply has named, and no token twice.
 */
final class DocumentClients extends RedisWorkload {
    static final String KEY_PREFIX = "document/";

    private static final int DATABASES = 2;
    private static final long PAUSE_MILLIS = 100;

    /** After this many, the clients start a new document, so that each stays small. */
    private static final int TOKENS_PER_DOCUMENT = 500;

    private record Document(int database, String key) {}

    private final AtomicLong lastToken = new AtomicLong();

    /** The position of each acknowledged token, from 1. */
    private final Map<Document, Map<String, Integer>> positions = new ConcurrentHashMap<>();

    DocumentClients(TorturedCluster cluster) {
        super(cluster);
        for (String worker : RunPlan.WORKERS) {
            IntStream.range(0, DATABASES)
                    .forEach(
                            database -> startClient(worker, database, (connection, _) -> append(connection, database)));
        }
    }

    private void append(RedisConnection connection, int database) throws IOException {
        String created = "";
        while (Pause.millis(PAUSE_MILLIS) && !isStopped()) {
            long number = lastToken.incrementAndGet();
            String token = Long.toString(number);
            String key = KEY_PREFIX + number / TOKENS_PER_DOCUMENT;
            if (key.equals(created)
                    || call(connection, "JSON.SET", key, "$", "{\"tokens\":[]}", "NX")
                            .isPresent()) {
                created = key;
                call(connection, "JSON.ARRAPPEND", key, ".tokens", token)
                        .ifPresent(length -> positions
                                .computeIfAbsent(new Document(database, key), _ -> new ConcurrentHashMap<>())
                                .put(token, Integer.valueOf(length.substring(1))));
            }
        }
    }

    @Override
    void check() {
        positions.forEach((document, acknowledged) -> read(document.toString(), document.database(), connection -> {
            String array = connection.call("JSON.GET", document.key(), ".tokens");
            List<String> tokens = List.of(array.replaceAll("[\\[\\]]", "").split(",", -1));
            if (new HashSet<>(tokens).size() < tokens.size()
                    || acknowledged.entrySet().stream()
                            .anyMatch(token -> tokens.indexOf(token.getKey()) + 1 != token.getValue())) {
                violations.violation("%s has %s, but acknowledged %s".formatted(document, array, acknowledged));
            }
        }));
        violations.require(!positions.isEmpty(), "no change of a document was acknowledged");
    }
}
