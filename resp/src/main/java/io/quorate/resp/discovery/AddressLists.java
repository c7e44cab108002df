package io.quorate.resp.discovery;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.LoopId;
import io.quorate.core.cluster.ProcessId;
import io.quorate.core.message.PeerQuery;
import io.quorate.core.redis.Reply;
import io.quorate.resp.peers.PeerQueries;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Recognizes a client that was given the Redis ports of all workers, and must find exactly one master among them. Such a
 * client connects to all at once, from one host and with one library.
 *
 * @param others the live workers besides this one
 */
public record AddressLists(PeerQueries peers, Set<ProcessId> others, BiConsumer<Long, Runnable> timer) {
    /** The libraries that take such a list, by the start of their names, and the command with which they ask. */
    private static final Map<String, Bytes> LIBRARIES =
            Map.of("INFO", Bytes.utf8("Glide"), "ROLE", Bytes.utf8("Lettuce"));

    /** The most time between the connections of one client. A client with a single address waits this long, once. */
    private static final long SPREAD_MILLIS = 250;

    private static final long RETRY_MILLIS = 50;

    /** What a worker knows of a client's connection. */
    public record Connection(String host, Bytes library, long ageMillis) {
        public static Connection of(List<Bytes> words) {
            return new Connection(
                    words.get(0).toString(),
                    words.get(1),
                    Long.parseLong(words.get(2).toString()));
        }

        private List<Bytes> words() {
            return List.of(Bytes.utf8(host), library, Bytes.utf8(Long.toString(ageMillis)));
        }

        public boolean isOfSameClient(Connection other) {
            return Math.abs(ageMillis - other.ageMillis) <= SPREAD_MILLIS
                    && host.equals(other.host)
                    && library.equals(other.library);
        }
    }

    static boolean mayHaveList(String command, Connection connection) {
        return LIBRARIES.containsKey(command) && connection.library().startsWith(LIBRARIES.get(command));
    }

    /** Calls back with whether the client has connected to all other workers too. */
    void hasList(Connection connection, Consumer<Boolean> callback) {
        peers.queryConnected(new PeerQuery(PeerQuery.Kind.HAS_CLIENT, connection.words()), replies -> {
            boolean isEverywhere = replies.entrySet().stream()
                    .filter(reply -> reply.getValue().equals(Reply.ONE))
                    .map(reply -> LoopId.processOf(reply.getKey()))
                    .collect(Collectors.toSet())
                    .containsAll(others);
            if (isEverywhere || connection.ageMillis() >= SPREAD_MILLIS) {
                callback.accept(isEverywhere);
            } else {
                var older =
                        new Connection(connection.host(), connection.library(), connection.ageMillis() + RETRY_MILLIS);
                timer.accept(RETRY_MILLIS, () -> hasList(older, callback));
            }
        });
    }
}
