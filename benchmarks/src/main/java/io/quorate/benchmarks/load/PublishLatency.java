package io.quorate.benchmarks.load;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;

/**
 * Measures the time from sending {@code PUBLISH} to one server until a subscriber of another server has the message.
 * One message is in flight at a time, and each is checked.
 */
public record PublishLatency(InetSocketAddress publishAt, InetSocketAddress subscribeAt) {
    /** The channels are used in turn, so that the result does not depend on the location of one leader. */
    public static final int CHANNELS = 16;

    /** The pause between measured messages. The warm-up has none, so that the JIT compiler sees enough of them. */
    public static final Duration PAUSE = Duration.ofMillis(2);

    private static final int TIMEOUT_MILLIS = 15_000;
    private static final int SIGNIFICANT_DIGITS = 3;
    private static final double NANOS_PER_SECOND = 1e9;

    /** @throws IllegalStateException if a command is rejected, or a message is lost, repeated or out of order */
    public LoadResult run(Timing timing, MeasurementListener listener) {
        try (Socket publishing = new Socket();
                Socket subscribing = new Socket()) {
            Connection publisher = Connection.open(publishing, publishAt);
            Connection subscriber = Connection.open(subscribing, subscribeAt);
            for (int i = 0; i < CHANNELS; i++) {
                subscriber.send("SUBSCRIBE " + channel(i));
                subscriber.expect("*3", "subscribe", channel(i), ":" + (i + 1));
            }
            long number = 0;
            for (long end = System.nanoTime() + timing.warmUp().toNanos(); System.nanoTime() - end < 0; ) {
                deliver(publisher, subscriber, number++);
            }
            Histogram nanos = new Histogram(SIGNIFICANT_DIGITS);
            listener.onStart();
            long start = System.nanoTime();
            do {
                LockSupport.parkNanos(PAUSE.toNanos());
                nanos.recordValue(deliver(publisher, subscriber, number++));
            } while (System.nanoTime() - start < timing.measured().toNanos());
            double seconds = (System.nanoTime() - start) / NANOS_PER_SECOND;
            listener.onEnd();
            long count = nanos.getTotalCount();
            return new LoadResult(
                    "publish", seconds, count, count / seconds, 0, 0, 0, LoadResult.Latency.of(nanos), "");
        } catch (IOException e) {
            throw new LostServerException("Cannot publish or subscribe: %s.".formatted(e.getMessage()), e);
        }
    }

    private static String channel(long number) {
        return "channel-" + number % CHANNELS;
    }

    /** Publishes one message and returns the nanoseconds until its delivery. */
    private static long deliver(Connection publisher, Connection subscriber, long number) throws IOException {
        String channel = channel(number);
        String message = "message-" + number;
        long start = System.nanoTime();
        publisher.send("PUBLISH " + channel + " " + message);
        try {
            subscriber.expect("*3", "message", channel, message);
        } catch (SocketTimeoutException e) {
            throw new LostServerException("A message was not delivered. PUBLISH returned " + publisher.line(), e);
        }
        long nanos = System.nanoTime() - start;
        String reply = publisher.line();
        if (!reply.startsWith(":")) {
            throw new IllegalStateException("Unexpected reply to PUBLISH: " + reply);
        }
        return nanos;
    }

    /** A blocking connection that sends inline commands. */
    private record Connection(Socket socket, BufferedReader in) {
        static Connection open(Socket socket, InetSocketAddress address) throws IOException {
            socket.connect(address, TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.setTcpNoDelay(true);
            return new Connection(
                    socket, new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8)));
        }

        void send(String command) throws IOException {
            socket.getOutputStream().write((command + "\r\n").getBytes(StandardCharsets.US_ASCII));
        }

        /** Reads the given lines, apart from the lengths of bulk strings. */
        void expect(String... lines) throws IOException {
            for (String expected : lines) {
                String line = line();
                String found = line.startsWith("$") ? line() : line;
                if (!found.equals(expected)) {
                    throw new IllegalStateException(
                            "The subscriber expected '%s' but received '%s'.".formatted(expected, found));
                }
            }
        }

        String line() throws IOException {
            String line = in.readLine();
            if (line == null) {
                throw new IOException("the server closed the connection");
            }
            return line;
        }
    }
}
