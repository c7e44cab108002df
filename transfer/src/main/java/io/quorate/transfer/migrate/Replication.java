package io.quorate.transfer.migrate;

import io.quorate.platform.failure.CommandFailedException;
import io.quorate.transfer.migrate.translate.ResyncException;
import io.quorate.transfer.redis.RedisAddress;
import io.quorate.transfer.redis.Servers;
import io.quorate.transfer.redis.UnavailableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The links of one generation, and a thread that points them at the current primaries. */
final class Replication implements AutoCloseable {
    static final long RETRY_MILLIS = 1_000;

    private interface Task {
        void run() throws IOException, CommandFailedException;
    }

    private final Servers.Topology topology;
    private final List<ReplicaLink> links = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Progress progress;
    private volatile @Nullable Exception failure;

    Replication(Servers source, MigrationStateV1 state, Path directory, Progress progress)
            throws IOException, CommandFailedException {
        this.progress = progress;
        topology = source.settledTopology();
        String layout = state.current("layout");
        if (!state.has(layout)) {
            discard(directory);
            state.put(layout, topology.layout());
        }
        requireLayout(topology, state.value(layout));
        for (RedisAddress primary : topology.primaries()) {
            links.add(new ReplicaLink(
                    source, primary, state, state.current(links.size()), directory.resolve("shard-" + links.size())));
        }
        links.forEach(link -> repeat(link::receive));
        repeat(() -> {
            Servers.Topology current = source.topology();
            requireLayout(current, topology.layout());
            for (int shard = 0; shard < links.size(); shard++) {
                links.get(shard).follow(current.primaries().get(shard));
            }
        });
    }

    /** The streams of two shards have no common order, so they cannot both change a key. */
    private static void requireLayout(Servers.Topology current, String layout) throws ResyncException {
        if (!current.layout().equals(layout)) {
            throw new ResyncException("slots have moved between shards");
        }
    }

    private void repeat(Task task) {
        threads.add(Thread.ofPlatform().daemon().name("replication").start(() -> {
            try {
                do {
                    try {
                        task.run();
                    } catch (UnavailableException e) {
                        if (closed.getCount() > 0) {
                            progress.waiting(String.valueOf(e.getMessage()));
                        }
                    }
                } while (!closed.await(RETRY_MILLIS, TimeUnit.MILLISECONDS));
            } catch (IOException | CommandFailedException | InterruptedException | RuntimeException e) {
                failure = e;
            }
        }));
    }

    /** Throws what has ended one of the threads. */
    void check() throws IOException, CommandFailedException {
        switch (failure) {
            case null -> {}
            case IOException e -> throw e;
            case CommandFailedException e -> throw e;
            case Exception e -> throw new IllegalStateException(e);
        }
    }

    List<ReplicaLink> links() {
        return links;
    }

    /** The slots, which are fixed, with their first primaries. */
    Servers.Topology topology() {
        return topology;
    }

    /** Deletes all snapshots and streams. */
    static void discard(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory, 2)) {
            for (Path file : files.toList()) {
                if (directory.relativize(file).toString().matches("shard-\\d+/(snapshot\\.rdb|\\d+\\.stream)")) {
                    Files.delete(file);
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        closed.countDown();
        links.forEach(ReplicaLink::close);
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        for (StreamSpool spool :
                links.stream().flatMap(link -> link.spool().stream()).toList()) {
            spool.close();
        }
    }
}
