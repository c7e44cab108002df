package io.quorate.core.scan;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import io.quorate.api.ScanOutcome;
import io.quorate.api.ScanRequest;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Combines scans of single partitions into one result. Not thread-safe. */
public interface PartitionScans {
    /** Returns the partitions that can have keys with the prefix: only one if it has a whole hash tag. */
    static int[] partitionsWith(Bytes prefix, Partitioning partitioning) {
        OptionalInt only = partitioning.ofAll(prefix);
        return (only.isPresent() ? only.stream() : IntStream.range(0, partitioning.partitions())).toArray();
    }

    /** Returns the requests to send now. Pass each reply to {@link #onReply}. */
    List<ScanRequest> nextRequests();

    void onReply(int partition, ScanOutcome outcome);

    /** Whether the scan has completed or failed. It then makes no more requests and ignores further replies. */
    boolean isFinished();

    /** Sends requests until the scan is finished. */
    default void run(BiConsumer<ScanRequest, Consumer<ScanOutcome>> send, Runnable onEnd) {
        for (ScanRequest request : nextRequests()) {
            send.accept(request, outcome -> {
                if (!isFinished()) {
                    onReply(request.partition(), outcome);
                    if (isFinished()) {
                        onEnd.run();
                    } else {
                        run(send, onEnd);
                    }
                }
            });
        }
    }
}
