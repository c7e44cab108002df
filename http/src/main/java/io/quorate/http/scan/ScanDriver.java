package io.quorate.http.scan;

import io.quorate.api.ScanRequest;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.port.WorkerService;
import io.quorate.core.scan.AtomicPage;
import io.quorate.core.scan.PartitionScans;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.message.Cursors;
import io.vertx.core.Vertx;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;

/** Issues partition scans until the merged result is complete, a scan fails or the client disconnects. */
final class ScanDriver {

    private final WorkerService service;
    private final long timeoutMillis;
    private final Exchange exchange;
    private final PartitionScans scans;
    private final Function<ScanRequest, ClientRequest> requests;
    private final Runnable onEnd;
    private boolean ended;

    ScanDriver(
            WorkerService service,
            long timeoutMillis,
            Exchange exchange,
            PartitionScans scans,
            Function<ScanRequest, ClientRequest> requests,
            Runnable onEnd) {
        this.requests = requests;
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
            service.as(exchange.caller()).send(requests.apply(request), timeoutMillis, exchange.guarded(reply -> {
                scans.onReply(request.partition(), Cursors.Snapshot.page(reply));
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
