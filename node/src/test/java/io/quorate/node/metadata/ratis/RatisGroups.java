package io.quorate.node.metadata.ratis;

import io.quorate.core.controller.MetadataLog;
import io.quorate.node.metadata.ControllerPeer;
import io.quorate.node.metadata.GroupTls;
import io.quorate.node.metadata.MetadataLogException;
import io.quorate.node.metadata.MetadataLogSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Settings for groups of controllers on free ports of the loopback address. */
public final class RatisGroups {
    private static final String LOOPBACK = "127.0.0.1";

    /** On a machine that is busy with other tests, a healthy leader may stall for a second. */
    private static final int SLOW_ELECTION_TIMEOUT_MILLIS = 1_500;

    private static final int LAST_PORT = 9_999;

    /** Below the ephemeral range, so that the system gives no port to another socket while its controller is stopped. */
    private static int nextPort = 9_300;

    private RatisGroups() {}

    static GroupUnderTest start(Path directory, int controllers, long snapshotEveryEntries) {
        List<ControllerPeer> peers = peers(controllers);
        return new GroupUnderTest(
                controllers, (id, listener) -> open(settings(directory, id, peers, snapshotEveryEntries), listener));
    }

    static MetadataLog open(MetadataLogSettings settings, RecordingListener listener) {
        return open(settings, new GroupTls(Optional.empty(), false), listener);
    }

    static MetadataLog open(MetadataLogSettings settings, GroupTls tls, RecordingListener listener) {
        try {
            return RatisMetadataLog.open(settings, tls, listener, failure -> {
                throw new IllegalStateException("The metadata log failed", failure);
            });
        } catch (MetadataLogException refused) {
            throw new IllegalStateException(refused);
        }
    }

    static MetadataLogSettings settings(
            Path directory, String id, List<ControllerPeer> peers, long snapshotEveryEntries) {
        return new MetadataLogSettings(
                id,
                peers,
                "test",
                directory.resolve(id),
                LOOPBACK,
                snapshotEveryEntries,
                SLOW_ELECTION_TIMEOUT_MILLIS,
                false,
                false);
    }

    /** Controllers {@code c1}, {@code c2}, … on free ports that no earlier call has returned. */
    static List<ControllerPeer> peers(int controllers) {
        return IntStream.rangeClosed(1, controllers)
                .mapToObj(number -> new ControllerPeer("c" + number, LOOPBACK, freePort()))
                .toList();
    }

    public static synchronized int freePort() {
        while (nextPort <= LAST_PORT) {
            try (ServerSocket socket = new ServerSocket(nextPort++, 1, InetAddress.getLoopbackAddress())) {
                return socket.getLocalPort();
            } catch (IOException taken) {
                // Try the next port.
            }
        }
        throw new IllegalStateException("no free port up to " + LAST_PORT);
    }
}
