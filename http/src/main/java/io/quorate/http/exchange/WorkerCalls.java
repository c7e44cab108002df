package io.quorate.http.exchange;

import io.quorate.api.Outcome;
import io.quorate.api.Partitioning;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ReadRequest;
import io.quorate.api.WriteRequest;
import io.quorate.core.access.Denial;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.key.Numbering;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.port.WorkerService;
import io.quorate.core.scan.AtomicPage;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.RequestKeys;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** Calls the worker for one exchange: as its caller, with the request timeout, and with {@linkplain Exchange#guarded guarded} callbacks. */
public record WorkerCalls(WorkerService service, HttpSettings settings, Exchange exchange) implements AtomicPage.Host {

    /** Returns the partitioning, or rejects the request if the worker does not know it yet. */
    public Partitioning partitioning() {
        if (service.map().partitions() == 0) {
            throw ProblemException.withoutMap();
        }
        return service.map().partitioning();
    }

    /** Parses the query, which may have these parameters. */
    public RequestKeys keys(List<String> parameters) {
        return new RequestKeys(exchange.query(parameters), this::numbering);
    }

    /** Returns the numbers of the databases, or rejects the request if the worker does not know them yet. */
    public Numbering numbering() {
        if (!service.knowsRedisConfig()) {
            throw ProblemException.withoutNumbering();
        }
        return service.numbering();
    }

    /** Authorizes and audits a read of many keys that the worker does not see as such. */
    public void authorize(String action, KeyPrefix prefix) {
        String request = action + " "
                + (prefix.spansDatabases()
                        ? "all databases"
                        : service.numbering().describe(prefix.stored()));
        if (!exchange.permissions().canRead(prefix)) {
            Denial denial = settings.access().deny(exchange.caller(), request);
            throw ProblemException.of(
                    prefix.spansDatabases()
                            ? denial
                            : denial.withHint(prefix.stored(), exchange.permissions(), service.numbering()));
        }
        if (settings.access().auditsAllRequests()) {
            settings.access().audit("asked", exchange.caller(), request, "served");
        }
    }

    public void read(ReadRequest request, long timeoutMillis, Consumer<ReadOutcome> callback) {
        service.as(exchange.caller()).read(request, timeoutMillis, exchange.guarded(callback));
    }

    public void write(WriteRequest request, Consumer<Outcome> callback) {
        service.as(exchange.caller()).write(request, settings.requestTimeoutMillis(), exchange.guarded(callback));
    }

    @Override
    public void send(ClientRequest request, Consumer<ClientReply> callback) {
        send(request, settings.requestTimeoutMillis(), callback);
    }

    public void send(ClientRequest request, long timeoutMillis, Consumer<ClientReply> callback) {
        service.as(exchange.caller()).send(request, timeoutMillis, exchange.guarded(callback));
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
