package io.quorate.server.http.outgoing;

import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.HeartbeatResponse;
import io.quorate.server.http.exchange.MediaTypes;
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
 * Sends a worker's heartbeats to the active controller, one at a time over a kept connection; used on one event loop.
 *
 * <p>It remembers which controller answered last, tries the others when that one does not, and goes where a controller
 * that is not active points to.
 */
public final class HeartbeatClient {
    private static final long MAX_RESPONSE_BYTES = 64L << 20;

    /** How many reports give a heartbeat a millisecond more, as thousands of them take longer. */
    private static final int REPORTS_PER_MILLI = 8;

    private final NodeHttpClient upstream;
    private final List<String> seeds;
    private final long timeoutMillis;
    private List<String> controllers;
    private String current;
    private boolean inFlight;

    /**
     * @param seeds HTTP addresses of controllers, at least one
     * @param timeoutMillis how long one heartbeat of few reports may take, all controllers that are tried included
     */
    public HeartbeatClient(Vertx vertx, Dialer dialer, List<String> seeds, long timeoutMillis) {
        this.seeds = List.copyOf(seeds);
        this.controllers = this.seeds;
        this.current = this.controllers.getFirst();
        this.timeoutMillis = timeoutMillis;
        this.upstream = new NodeHttpClient(vertx, dialer, timeoutMillis, MAX_RESPONSE_BYTES);
    }

    /** What came of a heartbeat. */
    public sealed interface Reply {
        /**
         * A controller answered; {@code NotActive} only when no active one was found.
         *
         * @param controller its address
         */
        record Answered(String controller, HeartbeatResponse answer) implements Reply {}

        /**
         * No controller answered.
         *
         * @param detail for the log: what each of them did
         */
        record Unanswered(String detail) implements Reply {}
    }

    /**
     * Sends a heartbeat, unless one is still under way.
     *
     * @return whether it is sent and {@code whenDone} will be called
     */
    public boolean send(Heartbeat heartbeat, Consumer<Reply> callback) {
        if (inFlight) {
            return false;
        }
        inFlight = true;
        new Round(heartbeat, callback).tryNext(current);
        return true;
    }

    /**
     * Remembers where the controllers are, the active one first. The first contacts are asked when none of them answers.
     * If those must not be asked in plain, neither must the others.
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

    /** Closes the connections. */
    public Future<Void> close() {
        return upstream.close();
    }

    /** One heartbeat, offered to one controller after the other until one takes it. */
    private final class Round {
        private final io.quorate.api.Bytes body;
        private final Consumer<Reply> callback;
        private final long deadlineNanos;
        private final List<String> tried = new ArrayList<>();
        private final List<String> failures = new ArrayList<>();
        private Optional<Reply> notActive = Optional.empty();

        Round(Heartbeat heartbeat, Consumer<Reply> callback) {
            long millis = timeoutMillis + heartbeat.reports().size() / REPORTS_PER_MILLI;
            this.deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
            this.body = HeartbeatJson.write(heartbeat);
            this.callback = callback;
        }

        /** Asks a controller. The first is asked however little time is left, so that there is always a result. */
        void tryNext(String controller) {
            long remainingMillis = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime());
            if (remainingMillis <= 0 && !tried.isEmpty()) {
                fail();
                return;
            }
            tried.add(controller);
            int left = Math.max(1, untried().size() + 1);
            upstream.send(
                    new NodeHttpClient.Request(
                            "POST",
                            controller,
                            "/heartbeat",
                            Map.of("Content-Type", MediaTypes.JSON),
                            body,
                            Math.max(1, remainingMillis / left)),
                    answer -> handleResponse(controller, answer));
        }

        private void handleResponse(String controller, NodeHttpClient.Result answer) {
            switch (answer) {
                case NodeHttpClient.Result.NotSent(String detail) -> next(controller + ": " + detail);
                case NodeHttpClient.Result.Lost(String detail) -> next(controller + ": " + detail);
                case NodeHttpClient.Result.Response answered ->
                    HeartbeatJson.readAnswer(answered.body())
                            .ifPresentOrElse(
                                    read -> handleReply(controller, read),
                                    () -> next(controller + ": status " + answered.status() + answered.detail()));
            }
        }

        private void handleReply(String controller, HeartbeatResponse answer) {
            if (answer instanceof HeartbeatResponse.NotActive(Optional<String> active)) {
                notActive = Optional.of(new Reply.Answered(controller, answer));
                failures.add(controller + ": not active");
                active.filter(hint -> !tried.contains(hint))
                        .or(this::untriedOne)
                        .ifPresentOrElse(this::tryNext, this::fail);
            } else {
                current = controller;
                finish(new Reply.Answered(controller, answer));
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

        /** Ends the round. The next heartbeat begins with another controller than this one did. */
        private void fail() {
            int at = controllers.indexOf(tried.isEmpty() ? current : tried.getFirst());
            current = controllers.get((at + 1) % controllers.size());
            finish(notActive.orElseGet(() -> new Reply.Unanswered(String.join("; ", failures))));
        }

        private void finish(Reply reply) {
            inFlight = false;
            callback.accept(reply);
        }
    }
}
