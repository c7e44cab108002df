package io.quorate.resp.pubsub;

import io.quorate.api.Bytes;
import io.quorate.core.access.Permissions;
import io.quorate.core.cluster.Now;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.message.PeerQuery;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Reply;
import io.quorate.resp.peers.PeerQueries;
import io.quorate.resp.peers.Scheduler;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;

/**
 * MONITOR. A worker with a monitoring client polls the others, which record their clients' commands only while it does.
 * Confined to the event loop.
 */
public final class Monitors {
    private static final long POLL_MILLIS = 50;
    private static final long EXPIRY_NANOS = 3_000 * Now.NANOS_PER_MILLI;

    /** The lines that wait for one poll. Further ones are only counted. */
    private static final int MAX_BUFFERED_BYTES = 1 << 20;

    /** A line ends with an ellipsis once it has this length. */
    private static final int MAX_LINE_BYTES = 16 << 10;

    /** Their arguments can be passwords. */
    private static final Set<String> REDACTED = Set.of("AUTH", "HELLO", "ACL", "CONFIG");

    private static final class Lines {
        final List<Reply> lines = new ArrayList<>();
        final long sinceNanos;
        long bytes;
        long dropped;

        Lines(long sinceNanos) {
            this.sinceNanos = sinceNanos;
        }
    }

    private final PeerQueries peers;
    private final Scheduler scheduler;
    private final Set<Subscriber> local = new CopyOnWriteArraySet<>();
    private final Map<String, Lines> remote = new HashMap<>();
    private boolean isPolling;

    public Monitors(PeerQueries peers, Scheduler scheduler) {
        this.peers = peers;
        this.scheduler = scheduler;
        peers.serve(PeerQuery.Kind.MONITOR, (worker, _) -> {
            Lines taken = Objects.requireNonNullElse(remote.put(worker, new Lines(scheduler.nanos())), new Lines(0));
            if (taken.dropped > 0) {
                taken.lines.add(new Reply.Simple(
                        start(0, peers.self + ":0") + " \"(" + taken.dropped + " commands omitted)\""));
            }
            return new Reply.Array(taken.lines);
        });
    }

    /** The lines show the data of all users. */
    public static boolean isAllowed(Permissions permissions) {
        return permissions.monitor() && permissions.canRead(KeyPrefix.ALL);
    }

    /** Adds a client once the other workers record, right after its confirmation. */
    public void add(Subscriber client, Runnable confirm) {
        poll(() -> {
            confirm.run();
            if (!client.isClosed) {
                local.add(client);
            }
            if (!isPolling) {
                keepPolling();
            }
        });
    }

    public boolean contains(Subscriber client) {
        return local.contains(client);
    }

    public void remove(Subscriber client) {
        local.remove(client);
    }

    private void keepPolling() {
        isPolling = !local.isEmpty();
        if (isPolling) {
            scheduler.after(POLL_MILLIS, () -> poll(this::keepPolling));
        }
    }

    private void poll(Runnable then) {
        peers.queryConnected(new PeerQuery(PeerQuery.Kind.MONITOR, List.of()), replies -> {
            replies.forEach((worker, reply) -> {
                if (reply instanceof Reply.Array(List<Reply> lines)) {
                    lines.forEach(line -> deliver(worker, line));
                }
            });
            then.run();
        });
    }

    private void deliver(String worker, Reply line) {
        for (Subscriber client : local) {
            if (!isAllowed(client.permissions.get())) {
                remove(client);
                client.output.abort();
            } else if (client.view.workers().test(worker)) {
                client.push(line);
            }
        }
    }

    public void record(int database, String address, String name, Arguments arguments) {
        if (local.isEmpty() && remote.isEmpty()) {
            return;
        }
        StringBuilder text = new StringBuilder(start(database, address));
        for (int index = 0; index < arguments.count() && text.length() < MAX_LINE_BYTES; index++) {
            quote(index > 0 && REDACTED.contains(name) ? Bytes.utf8("(redacted)") : arguments.at(index), text);
        }
        Reply line = new Reply.Simple(text.length() < MAX_LINE_BYTES ? text.toString() : text + " \"...\"");
        deliver(peers.self, line);
        remote.values().removeIf(waiting -> scheduler.nanos() - waiting.sinceNanos > EXPIRY_NANOS);
        for (Lines waiting : remote.values()) {
            waiting.bytes += text.length();
            if (waiting.bytes <= MAX_BUFFERED_BYTES) {
                waiting.lines.add(line);
            } else {
                waiting.dropped++;
            }
        }
    }

    private static String start(int database, String address) {
        return BigDecimal.valueOf(ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now()), 6) + " [" + database + " "
                + address + "]";
    }

    private static void quote(Bytes argument, StringBuilder text) {
        text.append(" \"");
        for (int at = 0; at < argument.length() && text.length() < MAX_LINE_BYTES; at++) {
            byte next = argument.at(at);
            int escape = "\"\\\n\r\t".indexOf(next);
            if (escape >= 0) {
                text.append('\\').append("\"\\nrt".charAt(escape));
            } else if (next < ' ' || next > '~') {
                text.append("\\x").append(HexFormat.of().toHexDigits(next));
            } else {
                text.append((char) next);
            }
        }
        text.append('"');
    }
}
