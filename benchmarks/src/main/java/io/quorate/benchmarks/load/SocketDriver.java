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

/**
 * Drives all connections from one thread, because the load generator shares the machine with the servers and must use
 * little CPU.
 */
final class SocketDriver implements Driver {
    private static final int CONNECT_LIMIT_MILLIS = 5_000;
    private static final long CONNECT_ALL_LIMIT_NANOS = Duration.ofSeconds(30).toNanos();
    private static final long SELECT_MILLIS = 100;
    private static final long SILENCE_LIMIT_NANOS = Duration.ofSeconds(15).toNanos();

    private final Spread spread;
    private final WireKind wires;

    SocketDriver(Spread spread, WireKind wires) {
        this.spread = spread;
        this.wires = wires;
    }

    @Override
    public void run(Course course, Load width, Duration limit) {
        List<LoadConnection> connections = new ArrayList<>();
        try (Selector selector = Selector.open()) {
            try {
                long beginNanos = System.nanoTime();
                for (int i = 0; i < width.connections(); i++) {
                    checkPatience(beginNanos, i);
                    connections.add(connect(i, selector, width, course));
                }
                new Turns(selector, connections, course, limit).run();
            } finally {
                connections.forEach(LoadConnection::close);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void checkPatience(long beginNanos, int connected) {
        if (System.nanoTime() - beginNanos > CONNECT_ALL_LIMIT_NANOS) {
            throw new LostServerException("The server accepted only %d connections in %d s."
                    .formatted(connected, CONNECT_ALL_LIMIT_NANOS / 1_000_000_000));
        }
    }

    private LoadConnection connect(int number, Selector selector, Load width, Course course) throws IOException {
        InetSocketAddress address = spread.group(number).address();
        SocketChannel channel = SocketChannel.open();
        try {
            Socket socket = channel.socket();
            socket.connect(address, CONNECT_LIMIT_MILLIS);
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            channel.configureBlocking(false);
        } catch (IOException refused) {
            channel.close();
            throw new LostServerException(
                    "Cannot connect to %s: %s.".formatted(address, refused.getMessage()), refused);
        }
        SelectionKey key = channel.register(selector, SelectionKey.OP_READ);
        LoadConnection connection = new LoadConnection(number, address, key, width, wires, course);
        key.attach(connection);
        return connection;
    }

    /** The event loop that serves all connections. */
    private static final class Turns {
        private final Selector selector;
        private final List<LoadConnection> connections;
        private final Course course;
        private final Duration limit;
        private final long beginNanos = System.nanoTime();
        private long heardNanos = beginNanos;
        private int first;

        Turns(Selector selector, List<LoadConnection> connections, Course course, Duration limit) {
            this.selector = selector;
            this.connections = connections;
            this.course = course;
            this.limit = limit;
        }

        void run() throws IOException {
            connections.forEach(LoadConnection::ask);
            try (Ticker _ = course.isPaced() ? Ticker.waking(selector) : Ticker.NONE) {
                while (!(course.isOver() && unanswered() == 0)) {
                    selector.select(this::ready, SELECT_MILLIS);
                    if (course.isPaced()) {
                        askFromAnother();
                    }
                    checkTime();
                }
            }
        }

        private void ready(SelectionKey key) {
            LoadConnection connection = (LoadConnection) key.attachment();
            if (key.isReadable() && connection.receive() > 0) {
                heardNanos = System.nanoTime();
            }
            connection.ask();
        }

        /** Offers due requests to the connections, starting with a different one each time. */
        private void askFromAnother() {
            first = (first + 1) % connections.size();
            for (int i = 0; i < connections.size(); i++) {
                connections.get((first + i) % connections.size()).ask();
            }
        }

        private int unanswered() {
            int sum = 0;
            for (LoadConnection connection : connections) {
                sum += connection.unanswered();
            }
            return sum;
        }

        private void checkTime() {
            long now = System.nanoTime();
            if (now - heardNanos > SILENCE_LIMIT_NANOS && unanswered() > 0) {
                throw new LostServerException("The server has not responded for %d s; %d requests are in flight."
                        .formatted(SILENCE_LIMIT_NANOS / 1_000_000_000, unanswered()));
            }
            if (now - beginNanos > limit.toNanos()) {
                throw new LostServerException("The load did not finish within %d s.".formatted(limit.toSeconds()));
            }
        }
    }
}
