package io.quorate.node.wiring.worker;

import io.quorate.api.Problem;
import io.quorate.core.access.AccessRules;
import io.quorate.core.access.Declarations;
import io.quorate.core.access.Security;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.Now;
import io.quorate.core.message.PeerQuery;
import io.quorate.core.port.AccessService;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import io.quorate.http.outgoing.NodeHttpClient;
import io.quorate.platform.text.Printable;
import io.quorate.resp.peers.PeerQueries;
import io.vertx.core.Context;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Applies a worker's edits of the access rules, one at a time (ADR 149). An edit is computed from the worker's copy of the
 * rules, and the controller accepts it only for that version. So it can be sent again, and a delayed copy has no effect.
 * Confined to the event loop.
 */
final class AclRollout {
    private static final int MAX_WAITING = 1_024;

    /** For one edit, from its start. It outlasts a failover of the controller. */
    private static final long TIMEOUT_NANOS = 15_000 * Now.NANOS_PER_MILLI;

    private static final long POLL_MILLIS = 5;
    private static final long RETRY_MILLIS = 50;
    private static final PeerQuery VERSION = new PeerQuery(PeerQuery.Kind.ACCESS_VERSION, List.of());

    /** @param afterwards runs off the event loop once the edit is committed */
    record Edit(AccessRules declaration, Reply reply, Runnable afterwards) {}

    /** @param plan runs off the event loop, and throws {@link IllegalArgumentException} to refuse */
    private record Request(Function<AccessRules, Edit> plan, Consumer<Reply> callback) {}

    private final Context context;
    private final AccessService access;
    private final RedisParameters controllers;
    private final PeerQueries peers;
    private final Deque<Request> waiting = new ArrayDeque<>();
    private long startNanos;
    private int attempts;

    /** What has been sent for the first request without a definite answer. */
    private Optional<Edit> unconfirmed = Optional.empty();

    AclRollout(Context context, AccessService access, RedisParameters controllers, PeerQueries peers) {
        this.context = context;
        this.access = access;
        this.controllers = controllers;
        this.peers = peers;
        peers.serve(
                PeerQuery.Kind.ACCESS_VERSION,
                (_, _) -> new Reply.Int(access.rules().version()));
    }

    void add(Function<AccessRules, Edit> plan, Consumer<Reply> callback) {
        if (peers.level() < FeatureLevel.V0_7) {
            callback.accept(Errors.failure("ERR ACL cannot change users until every node runs release 0.7.0"));
        } else if (waiting.size() >= MAX_WAITING) {
            callback.accept(Errors.failure("TRYAGAIN too many changes of users are pending"));
        } else {
            waiting.addLast(new Request(plan, callback));
            if (waiting.size() == 1) {
                start();
            }
        }
    }

    private void start() {
        startNanos = peers.nanos();
        attempts = 0;
        unconfirmed = Optional.empty();
        attempt();
    }

    private void attempt() {
        AccessRules rules = access.rules();
        if (unconfirmed.isPresent()) {
            resolve(unconfirmed.get(), rules);
        } else if (rules.security() == Security.OFF) {
            // Until then, a worker is not told the users.
            controllers.edit(
                    attempts++,
                    Declarations.EMPTY.with(Security.OPTIONAL).succeeding(rules),
                    result -> retry(RedisParameters.describe(result)));
        } else {
            Function<AccessRules, Edit> plan = waiting.getFirst().plan();
            context.executeBlocking(() -> plan.apply(rules), false)
                    .onSuccess(edit ->
                            send(new Edit(edit.declaration().succeeding(rules), edit.reply(), edit.afterwards())))
                    .onFailure(refused ->
                            finish(Errors.failure("ERR " + Printable.of(String.valueOf(refused.getMessage())))));
        }
    }

    private void resolve(Edit edit, AccessRules rules) {
        if (rules.version() < edit.declaration().version()) {
            send(edit);
        } else if (Declarations.merge(rules, edit.declaration()).equals(rules)) {
            committed(edit, rules.version());
        } else {
            finish(unknown("another change has followed"));
        }
    }

    private void send(Edit edit) {
        controllers.edit(attempts++, edit.declaration(), result -> {
            int status = result instanceof NodeHttpClient.Result.Response response ? response.status() : 0;
            if (status / 100 == 2) {
                committed(edit, edit.declaration().version());
            } else if (status / 100 == 4 && unconfirmed.isEmpty()) {
                finish(Errors.failure("ERR " + RedisParameters.describe(result)));
            } else {
                if (!(result instanceof NodeHttpClient.Result.NotSent) && status != Problem.NOT_READY.httpStatus()) {
                    unconfirmed = Optional.of(edit);
                }
                retry(RedisParameters.describe(result));
            }
        });
    }

    private void retry(String reason) {
        if (!isLate()) {
            context.owner().setTimer(RETRY_MILLIS, _ -> attempt());
        } else {
            finish(
                    unconfirmed.isPresent()
                            ? unknown(reason)
                            : Errors.failure("TRYAGAIN no user was changed: " + reason));
        }
    }

    private boolean isLate() {
        return peers.nanos() - startNanos > TIMEOUT_NANOS;
    }

    private static Reply unknown(String reason) {
        return Errors.of(
                Problem.DEADLINE, "the change may or may not have been applied: " + reason + "; repeat the command");
    }

    private void committed(Edit edit, long version) {
        context.executeBlocking(Executors.callable(edit.afterwards()), false)
                .onComplete(_ -> awaitWorkers(version, edit.reply()));
    }

    private void awaitWorkers(long version, Reply reply) {
        peers.queryAll(
                VERSION,
                versions -> Reply.flag(access.rules().version() >= version
                        && versions.stream().allMatch(each -> each instanceof Reply.Int(long has) && has >= version)),
                result -> {
                    if (result.equals(Reply.ONE)) {
                        finish(reply);
                    } else if (result instanceof Reply.ErrorReply || isLate()) {
                        finish(
                                Errors.of(
                                        Problem.DEADLINE,
                                        "the change is stored, but a node that does not respond may not have it yet; see 'quorate status'"));
                    } else {
                        context.owner().setTimer(POLL_MILLIS, _ -> awaitWorkers(version, reply));
                    }
                });
    }

    private void finish(Reply reply) {
        Request done = waiting.removeFirst();
        if (!waiting.isEmpty()) {
            start();
        }
        done.callback().accept(reply);
    }
}
