package io.quorate.http.controller;

import io.netty.channel.ChannelPipeline;
import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.api.Problem;
import io.quorate.core.cluster.LoopId;
import io.quorate.core.cluster.NodeController;
import io.quorate.core.cluster.WorkerAddress;
import io.quorate.core.key.Numbering;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.HeartbeatResponse;
import io.quorate.core.port.Gate;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.Problems;
import io.quorate.http.outgoing.HeartbeatJson;
import io.quorate.platform.net.HostPort;
import io.quorate.platform.net.HttpAddress;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;

/** Handles {@code POST /heartbeat}. */
final class HeartbeatHandler {
    /** Large enough for a report on every partition of the largest cluster. */
    static final int MAX_HEARTBEAT_BYTES = Limits.MAX_PARTITIONS * 1_024;

    private static final int MAX_ADDRESS_CHARS = 512;
    private static final Pattern HOST_AND_PORT = Pattern.compile("\\S{1,255}:\\d{1,9}");

    private static final Pattern CONTROLLER_ID = Pattern.compile("[A-Za-z0-9._-]{1,64}");

    private final RedisConfigChanges redis;
    private final Gate gate;
    private final BiPredicate<ChannelPipeline, String> mayReport;

    /** @param mayReport whether the peer of a connection is authorized to send heartbeats for a worker */
    HeartbeatHandler(RedisConfigChanges redis, Gate gate, BiPredicate<ChannelPipeline, String> mayReport) {
        this.gate = gate;
        this.redis = redis;
        this.mayReport = mayReport;
    }

    void handle(Exchange exchange) {
        exchange.requireJson();
        exchange.readBody(
                MAX_HEARTBEAT_BYTES,
                () -> ProblemException.of(
                        Problem.VALUE_TOO_LARGE, "A heartbeat may have at most " + MAX_HEARTBEAT_BYTES + " bytes."),
                body -> accept(exchange, read(body)));
    }

    private void accept(Exchange exchange, Heartbeat heartbeat) {
        if (!mayReport.test(exchange.pipeline(), heartbeat.worker())) {
            exchange.auditDetail(heartbeat.worker());
            exchange.auditForbidden();
            throw ProblemException.of(
                    Problem.FORBIDDEN,
                    "Only worker " + heartbeat.worker()
                            + " may send its heartbeats, over TLS with its own certificate.");
        }
        gate.refusalOf(heartbeat.worker())
                .ifPresentOrElse(
                        reason -> respond(exchange, new HeartbeatResponse.NotReady(reason)),
                        () -> redis.heartbeat(heartbeat, exchange.guarded(response -> respond(exchange, response))));
    }

    private static Heartbeat read(Bytes body) {
        return HeartbeatJson.readHeartbeat(body)
                .filter(HeartbeatHandler::isValid)
                .orElseThrow(() -> ProblemException.badRequest(
                        "The body is not a valid heartbeat of version " + HeartbeatJson.VERSION + " and was ignored."));
    }

    private static boolean isValid(Heartbeat heartbeat) {
        return LoopId.isValid(heartbeat.worker())
                && LoopId.of(heartbeat.worker()).number() <= heartbeat.loops()
                && heartbeat.loops() <= LoopId.MAX_LOOPS
                && heartbeat.incarnation() >= 1
                && heartbeat.sequence() >= 1
                && heartbeat.mapVersion() >= 0
                && heartbeat.zone().length() <= MAX_ADDRESS_CHARS
                && isAddress(heartbeat.address())
                && Numbering.isValid(heartbeat.wantedDatabase().orElse(0))
                && heartbeat.controller().stream().allMatch(HeartbeatHandler::isValid)
                && heartbeat.reports().stream()
                        .allMatch(report -> isPartition(report.partition()) && report.term() >= 0)
                && heartbeat.stalled().stream().allMatch(HeartbeatHandler::isPartition);
    }

    private static boolean isValid(NodeController controller) {
        return CONTROLLER_ID.matcher(controller.id()).matches()
                && controller.http().length() <= MAX_ADDRESS_CHARS
                && HttpAddress.parse(controller.http()).isPresent()
                && HOST_AND_PORT.matcher(controller.peer()).matches()
                && HostPort.parse(controller.peer())
                        .filter(peer -> peer.port() > 0)
                        .isPresent();
    }

    private static boolean isAddress(WorkerAddress address) {
        return HttpAddress.parse(address.http()).isPresent()
                && address.http().length() <= MAX_ADDRESS_CHARS
                && !address.peer().isBlank()
                && address.peer().length() <= MAX_ADDRESS_CHARS
                && address.redis().addresses().allMatch(HOST_AND_PORT.asMatchPredicate())
                && Numbering.isValid(address.redis().database());
    }

    private static boolean isPartition(int partition) {
        return partition >= 0 && partition < Limits.MAX_PARTITIONS;
    }

    private static void respond(Exchange exchange, HeartbeatResponse response) {
        switch (response) {
            case HeartbeatResponse.Accepted accepted -> exchange.json(200, HeartbeatJson.write(accepted));
            case HeartbeatResponse.NotActive notActive ->
                reject(
                        exchange,
                        Problem.MISDIRECTED,
                        ActiveControllerProxy.notActive(notActive.activeController()),
                        response);
            case HeartbeatResponse.NotReady(String reason) -> reject(exchange, Problem.NOT_READY, reason, response);
            case HeartbeatResponse.Rejected(HeartbeatResponse.Rejected.Kind kind, String detail) ->
                reject(exchange, problem(kind), detail, response);
        }
    }

    private static Problem problem(HeartbeatResponse.Rejected.Kind kind) {
        return switch (kind) {
            case DUPLICATE_ID -> Problem.DUPLICATE_WORKER;
            case OTHER_CLUSTER, OLD_COPY, OTHER_SETTINGS -> Problem.BAD_REQUEST;
        };
    }

    /** Rejects a heartbeat with a problem document that also has the members that a worker parses. */
    private static void reject(Exchange exchange, Problem problem, String text, HeartbeatResponse response) {
        exchange.reject(
                ProblemException.of(problem, text),
                Problems.NOT_APPLIED,
                json -> HeartbeatJson.writeMembers(response, json, List.of("detail")));
    }
}
