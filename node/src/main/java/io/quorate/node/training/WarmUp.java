package io.quorate.node.training;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.UnpooledByteBufAllocator;
import io.quorate.core.pacing.BackgroundJob;
import io.quorate.core.pacing.Pressure;
import io.quorate.core.redis.Reply;
import io.quorate.node.jvm.JvmOptions;
import io.quorate.platform.threads.BackgroundThreads;
import io.quorate.platform.threads.ForegroundThread;
import io.quorate.platform.threads.Pause;
import io.quorate.resp.protocol.CommandDecoder;
import io.quorate.resp.protocol.ReplyBuffer;
import io.quorate.resp.protocol.ReplyWriter;
import io.quorate.transfer.redis.Resp;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Runs the samples on a {@link ScratchPartition} after a node has started, so that C2 compiles the loops of commands and
 * scripts before their first calls (ADR 94). From the AOT cache alone, the JVM compiles most of them only with C1, whose
 * code takes several times as long. Not thread-safe.
 */
public final class WarmUp implements Data.Server<RuntimeException> {
    private static final int SIZE = 4_000;
    private static final int PASSES = 30;
    private static final Duration MAX_DURATION = Duration.ofMinutes(1);

    /** A longer pause would make the process look idle, and it would release its memory now instead of afterwards. */
    private static final long MAX_PAUSE_MILLIS = 1_500;

    /** A node with a smaller heap has no memory to spare for the data and the compiler. */
    private static final long MIN_HEAP_BYTES = 240L << 20;

    private final ScratchPartition partition = new ScratchPartition();
    private final CommandDecoder decoder = new CommandDecoder(Integer.MAX_VALUE / 2);
    private final ReplyBuffer replies = new ReplyBuffer(new UnpooledByteBufAllocator(false));

    /** Each has the preparations and the call of one sample. */
    private final List<byte[]> requests;

    /** The passes alternate between the code of long requests and that of the event loop. */
    private boolean isLong = true;

    WarmUp() {
        Data data = new Data(1, SIZE);
        data.load(this);
        requests = Sample.all().stream()
                .filter(sample -> sample.command().equals("EVAL")
                        || !(sample.isDirect() || sample.command().startsWith("FT.")))
                .map(sample -> Connection.encode(Stream.concat(sample.preparations().stream(), Stream.of(sample.call()))
                        .map(template -> data.expand(template, 0, 0))
                        .toList()))
                .toList();
    }

    /** The classes of requests must have been initialized, so that this thread cannot deadlock with one that serves them. */
    public static void start() {
        if (JvmOptions.compilesAhead() && Runtime.getRuntime().maxMemory() >= MIN_HEAP_BYTES) {
            BackgroundThreads.named("warm-up").newThread(WarmUp::runPasses).start();
        }
    }

    private static void runPasses() {
        long startNanos = System.nanoTime();
        try {
            WarmUp warmUp = new WarmUp();
            for (int pass = 0; pass < PASSES && System.nanoTime() - startNanos < MAX_DURATION.toNanos(); pass++) {
                long passNanos = System.nanoTime();
                warmUp.pass();
                Pressure pressure = ForegroundThread.isAnyStarved() ? Pressure.STARVED : Pressure.LIGHT;
                long pauseNanos = BackgroundJob.WARM_UP.pauseNanos(pressure, System.nanoTime() - passNanos);
                Pause.millis(
                        Math.min(MAX_PAUSE_MILLIS, Duration.ofNanos(pauseNanos).toMillis()));
            }
            LoggerFactory.getLogger(WarmUp.class)
                    .info(
                            "Warmed up in {} s",
                            Duration.ofNanos(System.nanoTime() - startNanos).toSeconds());
        } catch (RuntimeException e) {
            LoggerFactory.getLogger(WarmUp.class)
                    .warn("The warm-up failed, so the first calls of commands are slower", e);
        }
    }

    /** Runs each sample once, and returns the errors. */
    List<Reply> pass() {
        isLong = !isLong;
        return requests.stream()
                .map(this::answer)
                .filter(Reply.ErrorReply.class::isInstance)
                .toList();
    }

    @Override
    public void run(List<List<String>> commands) {
        answer(Connection.encode(commands));
    }

    @Override
    public String bulk(List<String> command) {
        return new String(
                Resp.bytes(answer(Connection.encode(List.of(command)))).toArray(), ISO_8859_1);
    }

    /** Decodes, runs and answers commands. Returns the last reply. */
    private Reply answer(byte[] request) {
        Reply reply = Reply.NULL;
        decoder.add(request, request.length);
        while (decoder.next() instanceof CommandDecoder.Decoded.Complete complete) {
            reply = partition.run(complete.command(), isLong);
            for (int version = ReplyWriter.RESP2; version <= ReplyWriter.RESP3; version++) {
                replies.add(reply, version, isLong ? ReplyBuffer.LARGE_BYTES + 1 : 0, 1, 0);
            }
            while (!replies.isEmpty()) {
                replies.take().release();
            }
        }
        decoder.detach();
        return reply;
    }
}
