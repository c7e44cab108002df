package io.quorate.core.scan;

import io.quorate.api.ScanOutcome;
import io.quorate.api.ScanRequest;
import java.util.List;

/** Combines scans of single partitions into one result. Not thread-safe. */
public interface PartitionScans {
    /** Returns the requests to send now. Pass each reply to {@link #onReply}. */
    List<ScanRequest> nextRequests();

    void onReply(int partition, ScanOutcome outcome);

    /** Whether the scan has completed or failed. It then makes no more requests and ignores further replies. */
    boolean isFinished();
}
