package io.quorate.server.http.controller;

import io.quorate.api.Problem;
import io.quorate.core.port.AccessService;
import io.quorate.server.http.exchange.ClientAddresses;
import io.quorate.server.http.exchange.Exchange;
import io.quorate.server.http.exchange.ProblemException;
import io.quorate.server.http.exchange.Problems;
import io.quorate.server.http.exchange.ResponseJson;
import io.quorate.server.http.exchange.Routes;
import io.quorate.server.http.outgoing.HttpAddress;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/** {@code /admin/controllers}: shows and changes the group of controllers. */
final class GroupHandler {
    private static final int MAX_BODY_BYTES = 4_096;
    private static final String FORM =
            "The body is {\"add\": \"http://10.0.0.4:8000\"}, with the address of a controller, or {\"remove\":"
                    + " \"c1\"}.";

    private final GroupService group;
    private final ClientAddresses addresses;

    GroupHandler(GroupService group, AccessService access) {
        this.addresses = new ClientAddresses(access);
        this.group = group;
    }

    void handle(Exchange exchange) {
        switch (exchange.method()) {
            case "GET", "HEAD" -> answer(exchange);
            case "POST" -> AdminHandler.readJson(exchange, MAX_BODY_BYTES, body -> change(exchange, body));
            default -> Routes.methodNotAllowed(exchange, "GET, HEAD, POST");
        }
    }

    private void change(Exchange exchange, JsonNode body) {
        Consumer<Optional<GroupService.Failure>> callback = exchange.guarded(
                failure -> failure.ifPresentOrElse(found -> refuse(exchange, found), () -> answer(exchange)));
        String address = body.path("add").asString("");
        if (body.size() != 1
                || !(body.path("remove").isString()
                        || HttpAddress.parse(address).isPresent())) {
            throw ProblemException.badRequest(FORM);
        }
        exchange.auditDetail(body);
        if (body.has("add")) {
            group.add(address, callback);
        } else {
            group.remove(body.path("remove").stringValue(), callback);
        }
    }

    private static void refuse(Exchange exchange, GroupService.Failure failure) {
        exchange.reject(
                ProblemException.of(failure.problem(), failure.message() + "."),
                failure.problem() == Problem.DEADLINE ? Problems.UNKNOWN : Problems.NOT_APPLIED,
                _ -> {});
    }

    private void answer(Exchange exchange) {
        exchange.json(
                200,
                json -> ResponseJson.objects(json, "controllers", group.members(), member -> {
                    json.writeStringProperty("id", member.id());
                    json.writeStringProperty("address", addresses.of(exchange).apply(member.address()));
                    json.writeStringProperty("peer", member.peer());
                }));
    }
}
