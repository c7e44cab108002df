package io.quorate.server.redis.protocol;

import java.nio.charset.StandardCharsets;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.infra.Blackhole;

/** Decoding of sixteen pipelined {@code SET} commands from one buffer. */
@State(Scope.Thread)
public class CommandDecoderBenchmark {
    private static final int COMMANDS = 16;
    private static final int MAX_FRAME_BYTES = 8 << 20;

    private final byte[] input = ("*3\r\n$3\r\nSET\r\n$16\r\nkey-000000000001\r\n$100\r\n" + "v".repeat(100) + "\r\n")
            .repeat(COMMANDS)
            .getBytes(StandardCharsets.US_ASCII);
    private final CommandDecoder decoder = new CommandDecoder(MAX_FRAME_BYTES);

    @Benchmark
    @OperationsPerInvocation(COMMANDS)
    public void parse(Blackhole found) {
        decoder.add(input);
        for (int i = 0; i < COMMANDS; i++) {
            found.consume(decoder.next());
        }
    }
}
