package io.quorate.simulation.machine;

import io.quorate.core.controller.ControllerEffect;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.Message;
import java.util.Optional;

/** Something that happens in a run, for whoever listens to its {@link Timeline}. Listening changes nothing. */
public sealed interface Event {

    /** Its line in a trace, unless it has none. */
    default Optional<String> line() {
        return switch (this) {
            case Arrived(Sent sent) -> Optional.of(sent.from() + " > " + sent.to() + "  " + sent.message());
            case RequestReceived called ->
                Optional.of(
                        "client: call %d, %s at %s".formatted(called.requestId(), called.request(), called.worker()));
            case ResponseSent answered ->
                Optional.of("client: call " + answered.requestId() + " is " + answered.answer());
            case FaultInjected struck ->
                Optional.of("fault %d: %s%s"
                        .formatted(
                                struck.number(),
                                struck.kind(),
                                struck.worker().map(id -> " of " + id).orElse("")));
            case ControllerLogged said ->
                Optional.of(
                        "controller " + said.controller() + ": " + said.note().line());
            case Sent _, Blocked _, Dropped _, HeartbeatSent _, StepCompleted _ -> Optional.empty();
        };
    }

    /** A message sets out, and will be under way for so long. */
    record Sent(String from, String to, Message message, long nanos) implements Event {}

    /** A message sets out on a link that is cut, or that loses it. */
    record Blocked(String from, String to, Message message) implements Event {}

    /** A message reaches its process. */
    record Arrived(Sent sent) implements Event {}

    /** A message finds its process gone, or its link was cut meanwhile. */
    record Dropped(Sent sent) implements Event {}

    /** A worker sends a heartbeat. */
    record HeartbeatSent(String worker, String controller) implements Event {}

    /** A worker gets a client's request. */
    record RequestReceived(long requestId, String worker, ClientRequest request) implements Event {}

    /** A worker answers a client. */
    record ResponseSent(long requestId, ClientReply answer) implements Event {}

    /** A planned fault strikes a worker, or the whole cluster. */
    record FaultInjected(int number, String kind, Optional<String> worker) implements Event {}

    /** A controller writes a line to its log. */
    record ControllerLogged(String controller, ControllerEffect.Log note) implements Event {}

    /** A step is over: nothing is half done, so the cluster can be looked at. */
    record StepCompleted() implements Event {}
}
