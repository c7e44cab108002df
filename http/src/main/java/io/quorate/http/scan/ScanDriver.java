package io.quorate.http.scan;

import io.quorate.api.ScanRequest;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.scan.PartitionScans;
import io.quorate.http.exchange.WorkerCalls;
import io.quorate.http.message.Cursors;
import java.util.function.Function;

/** Issues partition scans until the merged result is complete, a scan fails or the client disconnects. */
final class ScanDriver {

    private final WorkerCalls calls;
    private final PartitionScans scans;
    private final Function<ScanRequest, ClientRequest> requests;
    private final Runnable onEnd;
    private boolean ended;

    ScanDriver(WorkerCalls calls, PartitionScans scans, Function<ScanRequest, ClientRequest> requests, Runnable onEnd) {
        this.requests = requests;
        this.calls = calls;
        this.scans = scans;
        this.onEnd = onEnd;
    }

    void advance() {
        if (!ended && calls.isAbandoned()) {
            ended = true;
            onEnd.run();
        }
        if (ended) {
            return;
        }
        for (ScanRequest request : scans.nextRequests()) {
            calls.send(requests.apply(request), reply -> {
                scans.onReply(request.partition(), Cursors.Snapshot.page(reply));
                advance();
            });
        }
        if (!ended && scans.isFinished()) {
            ended = true;
            onEnd.run();
        }
    }
}
