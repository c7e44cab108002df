package io.quorate.acceptance.process;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/** Clients that increment one shared counter with one of several methods. */
final class CountingLoad {
    private static final int CLIENTS = 64;

    /** The increment method. */
    enum Method {
        /** {@code POST ?add=1}. */
        ADD,
        /** {@code POST ?add=1} with an idempotency key, retried until the outcome is known. */
        ADD_ONCE,
        /** A read, then a PUT if nothing has changed since. */
        COMPARE_AND_SET,
        /** A read and a conditional PUT with an idempotency key, retried until the outcome is known. */
        COMPARE_AND_SET_ONCE;

        boolean isRepeatable() {
            return this == ADD_ONCE || this == COMPARE_AND_SET_ONCE;
        }
    }

    private enum Outcome {
        APPLIED,
        CONDITION_FAILED,
        NOT_APPLIED,
        UNKNOWN
    }

    private final ClusterUnderTest cluster;
    private final List<String> workers;
    private final Method way;
    private final String key;
    private final BooleanSupplier hasTimeLeft;
    private final AtomicInteger applied = new AtomicInteger();
    private final AtomicInteger unknown = new AtomicInteger();
    private final List<Thread> clients = new ArrayList<>();
    private volatile boolean ended;

    /** @param hasTimeLeft whether there is time left to determine the outcome of an increment */
    CountingLoad(ClusterUnderTest cluster, Method way, String key, BooleanSupplier hasTimeLeft) {
        this.cluster = cluster;
        this.workers = cluster.workers();
        this.way = way;
        this.key = key;
        this.hasTimeLeft = hasTimeLeft;
    }

    void start() {
        for (int i = 0; i < CLIENTS; i++) {
            clients.add(Thread.ofVirtual().start(() -> {
                while (!ended && hasTimeLeft.getAsBoolean()) {
                    switch (addOne()) {
                        case APPLIED -> applied.incrementAndGet();
                        case UNKNOWN -> unknown.incrementAndGet();
                        case CONDITION_FAILED, NOT_APPLIED -> {}
                    }
                }
            }));
        }
    }

    /** Stops the clients after their current increment. */
    void end() throws InterruptedException {
        ended = true;
        for (Thread client : clients) {
            client.join();
        }
    }

    Method way() {
        return way;
    }

    int applied() {
        return applied.get();
    }

    int unknown() {
        return unknown.get();
    }

    private String anyWorker() {
        return workers.get(ThreadLocalRandom.current().nextInt(workers.size()));
    }

    private Outcome addOne() {
        Map<String, String> headers = new LinkedHashMap<>();
        if (way.isRepeatable()) {
            headers.put("Idempotency-Key", UUID.randomUUID().toString());
        }
        if (way == Method.ADD || way == Method.ADD_ONCE) {
            return write("POST", key + "?add=1", headers, "");
        }
        Optional<HttpResponse<String>> read =
                response(() -> cluster.sendKeyRequest(anyWorker(), "GET", key, Map.of(), ""));
        if (read.isEmpty() || (read.get().statusCode() != 200 && read.get().statusCode() != 404)) {
            return Outcome.NOT_APPLIED;
        }
        boolean there = read.get().statusCode() == 200;
        headers.put(
                there ? "If-Match" : "If-None-Match",
                there ? read.get().headers().firstValue("ETag").orElseThrow() : "*");
        headers.put("Content-Type", "text/plain");
        int next = there ? Integer.parseInt(read.get().body()) + 1 : 1;
        return write("PUT", key, headers, Integer.toString(next));
    }

    /** After an unknown outcome, "not applied" refers only to the retry. */
    private Outcome write(String method, String target, Map<String, String> headers, String body) {
        Outcome outcome = outcome(method, target, headers, body);
        boolean open = outcome == Outcome.UNKNOWN;
        while (way.isRepeatable() && open && hasTimeLeft.getAsBoolean()) {
            outcome = outcome(method, target, headers, body);
            open = outcome == Outcome.UNKNOWN || outcome == Outcome.NOT_APPLIED;
        }
        return open ? Outcome.UNKNOWN : outcome;
    }

    private interface HttpCall {
        HttpResponse<String> ask() throws IOException;
    }

    private static Optional<HttpResponse<String>> response(HttpCall asking) {
        try {
            return Optional.of(asking.ask());
        } catch (IOException unanswered) {
            return Optional.empty();
        }
    }

    private Outcome outcome(String method, String target, Map<String, String> headers, String body) {
        try {
            HttpResponse<String> response = cluster.sendKeyRequest(anyWorker(), method, target, headers, body);
            if (response.statusCode() / 100 == 2) {
                return Outcome.APPLIED;
            }
            if (response.statusCode() == 412) {
                return Outcome.CONDITION_FAILED;
            }
            boolean surelyNot = response.body().contains("\"outcome\":\"not_applied\"");
            return surelyNot ? Outcome.NOT_APPLIED : Outcome.UNKNOWN;
        } catch (ConnectException neverSent) {
            return Outcome.NOT_APPLIED;
        } catch (IOException unanswered) {
            return Outcome.UNKNOWN;
        }
    }
}
