package io.quorate.http.outgoing;

import io.quorate.api.Bytes;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.HeartbeatResponse;
import io.quorate.core.message.HeartbeatResponse.Rejected.Kind;
import io.quorate.http.message.MediaTypes;
import io.quorate.platform.net.HttpAddress;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Sends a worker's heartbeats to the active controller, one at a time over a persistent connection.
 *
 * <p>It starts with the controller that responded last, follows redirects from standby controllers, and otherwise tries
 * the others in order. Confined to one event loop.
 */
public final class HeartbeatClient {
    private static final long MAX_RESPONSE_BYTES = 64L << 20;

    /** The timeout grows by 1 ms per this many reports, because large heartbeats take longer. */
    private static final int REPORTS_PER_MILLI = 8;

    private final NodeHttpClient http;
    private final List<String> seeds;
    private final long timeoutMillis;
    private List<String> controllers;
    private String current;
    private boolean inFlight;

    /**
     * @param seeds the HTTP addresses of one or more controllers
     * @param timeoutMillis the base timeout of a heartbeat, across all controllers tried
     */
    public HeartbeatClient(Vertx vertx, Dialer dialer, List<String> seeds, long timeoutMillis) {
        this.seeds = List.copyOf(seeds);
        this.controllers = this.seeds;
        this.current = this.controllers.getFirst();
        this.timeoutMillis = timeoutMillis;
        this.http = new NodeHttpClient(vertx, dialer, timeoutMillis, MAX_RESPONSE_BYTES);
    }

    public sealed interface Reply {
        /**
         * A controller responded; {@code NotActive} only if no active controller was found.
         *
         * @param controller its address
         */
        record Responded(String controller, HeartbeatResponse response) implements Reply {}

        /**
         * No controller responded.
         *
         * @param detail the failure of each attempt, for the log
         */
        record NoResponse(String detail) implements Reply {}
    }

    /** Sends a heartbeat. Returns false, and never calls the callback, if one is already in flight. */
    public boolean send(Heartbeat heartbeat, Consumer<Reply> callback) {
        if (inFlight) {
            return false;
        }
        inFlight = true;
        new Round(heartbeat, callback).tryNext(current);
        return true;
    }

    /**
     * Sets the controller addresses, the active one first. The seeds remain as a fallback. If all seeds require TLS, so
     * do the new addresses.
     */
    public void updateControllers(List<String> addresses) {
        boolean tls = seeds.stream().allMatch(HttpAddress::isTls);
        controllers = Stream.concat(
                        addresses.stream().map(address -> tls ? address.replaceFirst("^http:", "https:") : address),
                        seeds.stream())
                .distinct()
                .toList();
        current = controllers.getFirst();
    }

    public Future<Void> close() {
        return http.close();
    }

    /** One heartbeat, sent to each controller in turn until one accepts it. */
    private final class Round {
        private final Bytes body;
        private final Consumer<Reply> callback;
        private final long deadlineNanos;
        private final List<String> tried = new ArrayList<>();
        private final List<String> failures = new ArrayList<>();

        /** The result unless a later controller accepts the heartbeat. */
        private Optional<Reply> fallback = Optional.empty();

        Round(Heartbeat heartbeat, Consumer<Reply> callback) {
            long millis = timeoutMillis + heartbeat.reports().size() / REPORTS_PER_MILLI;
            this.deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
            this.body = HeartbeatJson.write(heartbeat);
            this.callback = callback;
        }

        /** The first controller is tried even after the deadline, so that there is always a result. */
        void tryNext(String controller) {
            long remainingMillis = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime());
            if (remainingMillis <= 0 && !tried.isEmpty()) {
                fail();
                return;
            }
            tried.add(controller);
            int left = untried().size() + 1;
            http.send(
                    new NodeHttpClient.Request(
                            "POST",
                            controller,
                            "/heartbeat",
                            Map.of("Content-Type", MediaTypes.JSON),
                            body,
                            Math.max(1, remainingMillis / left)),
                    response -> handleResponse(controller, response));
        }

        private void handleResponse(String controller, NodeHttpClient.Result response) {
            switch (response) {
                case NodeHttpClient.Result.Failure failure -> next(controller + ": " + failure.detail());
                case NodeHttpClient.Result.Response received ->
                    HeartbeatJson.readResponse(received.body())
                            .ifPresentOrElse(
                                    read -> handleReply(controller, read),
                                    () -> next(controller + ": status " + received.status() + received.detail()));
            }
        }

        private void handleReply(String controller, HeartbeatResponse response) {
            if (response instanceof HeartbeatResponse.NotActive(Optional<String> active)) {
                fallback = Optional.of(new Reply.Responded(controller, response));
                failures.add(controller + ": not active");
                active.filter(hint -> !tried.contains(hint))
                        .or(this::untriedOne)
                        .ifPresentOrElse(this::tryNext, this::fail);
            } else if (response instanceof HeartbeatResponse.Rejected(Kind kind, String _)
                    && kind == Kind.OTHER_CLUSTER) {
                // A controller's former IP address may have been given to one of another cluster.
                fallback = fallback.or(() -> Optional.of(new Reply.Responded(controller, response)));
                next(controller + ": another cluster");
            } else {
                current = controller;
                finish(new Reply.Responded(controller, response));
            }
        }

        private void next(String failure) {
            failures.add(failure);
            untriedOne().ifPresentOrElse(this::tryNext, this::fail);
        }

        private List<String> untried() {
            return controllers.stream().filter(one -> !tried.contains(one)).toList();
        }

        private Optional<String> untriedOne() {
            return untried().stream().findFirst();
        }

        /** Ends the round and rotates the starting controller for the next heartbeat. */
        private void fail() {
            int at = controllers.indexOf(tried.getFirst());
            current = controllers.get((at + 1) % controllers.size());
            finish(fallback.orElseGet(() -> new Reply.NoResponse(String.join("; ", failures))));
        }

        private void finish(Reply reply) {
            inFlight = false;
            callback.accept(reply);
        }
    }
}
