package io.quorate.benchmarks.load;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;

/**
 * Measures the time from sending a message to one server until a client that waits at another server has it. One
 * message is in flight at a time, and each is checked.
 */
public record DeliveryLatency(Kind kind, InetSocketAddress sendAt, InetSocketAddress receiveAt) {
    /** The command that sends a message. */
    public enum Kind {
        PUBLISH,
        /** A channel is a list, on which the receiver blocks in {@code BLPOP}. */
        RPUSH
    }

    /** The channels are used in turn, so that the result does not depend on the location of one leader. */
    public static final int CHANNELS = 16;

    /** The pause before a measured message, in which a {@code BLPOP} reaches its leader and blocks. */
    public static final Duration PAUSE = Duration.ofMillis(2);

    /** Shorter, so that the JIT compiler sees enough messages. */
    private static final Duration WARM_UP_PAUSE = PAUSE.dividedBy(10);

    private static final int TIMEOUT_MILLIS = 15_000;
    private static final int SIGNIFICANT_DIGITS = 3;
    private static final double NANOS_PER_SECOND = 1e9;

    /** @throws IllegalStateException if a command is rejected, or a message is lost, repeated or out of order */
    public LoadResult run(Timing timing, MeasurementListener listener) {
        try (Socket sending = new Socket();
                Socket receiving = new Socket()) {
            Connection sender = Connection.open(sending, sendAt);
            Connection receiver = Connection.open(receiving, receiveAt);
            for (int i = 0; kind == Kind.PUBLISH && i < CHANNELS; i++) {
                receiver.send("SUBSCRIBE " + channel(i));
                receiver.expect("*3", "subscribe", channel(i), ":" + (i + 1));
            }
            long number = 0;
            for (long end = System.nanoTime() + timing.warmUp().toNanos(); System.nanoTime() - end < 0; ) {
                deliver(sender, receiver, number++, WARM_UP_PAUSE);
            }
            Histogram nanos = new Histogram(SIGNIFICANT_DIGITS);
            listener.onStart();
            long start = System.nanoTime();
            do {
                nanos.recordValue(deliver(sender, receiver, number++, PAUSE));
            } while (System.nanoTime() - start < timing.measured().toNanos());
            double seconds = (System.nanoTime() - start) / NANOS_PER_SECOND;
            listener.onEnd();
            long count = nanos.getTotalCount();
            return new LoadResult(
                    kind.name().toLowerCase(Locale.ROOT),
                    seconds,
                    count,
                    count / seconds,
                    0,
                    0,
                    0,
                    LoadResult.Latency.of(nanos),
                    "");
        } catch (IOException e) {
            throw new LostServerException("Cannot send or receive: %s.".formatted(e.getMessage()), e);
        }
    }

    private static String channel(long number) {
        return "channel-" + number % CHANNELS;
    }

    /** Sends one message and returns the nanoseconds until its delivery. */
    private long deliver(Connection sender, Connection receiver, long number, Duration pause) throws IOException {
        String channel = channel(number);
        String message = "message-" + number;
        if (kind == Kind.RPUSH) {
            receiver.send("BLPOP " + channel + " 0");
        }
        LockSupport.parkNanos(pause.toNanos());
        long start = System.nanoTime();
        sender.send(kind + " " + channel + " " + message);
        try {
            if (kind == Kind.PUBLISH) {
                receiver.expect("*3", "message", channel, message);
            } else {
                receiver.expect("*2", channel, message);
            }
        } catch (SocketTimeoutException e) {
            throw new LostServerException("A message was not delivered. " + kind + " returned " + sender.line(), e);
        }
        long nanos = System.nanoTime() - start;
        String reply = sender.line();
        if (!reply.startsWith(":")) {
            throw new IllegalStateException("Unexpected reply to " + kind + ": " + reply);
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
                            "The receiver expected '%s' but received '%s'.".formatted(expected, found));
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
