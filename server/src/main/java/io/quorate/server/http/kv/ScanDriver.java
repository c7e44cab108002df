package io.quorate.server.http.kv;

import io.quorate.api.ScanRequest;
import io.quorate.core.port.WorkerService;
import io.quorate.core.scan.PartitionScans;
import io.quorate.server.http.exchange.Exchange;

/** Issues partition scans until the merged result is complete, a scan fails or the client disconnects. */
final class ScanDriver {
    private final WorkerService service;
    private final long timeoutMillis;
    private final Exchange exchange;
    private final PartitionScans scans;
    private final Runnable onEnd;
    private boolean ended;

    ScanDriver(WorkerService service, long timeoutMillis, Exchange exchange, PartitionScans scans, Runnable onEnd) {
        this.service = service;
        this.timeoutMillis = timeoutMillis;
        this.exchange = exchange;
        this.scans = scans;
        this.onEnd = onEnd;
    }

    void advance() {
        if (!ended && !exchange.isOpen()) {
            ended = true;
            onEnd.run();
        }
        if (ended) {
            return;
        }
        for (ScanRequest request : scans.nextRequests()) {
            service.as(exchange.caller()).scan(request, timeoutMillis, exchange.guarded(outcome -> {
                scans.onReply(request.partition(), outcome);
                advance();
            }));
        }
        if (!ended && scans.isFinished()) {
            ended = true;
            onEnd.run();
        }
    }
}
