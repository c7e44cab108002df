package io.quorate.node.snapshot;

import io.quorate.api.Bytes;
import io.quorate.platform.files.Closing;
import io.quorate.resp.execution.Snapshots;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.LoggerFactory;

/** Sends a snapshot as Redis replies to SYNC: line breaks until it is ready, then its length and its bytes. */
final class SnapshotTransfer {
    private static final int CHUNK_BYTES = 256 << 10;
    private static final long KEEPALIVE_SECONDS = 1;

    private SnapshotTransfer() {}

    /**
     * Blocks, and returns why there is no snapshot. A client notices a later failure by the length.
     *
     * @param snapshot is cancelled if the client leaves; its file is closed in the end
     */
    static Optional<String> send(CompletableFuture<FileChannel> snapshot, Snapshots.Sink sink) {
        try (FileChannel file = await(snapshot, sink)) {
            sink.write(Bytes.utf8("$" + file.size() + "\r\n"));
            InputStream in = Channels.newInputStream(file);
            for (byte[] chunk = in.readNBytes(CHUNK_BYTES); chunk.length > 0; chunk = in.readNBytes(CHUNK_BYTES)) {
                sink.write(Bytes.wrap(chunk));
            }
        } catch (ExecutionException failure) {
            return Optional.ofNullable(failure.getCause())
                    .map(Throwable::getMessage)
                    .or(() -> Optional.of("unknown"));
        } catch (IOException | InterruptedException failure) {
            LoggerFactory.getLogger(SnapshotTransfer.class).warn("SYNC has ended early: {}", failure.getMessage());
            snapshot.cancel(false);
            var _ = snapshot.thenAccept(Closing::quietly);
        }
        return Optional.empty();
    }

    private static FileChannel await(CompletableFuture<FileChannel> snapshot, Snapshots.Sink sink)
            throws IOException, InterruptedException, ExecutionException {
        while (true) {
            try {
                return snapshot.get(KEEPALIVE_SECONDS, TimeUnit.SECONDS);
            } catch (TimeoutException pending) {
                sink.write(Bytes.utf8("\n"));
            }
        }
    }
}
