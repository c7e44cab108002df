package io.quorate.server.http.kv;

import io.quorate.api.ScanRequest;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.port.WorkerService;
import io.quorate.core.scan.AtomicPage;
import io.quorate.core.scan.PartitionScans;
import io.quorate.server.http.exchange.Exchange;
import io.vertx.core.Vertx;
import java.util.Objects;
import java.util.function.Consumer;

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
            service.as(exchange.caller())
                    .send(new ClientRequest.Scan(request), timeoutMillis, exchange.guarded(reply -> {
                        scans.onReply(request.partition(), ((ClientReply.Scanned) reply).outcome());
                        advance();
                    }));
        }
        if (!ended && scans.isFinished()) {
            ended = true;
            onEnd.run();
        }
    }

    /** Returns what an {@link AtomicPage} needs for this exchange. */
    static AtomicPage.Host host(WorkerService service, long timeoutMillis, Exchange exchange) {
        return new AtomicPage.Host() {
            @Override
            public void send(ClientRequest request, Consumer<ClientReply> callback) {
                service.as(exchange.caller()).send(request, timeoutMillis, exchange.guarded(callback));
            }

            @Override
            public long nanos() {
                return System.nanoTime();
            }

            @Override
            public void later(Runnable step) {
                Objects.requireNonNull(Vertx.currentContext())
                        .owner()
                        .setTimer(
                                RETRY_MILLIS,
                                _ -> exchange.guarded(Runnable::run).accept(step));
            }

            @Override
            public boolean isAbandoned() {
                return !exchange.isOpen();
            }
        };
    }
}
