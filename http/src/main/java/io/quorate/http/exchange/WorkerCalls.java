package io.quorate.http.exchange;

import io.quorate.api.Outcome;
import io.quorate.api.Partitioning;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ReadRequest;
import io.quorate.api.WriteRequest;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.port.WorkerService;
import io.quorate.core.scan.AtomicPage;
import io.quorate.http.message.ProblemException;
import io.vertx.core.Vertx;
import java.util.Objects;
import java.util.function.Consumer;

/** Calls the worker for one exchange: as its caller, with the request timeout, and with {@linkplain Exchange#guarded guarded} callbacks. */
public record WorkerCalls(WorkerService service, HttpSettings settings, Exchange exchange) implements AtomicPage.Host {

    /** Returns the partitioning, or rejects the request if the worker does not know it yet. */
    public static Partitioning partitioning(WorkerService service) {
        if (service.map().partitions() == 0) {
            throw ProblemException.withoutMap();
        }
        return service.map().partitioning();
    }

    public void read(ReadRequest request, long timeoutMillis, Consumer<ReadOutcome> callback) {
        service.as(exchange.caller()).read(request, timeoutMillis, exchange.guarded(callback));
    }

    public void write(WriteRequest request, Consumer<Outcome> callback) {
        service.as(exchange.caller()).write(request, settings.requestTimeoutMillis(), exchange.guarded(callback));
    }

    @Override
    public void send(ClientRequest request, Consumer<ClientReply> callback) {
        service.as(exchange.caller()).send(request, settings.requestTimeoutMillis(), exchange.guarded(callback));
    }

    @Override
    public long nanos() {
        return System.nanoTime();
    }

    @Override
    public void later(Runnable step) {
        Objects.requireNonNull(Vertx.currentContext()).owner().setTimer(RETRY_MILLIS, _ -> exchange.runGuarded(step));
    }

    @Override
    public boolean isAbandoned() {
        return !exchange.isOpen();
    }
}
