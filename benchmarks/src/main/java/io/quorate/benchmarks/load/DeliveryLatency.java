package io.quorate.benchmarks.load;

import io.quorate.acceptance.harness.RedisConnection;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;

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

    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /** @throws IllegalStateException if a command is rejected, or a message is lost, repeated or out of order */
    public LoadResult run(Timing timing, MeasurementListener listener) {
        try (RedisConnection sender = new RedisConnection(new Socket(), sendAt, TIMEOUT);
                RedisConnection receiver = new RedisConnection(new Socket(), receiveAt, TIMEOUT)) {
            for (int i = 0; kind == Kind.PUBLISH && i < CHANNELS; i++) {
                receiver.send(1, "SUBSCRIBE", channel(i));
                expect(receiver, "subscribe", channel(i), ":" + (i + 1));
            }
            return LoadResult.sample(
                    kind.name().toLowerCase(Locale.ROOT),
                    timing,
                    listener,
                    (number, isWarmUp) -> deliver(sender, receiver, number, isWarmUp ? WARM_UP_PAUSE : PAUSE));
        } catch (IOException e) {
            throw new LostServerException("Cannot send or receive: %s.".formatted(e.getMessage()), e);
        }
    }

    private static String channel(long number) {
        return "channel-" + number % CHANNELS;
    }

    /** Sends one message and returns the nanoseconds until its delivery. */
    private long deliver(RedisConnection sender, RedisConnection receiver, long number, Duration pause)
            throws IOException {
        String channel = channel(number);
        String message = "message-" + number;
        if (kind == Kind.RPUSH) {
            receiver.send(1, "BLPOP", channel, "0");
        }
        LockSupport.parkNanos(pause.toNanos());
        long start = System.nanoTime();
        sender.send(1, kind.name(), channel, message);
        try {
            if (kind == Kind.PUBLISH) {
                expect(receiver, "message", channel, message);
            } else {
                expect(receiver, channel, message);
            }
        } catch (SocketTimeoutException e) {
            throw new LostServerException("A message was not delivered. " + kind + " returned " + sender.read(), e);
        }
        long nanos = System.nanoTime() - start;
        String reply = sender.read();
        if (!reply.startsWith(":")) {
            throw new IllegalStateException("Unexpected reply to " + kind + ": " + reply);
        }
        return nanos;
    }

    private static void expect(RedisConnection receiver, String... items) throws IOException {
        String found = receiver.read();
        if (!found.equals(List.of(items).toString())) {
            throw new IllegalStateException(
                    "The receiver expected %s but received %s.".formatted(List.of(items), found));
        }
    }
}
