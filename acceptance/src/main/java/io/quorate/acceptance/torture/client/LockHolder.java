package io.quorate.acceptance.torture.client;

import io.quorate.acceptance.torture.cluster.SecureRun;
import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateClientBuilder;
import io.quorate.client.QuorateException;
import io.quorate.client.lock.Lease;
import io.quorate.platform.threads.Pause;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/**
 * A process that acquires one lock over and over. While its lease is valid, it appends lines with the time and the token
 * to a file. The time is that of the machine's monotonic clock, which all processes share.
 */
public final class LockHolder {
    static final String KEY_PREFIX = "lock/";
    static final Duration TTL = Duration.ofSeconds(2);

    private static final long SAMPLE_MILLIS = 20;
    private static final int MAX_SAMPLES = 10;

    /** One in this many leases is held for longer than its TTL, so that it depends on renewals. */
    private static final int LONG_LEASES = 30;

    private LockHolder() {}

    /** @param arguments the file, the CA certificate or an empty string, and the addresses of the nodes */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        ProcessHandle.current().parent().ifPresent(run -> {
            var _ = run.onExit().thenRun(() -> Runtime.getRuntime().halt(0));
        });
        QuorateClientBuilder builder = QuorateClient.builder();
        Stream.of(arguments).skip(2).forEach(builder::address);
        if (!arguments[1].isEmpty()) {
            builder.certificateAuthority(Path.of(arguments[1])).credentials(SecureRun.USER, SecureRun.PASSWORD);
        }
        try (QuorateClient client = builder.build();
                OutputStream file = new FileOutputStream(arguments[0], /* append= */ true)) {
            while (Pause.millis(SAMPLE_MILLIS)) {
                try (Lease lease = client.lock("torture", TTL).acquire()) {
                    hold(lease, file);
                } catch (QuorateException failure) {
                    if (!failure.why().retryable()) {
                        throw failure;
                    }
                }
            }
        }
    }

    private static void hold(Lease lease, OutputStream file) throws IOException {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        long samples = random.nextInt(LONG_LEASES) == 0
                ? TTL.toMillis() / SAMPLE_MILLIS + MAX_SAMPLES
                : random.nextInt(1, MAX_SAMPLES);
        for (; samples > 0; samples--) {
            // Read before the check, so that the lease was valid at this time even if the process is paused.
            long nanos = System.nanoTime();
            if (!lease.isHeld()) {
                return;
            }
            file.write((nanos + " " + lease.token() + "\n").getBytes(StandardCharsets.UTF_8));
            Pause.millis(SAMPLE_MILLIS);
        }
    }
}
