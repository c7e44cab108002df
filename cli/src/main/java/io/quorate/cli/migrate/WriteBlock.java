package io.quorate.cli.migrate;

import static io.quorate.cli.redis.RespClient.list;
import static io.quorate.cli.redis.RespClient.number;

import io.quorate.api.Bytes;
import io.quorate.cli.CommandFailedException;
import io.quorate.cli.Pause;
import io.quorate.cli.redis.RedisAddress;
import io.quorate.cli.redis.RespClient;
import io.quorate.cli.redis.Servers;
import io.quorate.cli.redis.UnavailableException;
import io.quorate.core.wire.CopyCommandsV1;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redis.clients.jedis.exceptions.JedisDataException;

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

    /** In the state while Quorate may reject writes. */
    private static final String READ_ONLY = "read-only";

    /** A client that has just received an element confirms that with its next command. */
    private static final long CONFIRMATION_MILLIS = 250;

    private final Route route;
    private final MigrationStateV1 state;

    WriteBlock(Route route, MigrationStateV1 state) {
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

    /** After a failure, the caller must {@link #lift} the block. */
    synchronized void impose(Servers.Topology topology, BooleanSupplier isCanceled)
            throws IOException, CommandFailedException {
        if (route.isReverse()) {
            setReadOnly(true);
            return;
        }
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
                refuse(primary, acceptedWrite(client, absentKey(topology, shard)));
            }
        }
    }

    /** Puts back the unconfirmed pops, which Redis would not deliver again. Writes must not resume meanwhile. */
    synchronized void settleDeliveries(BooleanSupplier isCanceled) throws IOException, CommandFailedException {
        Pause.millis(CONFIRMATION_MILLIS);
        try (RespClient worker = route.quorate().connect()) {
            for (int database : state.databases()) {
                worker.select(database);
                for (boolean hasMore = database > 0; hasMore && !isCanceled.getAsBoolean(); ) {
                    hasMore = number(list(worker.call("QUORATE.SETTLE")).getFirst()) > 0;
                }
            }
        }
    }

    /** Tries writes that change nothing. If the user may not run them, the server's version is the only evidence. */
    private static Optional<String> acceptedWrite(RespClient primary, Bytes key) throws IOException {
        primary.send("PERSIST", key);
        primary.send("EVAL", "return redis.call('PERSIST', KEYS[1])", 1, key);
        for (String kind : List.of("commands", "scripts")) {
            if (!(primary.replyOrError() instanceof JedisDataException)) {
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
        try {
            if (state.has(READ_ONLY)) {
                setReadOnly(false);
            }
        } catch (IOException | CommandFailedException unavailable) {
            // The next call tries again.
        }
        for (String name : state.withPrefix(PREVIOUS).keySet()) {
            try (RespClient client = route.redis().connect(address(name))) {
                restore(client, name);
            } catch (IOException | CommandFailedException unavailable) {
                // The value stays in the state, for the next call.
            }
        }
    }

    private synchronized void setReadOnly(boolean isOn) throws IOException, CommandFailedException {
        if (!state.isCutOver()) {
            try (RespClient worker = route.quorate().connect()) {
                state.put(READ_ONLY, "yes");
                setReadOnly(worker, state.databases(), isOn);
                state.put(READ_ONLY, isOn ? "yes" : "");
            }
        }
    }

    /** Makes databases of Quorate reject writes, or accept them again. */
    public static void setReadOnly(RespClient worker, List<Integer> stored, boolean isOn)
            throws IOException, CommandFailedException {
        worker.select(0);
        for (Object reply : worker.pipeline(
                Route.parts(worker, stored), part -> List.of(CopyCommandsV1.READ_ONLY, part, isOn ? "ON" : "OFF"))) {
            worker.checked(reply);
        }
    }

    private synchronized void restore(RespClient server, String name) throws IOException, CommandFailedException {
        if (state.has(name) && !state.isCutOver()) {
            // Any other value is the operator's, or the server has restarted.
            if (server.config(MIN_REPLICAS).orElse(UNREACHABLE_REPLICAS).equals(UNREACHABLE_REPLICAS)) {
                server.call("CONFIG", "SET", MIN_REPLICAS, state.value(name));
            }
            state.put(name, "");
        }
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
