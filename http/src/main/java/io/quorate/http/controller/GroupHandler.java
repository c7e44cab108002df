package io.quorate.http.controller;

import io.quorate.api.Problem;
import io.quorate.http.controller.AdminApi.GroupUpdate;
import io.quorate.http.controller.GroupService.Controller;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.Problems;
import io.quorate.platform.net.HttpAddress;
import io.quorate.platform.text.Sentence;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Handles {@code /admin/controllers}: the membership of the controller group. */
final class GroupHandler {
    private static final JsonBody<GroupUpdate> UPDATE = new JsonBody<>(
            GroupUpdate.class, JsonBody.SMALL, "{\"add\": \"http://10.0.0.4:8000\"} or {\"remove\": \"c1\"}");

    private final GroupService group;

    GroupHandler(GroupService group) {
        this.group = group;
    }

    void list(Exchange exchange) {
        List<Controller> members = group.members().stream()
                .map(member -> new Controller(member.id(), exchange.forClient(member.address()), member.peer()))
                .toList();
        exchange.respond(new AdminApi.Group(members));
    }

    void update(Exchange exchange) {
        UPDATE.read(exchange, (update, json) -> {
            UPDATE.require(update.add().isPresent() != update.remove().isPresent());
            UPDATE.require(update.add().isEmpty()
                    || update.add().flatMap(HttpAddress::parse).isPresent());
            exchange.auditDetail(json);
            Consumer<Optional<GroupService.Failure>> callback = exchange.guarded(
                    failure -> failure.ifPresentOrElse(found -> reject(exchange, found), () -> list(exchange)));
            update.add().ifPresent(address -> group.add(address, callback));
            update.remove().ifPresent(id -> group.remove(id, callback));
        });
    }

    private static void reject(Exchange exchange, GroupService.Failure failure) {
        exchange.reject(
                ProblemException.of(failure.problem(), Sentence.terminated(failure.message())),
                failure.problem() == Problem.DEADLINE ? Problems.UNKNOWN : Problems.NOT_APPLIED,
                _ -> {});
    }
}
