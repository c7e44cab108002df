package io.quorate.core.scan;

import io.quorate.api.ScanOutcome;
import io.quorate.api.ScanRequest;
import java.util.List;

/** Puts a result together from scans of partitions; used by one thread. */
public interface PartitionScans {
    /** The requests to send now; {@link #onReply} takes the answer to each. */
    List<ScanRequest> nextRequests();

    /** Takes the answer to a request. */
    void onReply(int partition, ScanOutcome outcome);

    /**
     * Whether the result is complete or was given up. Nothing more is asked for then, and further answers change
     * nothing.
     */
    boolean isFinished();
}
