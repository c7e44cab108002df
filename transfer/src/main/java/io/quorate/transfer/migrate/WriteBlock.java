package io.quorate.transfer.migrate;

import static io.quorate.transfer.redis.Resp.error;
import static io.quorate.transfer.redis.Resp.list;
import static io.quorate.transfer.redis.Resp.number;
import static io.quorate.transfer.redis.Resp.text;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import io.quorate.core.key.Database;
import io.quorate.core.key.Key;
import io.quorate.core.key.Numbering;
import io.quorate.core.redis.Reply;
import io.quorate.core.wire.CopyCommandsV1;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.threads.Pause;
import io.quorate.transfer.redis.RedisAddress;
import io.quorate.transfer.redis.Resp;
import io.quorate.transfer.redis.RespClient;
import io.quorate.transfer.redis.Servers;
import io.quorate.transfer.redis.UnavailableException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Makes the source reject writes. Quorate has a command for that. The primaries of Redis do so if they need more replicas
 * than they have. Unlike CLIENT PAUSE, that
 * does not block Sentinel's messages, which would cause a failover.
 *
 * <p>Each previous value is in the state before it is replaced, and until it has been restored. So a later attempt or
 * process can lift the block. Thread-safe; a cutover holds the monitor until its outcome is known.
 */
public final class WriteBlock {
    private static final String MIN_REPLICAS = "min-replicas-to-write";
    private static final String UNREACHABLE_REPLICAS = "1000";

    /** Followed by a port, a space and a host. */
    private static final String PREVIOUS = "blocked.";

    /** In the state while Quorate may reject writes: to the migrated databases, or to {@link #ALL}. */
    private static final String READ_ONLY = "read-only";

    private static final String ALL = "all";
    private static final String SETTLE = "QUORATE.SETTLE";
    private static final long POLL_MILLIS = 10;
    private static final int CONCURRENT_SERVERS = 64;

    /** A client that has just received an element confirms that with its next command. */
    private static final long CONFIRMATION_MILLIS = 250;

    private interface Step {
        /** @param name that of the server's block in the state */
        void run(RespClient server, String name) throws IOException, CommandFailedException;
    }

    private final Route route;
    private final MigrationStateV1 state;
    private final Progress progress;

    WriteBlock(Route route, MigrationStateV1 state, Progress progress) {
        this.progress = progress;
        this.route = route;
        this.state = state;
    }

    /** Returns why a block would not work, as the predicate of a sentence about the server. It changes nothing. */
    static Optional<String> obstacle(RespClient primary) throws IOException {
        if (!primary.isAtLeast(6, 0, 17) || (primary.isAtLeast(6, 1, 0) && !primary.isAtLeast(6, 2, 7))) {
            return Optional.of("is Redis " + primary.info("redis_version") + ", whose scripts ignore " + MIN_REPLICAS);
        }
        primary.send("CONFIG", "SET", MIN_REPLICAS, "invalid");
        if (primary.denial().isPresent() || primary.config(MIN_REPLICAS).isEmpty()) {
            return Optional.of("denies CONFIG");
        }
        return primary.config("min-replicas-max-lag").orElse("0").equals("0")
                ? Optional.of("has min-replicas-max-lag 0, which disables " + MIN_REPLICAS)
                : Optional.empty();
    }

    /**
     * Returns when the source changes no more. After a failure, the caller must {@link #lift} the block.
     *
     * <p>One server or partition that does not respond must not keep the others from writing. So another thread sends the
     * commands, and a cancellation allows writes without waiting for it. The state keeps the block, because a command of
     * that thread may still arrive.
     *
     * @param isDrained cancels the block when it completes
     */
    synchronized void impose(Servers.Topology topology, boolean stopsWrites, CompletableFuture<Boolean> isDrained)
            throws IOException, CommandFailedException {
        CompletableFuture<Void> attempt = new CompletableFuture<>();
        Thread.ofPlatform().daemon().name("block").start(() -> {
            try {
                if (route.isReverse()) {
                    blockQuorate(stopsWrites, isDrained::isDone);
                } else if (stopsWrites) {
                    blockRedis(topology, isDrained::isDone);
                }
                attempt.complete(null);
            } catch (IOException | CommandFailedException | RuntimeException e) {
                attempt.completeExceptionally(e);
            }
        });
        try {
            CompletableFuture.anyOf(attempt, isDrained).join();
            if (!attempt.isDone()) {
                atEachServer(this::restore);
            }
            attempt.join();
        } catch (CompletionException e) {
            switch (e.getCause()) {
                case IOException cause -> throw cause;
                case CommandFailedException cause -> throw cause;
                case null, default -> throw e;
            }
        }
    }

    private void blockRedis(Servers.Topology topology, BooleanSupplier isCanceled)
            throws IOException, CommandFailedException {
        route.redis().forEach(topology, primary -> refuse(primary.address(), obstacle(primary)));
        for (int shard = 0; shard < topology.primaries().size(); shard++) {
            RedisAddress primary = topology.primaries().get(shard);
            try (RespClient client = route.redis().connect(primary)) {
                String current = client.config(MIN_REPLICAS)
                        .orElseThrow(() -> new UnavailableException(primary + " did not report " + MIN_REPLICAS));
                if (isCanceled.getAsBoolean()) {
                    throw new UnavailableException("the source did not respond within --timeout");
                }
                String name = PREVIOUS + primary.port() + " " + primary.host();
                if (!state.has(name) || !current.equals(UNREACHABLE_REPLICAS)) {
                    state.put(name, current);
                }
                client.call("CONFIG", "SET", MIN_REPLICAS, UNREACHABLE_REPLICAS);
                refuse(
                        primary,
                        acceptedWrite(client, absentKey(topology, shard)).filter(_ -> !isCanceled.getAsBoolean()));
            }
        }
    }

    /** Without {@code --db}, the databases that Redis lacks must stay empty. */
    private void blockQuorate(boolean stopsWrites, BooleanSupplier isCanceled)
            throws IOException, CommandFailedException {
        try (RespClient worker = route.quorate().connect()) {
            route.requireNoOmission(worker);
            List<Database> others = route.isComplete() ? otherDatabases() : List.of();
            if (stopsWrites) {
                state.put(READ_ONLY, route.isComplete() ? ALL : "yes");
                makeReadOnly(worker, others, false, isCanceled);
                makeReadOnly(worker, state.databases(), true, isCanceled);
            }
            Pause.millis(CONFIRMATION_MILLIS);
            settleDeliveries(worker, others, isCanceled);
            route.requireNoOmission(worker);
        }
    }

    private List<Database> otherDatabases() {
        return Database.ALL.stream().filter(database -> !state.owns(database)).toList();
    }

    /** Returns when no earlier write can change the databases, or after a cancellation. */
    private static void makeReadOnly(
            RespClient worker, List<Database> databases, boolean isRequired, BooleanSupplier isCanceled)
            throws IOException, CommandFailedException {
        List<Key> locked = Route.parts(worker, databases);
        while (!locked.isEmpty() && !isCanceled.getAsBoolean()) {
            locked = setReadOnly(worker, locked, true, isRequired);
            if (!locked.isEmpty() && (!Pause.millis(POLL_MILLIS) || isCanceled.getAsBoolean())) {
                // The sharded database counts as locked with any other of its partition.
                Database database =
                        Collections.max(locked.stream().map(Key::database).toList());
                throw new UnavailableException("a script, long command or transaction kept keys of database "
                        + worker.numbering().number(database) + " locked beyond --timeout");
            }
        }
    }

    /** Puts back the unconfirmed pops, which Redis would not deliver again. Of the other databases, few have been used. */
    private void settleDeliveries(RespClient worker, List<Database> others, BooleanSupplier isCanceled)
            throws IOException, CommandFailedException {
        List<Database> databases = new ArrayList<>(state.databases());
        worker.inEach(
                        others.stream()
                                .filter(each -> !each.isSharded())
                                .map(route.numbering()::number)
                                .toList(),
                        SETTLE)
                .forEach((number, reply) -> {
                    // A database that the user may not write belongs to others. Any other error is reported below.
                    if (error(reply).isEmpty()
                            ? number(list(reply).getFirst()) > 0
                            : !error(reply).startsWith("NOPERM")) {
                        databases.add(route.numbering().database(number));
                    }
                });
        for (Database database : databases) {
            worker.select(database);
            for (boolean hasMore = !database.isSharded(); hasMore && !isCanceled.getAsBoolean(); ) {
                hasMore = number(list(worker.call(SETTLE)).getFirst()) > 0;
            }
        }
    }

    /** Tries writes that change nothing. If the user may not run them, the server's version is the only evidence. */
    private static Optional<String> acceptedWrite(RespClient primary, Bytes key) throws IOException {
        primary.send("PERSIST", key);
        primary.send("EVAL", "return redis.call('PERSIST', KEYS[1])", 1, key);
        for (String kind : List.of("commands", "scripts")) {
            if (!(primary.replyOrError() instanceof Reply.ErrorReply)) {
                return Optional.of("lets " + kind + " write despite " + MIN_REPLICAS);
            }
        }
        return Optional.empty();
    }

    private static Bytes absentKey(Servers.Topology topology, int shard) {
        return Stream.iterate(0, tag -> tag + 1)
                .map(tag -> Bytes.utf8(".quorate-migration{" + tag + "}probe"))
                .filter(key -> topology.shardOf(key) == shard)
                .findFirst()
                .orElseThrow();
    }

    private static void refuse(RedisAddress primary, Optional<String> reason) throws CommandFailedException {
        if (reason.isPresent()) {
            throw new CommandFailedException(
                    primary + " " + reason.get() + ". Stop all writers yourself, and add --writes-stopped.");
        }
    }

    /** Restores the previous values on the servers that respond, unless the cutover is complete. */
    void lift() {
        atEachServer((server, name) -> {
            synchronized (this) {
                restore(server, name);
                if (!state.isCutOver()) {
                    state.put(name, "");
                }
            }
        });
    }

    /** Connects to the servers that may reject writes, concurrently. After a failure, the next call tries again. */
    private void atEachServer(Step step) {
        Stream.concat(Stream.of(READ_ONLY).filter(state::has), state.withPrefix(PREVIOUS).keySet().stream())
                .gather(Gatherers.mapConcurrent(CONCURRENT_SERVERS, name -> {
                    try (RespClient server = name.equals(READ_ONLY)
                            ? route.quorate().connect()
                            : route.redis().connect(address(name))) {
                        step.run(server, name);
                        return Optional.<String>empty();
                    } catch (IOException | CommandFailedException e) {
                        return Optional.of(text(e.getMessage()).replaceFirst("\\.$", ""));
                    }
                }))
                .flatMap(Optional::stream)
                .forEach(
                        cause -> progress.waiting("writes cannot be allowed again after a canceled cutover: " + cause));
    }

    private void restore(RespClient server, String name) throws IOException, CommandFailedException {
        if (!state.has(name) || state.isCutOver()) {
            return;
        }
        if (name.equals(READ_ONLY)) {
            allowWrites(server, state.databases());
            if (state.value(name).equals(ALL)) {
                setReadOnly(server, Route.parts(server, otherDatabases()), false, false);
            }
        } else if (server.config(MIN_REPLICAS).orElse(UNREACHABLE_REPLICAS).equals(UNREACHABLE_REPLICAS)) {
            // Any other value is the operator's, or the server has restarted.
            server.call("CONFIG", "SET", MIN_REPLICAS, state.value(name));
        }
    }

    /** Makes databases of Quorate accept writes again. */
    public static void allowWrites(RespClient worker, List<Database> databases)
            throws IOException, CommandFailedException {
        setReadOnly(worker, Route.parts(worker, databases), false, true);
    }

    /**
     * Returns the parts that an earlier write may still change.
     *
     * @param isRequired whether the user must have the permission; otherwise the databases may belong to other users
     */
    private static List<Key> setReadOnly(RespClient worker, List<Key> parts, boolean isOn, boolean isRequired)
            throws IOException, CommandFailedException {
        String mode = isOn ? CopyCommandsV1.NO_WAIT : "OFF";
        Partitioning partitioning = Route.partitioning(worker);
        List<List<Key>> groups = List.copyOf(parts.stream()
                .collect(Collectors.groupingBy(part -> partitioning.of(part.stored())))
                .values());
        Numbering numbering = worker.numbering();
        worker.select(Database.SHARDED);
        Iterator<Reply> replies = worker.pipeline(
                        groups,
                        group -> Resp.command(
                                CopyCommandsV1.READ_ONLY,
                                mode,
                                group.stream()
                                        .flatMap(part ->
                                                Resp.command(numbering.number(part.database()), part.name()).stream())
                                        .toList()))
                .iterator();
        List<Key> locked = new ArrayList<>();
        for (List<Key> group : groups) {
            Reply reply = replies.next();
            if (isRequired || !error(reply).startsWith("NOPERM")) {
                List<Reply> numbers = list(worker.checked(reply));
                group.stream()
                        .filter(part -> numbers.contains(new Reply.Int(numbering.number(part.database()))))
                        .forEach(locked::add);
            }
        }
        return locked;
    }

    /** Returns a sentence for each server that may still reject writes. */
    String advice() {
        return state.has(READ_ONLY)
                ? " Quorate may reject writes until 'migrate follow' reaches it, or you run 'quorate database allow-writes'."
                : state.withPrefix(PREVIOUS).entrySet().stream()
                        .map(this::advice)
                        .collect(Collectors.joining());
    }

    private String advice(Map.Entry<String, String> previous) {
        return " %s may reject writes until 'migrate follow' reaches it, or you run 'CONFIG SET %s %s' there."
                .formatted(address(previous.getKey()), MIN_REPLICAS, previous.getValue());
    }

    private RedisAddress address(String name) {
        String[] parts = name.substring(PREVIOUS.length()).split(" ", 2);
        return route.redis().at(parts[1], Integer.parseInt(parts[0]));
    }
}
