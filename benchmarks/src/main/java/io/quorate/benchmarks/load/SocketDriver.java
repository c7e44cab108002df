package io.quorate.benchmarks.load;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Drives all connections from one thread, because the load generator shares the machine with the servers and must use
 * little CPU.
 */
record SocketDriver(Routing routing, CodecFactory codecFactory) {
    private static final int CONNECT_TIMEOUT_MILLIS = 5_000;
    private static final long CONNECT_ALL_TIMEOUT_NANOS = Duration.ofSeconds(30).toNanos();
    private static final long SELECT_MILLIS = 100;

    /** An open loop wakes its selector this often, because select timeouts have only millisecond resolution. */
    private static final long TICK_MICROS = 200;

    private static final long IDLE_TIMEOUT_NANOS = Duration.ofSeconds(15).toNanos();

    /** Sends requests until the workload is finished and all responses have arrived. */
    void run(Workload workload, Load concurrency, Duration timeout) {
        List<LoadConnection> connections = new ArrayList<>();
        try (Selector selector = Selector.open()) {
            try {
                long startNanos = System.nanoTime();
                for (int i = 0; i < concurrency.connections(); i++) {
                    checkConnectTimeout(startNanos, i);
                    connections.add(connect(i, selector, concurrency, workload));
                }
                new EventLoop(selector, connections, workload, timeout).run();
            } finally {
                connections.forEach(LoadConnection::close);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void checkConnectTimeout(long startNanos, int connected) {
        if (System.nanoTime() - startNanos > CONNECT_ALL_TIMEOUT_NANOS) {
            throw new LostServerException("The server accepted only %d connections in %d s."
                    .formatted(connected, CONNECT_ALL_TIMEOUT_NANOS / 1_000_000_000));
        }
    }

    private LoadConnection connect(int number, Selector selector, Load concurrency, Workload workload)
            throws IOException {
        InetSocketAddress address = routing.group(number).address();
        SocketChannel channel = SocketChannel.open();
        try {
            Socket socket = channel.socket();
            socket.connect(address, CONNECT_TIMEOUT_MILLIS);
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            channel.configureBlocking(false);
        } catch (IOException refused) {
            channel.close();
            throw new LostServerException(
                    "Cannot connect to %s: %s.".formatted(address, refused.getMessage()), refused);
        }
        SelectionKey key = channel.register(selector, SelectionKey.OP_READ);
        LoadConnection connection = new LoadConnection(number, address, key, concurrency, codecFactory, workload);
        key.attach(connection);
        return connection;
    }

    /** The event loop that serves all connections. */
    private static final class EventLoop {
        private final Selector selector;
        private final List<LoadConnection> connections;
        private final Workload workload;
        private final Duration timeout;
        private final long startNanos = System.nanoTime();
        private long lastReceivedNanos = startNanos;
        private int first;

        EventLoop(Selector selector, List<LoadConnection> connections, Workload workload, Duration timeout) {
            this.selector = selector;
            this.connections = connections;
            this.workload = workload;
            this.timeout = timeout;
        }

        void run() throws IOException {
            connections.forEach(LoadConnection::sendRequests);
            try (ScheduledExecutorService ticker = Executors.newSingleThreadScheduledExecutor()) {
                if (workload.isPaced()) {
                    var _ = ticker.scheduleWithFixedDelay(selector::wakeup, 0, TICK_MICROS, TimeUnit.MICROSECONDS);
                }
                while (!(workload.isFinished() && outstanding() == 0)) {
                    selector.select(this::ready, SELECT_MILLIS);
                    if (workload.isPaced()) {
                        sendDueRequests();
                    }
                    checkTime();
                }
            }
        }

        private void ready(SelectionKey key) {
            LoadConnection connection = (LoadConnection) key.attachment();
            if (key.isReadable() && connection.receive() > 0) {
                lastReceivedNanos = System.nanoTime();
            }
            connection.sendRequests();
        }

        /** Offers due requests to the connections, starting with a different one each time. */
        private void sendDueRequests() {
            first = (first + 1) % connections.size();
            for (int i = 0; i < connections.size(); i++) {
                connections.get((first + i) % connections.size()).sendRequests();
            }
        }

        private int outstanding() {
            int sum = 0;
            for (LoadConnection connection : connections) {
                sum += connection.outstanding();
            }
            return sum;
        }

        private void checkTime() {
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
}
