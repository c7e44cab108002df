package io.quorate.benchmarks.load;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Drives all connections of one workload from one thread, because the load generator shares the machine with the servers
 * and must use little CPU.
 */
final class SocketDriver {
    private static final int CONNECT_TIMEOUT_MILLIS = 5_000;
    private static final long SELECT_MILLIS = 100;

    private static final long IDLE_TIMEOUT_NANOS = Duration.ofSeconds(15).toNanos();

    private final Workload workload;
    private final List<LoadConnection> connections = new ArrayList<>();
    private long lastReceivedNanos;

    SocketDriver(Workload workload) {
        this.workload = workload;
    }

    /** Sends requests until the workload is finished and all responses have arrived. */
    void run(Routing routing, CodecFactory codecFactory, Load concurrency, Duration timeout) {
        try (Selector selector = Selector.open()) {
            try {
                for (int i = 0; i < concurrency.connections(); i++) {
                    InetSocketAddress address = routing.address(i);
                    SelectionKey key = connect(address).register(selector, SelectionKey.OP_READ);
                    connections.add(new LoadConnection(address, key, concurrency, codecFactory, workload));
                    key.attach(connections.getLast());
                }
                serve(selector, timeout);
            } finally {
                connections.forEach(LoadConnection::close);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static SocketChannel connect(InetSocketAddress address) throws IOException {
        SocketChannel channel = SocketChannel.open();
        try {
            channel.socket().connect(address, CONNECT_TIMEOUT_MILLIS);
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            channel.configureBlocking(false);
            return channel;
        } catch (IOException refused) {
            channel.close();
            throw new LostServerException(
                    "Cannot connect to %s: %s.".formatted(address, refused.getMessage()), refused);
        }
    }

    private void serve(Selector selector, Duration timeout) throws IOException {
        long startNanos = System.nanoTime();
        lastReceivedNanos = startNanos;
        connections.forEach(LoadConnection::sendRequests);
        while (!(workload.isFinished() && outstanding() == 0)) {
            selector.select(this::ready, SELECT_MILLIS);
            checkTime(startNanos, timeout);
        }
    }

    private void ready(SelectionKey key) {
        LoadConnection connection = (LoadConnection) key.attachment();
        if (key.isReadable() && connection.receive() > 0) {
            lastReceivedNanos = System.nanoTime();
        }
        connection.sendRequests();
    }

    private int outstanding() {
        int sum = 0;
        for (LoadConnection connection : connections) {
            sum += connection.outstanding();
        }
        return sum;
    }

    private void checkTime(long startNanos, Duration timeout) {
        long now = System.nanoTime();
        if (now - lastReceivedNanos > IDLE_TIMEOUT_NANOS && outstanding() > 0) {
            throw new LostServerException("The server has not responded for %d s; %d requests are in flight."
                    .formatted(IDLE_TIMEOUT_NANOS / 1_000_000_000, outstanding()));
        }
        if (now - startNanos > timeout.toNanos()) {
            throw new LostServerException("The load did not finish within %d s.".formatted(timeout.toSeconds()));
        }
    }
}
