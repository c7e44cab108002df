package io.quorate.server.http.controller;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.core.access.Security;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.port.ControllerService;
import io.quorate.core.port.ControllerService.SettingChange;
import io.quorate.core.port.ControllerService.SettingsProgress;
import io.quorate.server.http.exchange.Exchange;
import io.quorate.server.http.exchange.ProblemException;
import io.quorate.server.http.exchange.ResponseJson;
import io.quorate.server.http.exchange.Routes;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code /admin}: reads and changes the settings of the cluster, and removes workers that are gone for good. */
final class AdminHandler {
    private static final int MAX_SETTINGS_BYTES = 4_096;
    private static final int MAX_WORKERS_BYTES = 1 << 16;
    private static final String SECURITY = "security";
    private static final Set<String> SETTINGS = Set.of("replicas", "writeQuorum", SECURITY);
    private static final String SETTINGS_FORM = "The body is {\"replicas\": 3, \"writeQuorum\": 2, \"security\":"
            + " \"off\"}. Any may be left out; the first two are whole numbers from 1 to " + Limits.MAX_REPLICAS
            + ", and the last is off, optional or required.";
    private static final String WORKERS_FORM =
            "The body is {\"workers\": [\"w5\"]}, with the ids of one worker or more.";
    private static final JsonMapper MAPPER = new JsonMapper();

    private final ControllerService service;

    AdminHandler(ControllerService service) {
        this.service = service;
    }

    void settings(Exchange exchange) {
        switch (exchange.method()) {
            case "GET", "HEAD" -> answer(exchange);
            case "POST" -> readJson(exchange, MAX_SETTINGS_BYTES, body -> change(exchange, body));
            default -> Routes.methodNotAllowed(exchange, "GET, HEAD, POST");
        }
    }

    /** Reads a body that is an object; hands on an empty one if it is something else. */
    static void readJson(Exchange exchange, int limitBytes, Consumer<JsonNode> whenRead) {
        Routes.jsonOnly(exchange);
        exchange.query(List.of());
        exchange.readBody(limitBytes, body -> whenRead.accept(object(body)));
    }

    private static JsonNode object(Bytes body) {
        try {
            JsonNode document = MAPPER.readTree(body.toArray());
            return document.isObject() ? document : MAPPER.createObjectNode();
        } catch (JacksonException malformed) {
            return MAPPER.createObjectNode();
        }
    }

    private void answer(Exchange exchange) {
        ClusterMap map = service.map();
        SettingsProgress progress = service.settingsProgress();
        exchange.json(200, json -> {
            json.writeNumberProperty("partitions", map.partitions());
            json.writeNumberProperty("replicas", map.replicas());
            json.writeNumberProperty("writeQuorum", map.writeQuorum());
            json.writeStringProperty(
                    SECURITY, AccessHandler.name(service.access().security()));
            json.writeNumberProperty("mapVersion", map.version());
            ClusterHandler.progress(json, progress);
        });
    }

    private void change(Exchange exchange, JsonNode document) {
        SettingChange change = changeIn(document);
        exchange.auditDetail(document);
        Consumer<Optional<String>> answer = exchange.guarded(reason -> {
            if (reason.isPresent()) {
                throw ProblemException.badRequest(reason.get());
            }
            answer(exchange);
        });
        Runnable configure = () -> {
            if (change.replicas().isPresent() || change.writeQuorum().isPresent()) {
                service.configure(change, answer);
            } else {
                answer.accept(Optional.empty());
            }
        };
        if (document.has(SECURITY)) {
            Security wanted = security(document.path(SECURITY));
            service.access(rules -> rules.with(wanted), reason -> {
                if (reason.isPresent()) {
                    answer.accept(reason);
                } else {
                    configure.run();
                }
            });
        } else {
            configure.run();
        }
    }

    private static Security security(JsonNode value) {
        for (Security each : Security.values()) {
            if (value.asString("").equals(AccessHandler.name(each))) {
                return each;
            }
        }
        throw ProblemException.badRequest(SETTINGS_FORM);
    }

    private static SettingChange changeIn(JsonNode document) {
        if (document.isEmpty() || !SETTINGS.containsAll(document.propertyNames())) {
            throw ProblemException.badRequest(SETTINGS_FORM);
        }
        return new SettingChange(number(document.path("replicas")), number(document.path("writeQuorum")));
    }

    private static Optional<Integer> number(JsonNode value) {
        if (value.isMissingNode()) {
            return Optional.empty();
        }
        if (!value.isInt() || value.intValue() < 1 || value.intValue() > Limits.MAX_REPLICAS) {
            throw ProblemException.badRequest(SETTINGS_FORM);
        }
        return Optional.of(value.intValue());
    }

    /** Removes workers that are gone for good. */
    void forget(Exchange exchange) {
        readJson(exchange, MAX_WORKERS_BYTES, body -> {
            List<String> workers = workersIn(body);
            exchange.auditDetail(workers);
            service.forget(workers, exchange.guarded(reason -> {
                if (reason.isPresent()) {
                    throw ProblemException.badRequest(reason.get() + ".");
                }
                exchange.json(200, json -> ResponseJson.strings(json, "forgotten", workers));
            }));
        });
    }

    /** Has workers give their replicas away, or stay after all. */
    void drain(Exchange exchange) {
        readJson(exchange, MAX_WORKERS_BYTES, body -> {
            List<String> workers = workersIn(body);
            boolean leave = body.path("leave").asBoolean(true);
            exchange.auditDetail(body);
            service.drain(workers, leave, exchange.guarded(reason -> {
                if (reason.isPresent()) {
                    throw ProblemException.badRequest(reason.get() + ".");
                }
                exchange.json(200, json -> {
                    ResponseJson.strings(json, "workers", workers);
                    json.writeBooleanProperty("leave", leave);
                });
            }));
        });
    }

    private static List<String> workersIn(JsonNode document) {
        JsonNode workers = document.path("workers");
        boolean fits = workers.isArray()
                && !workers.isEmpty()
                && workers.values().stream().allMatch(JsonNode::isString);
        if (!fits) {
            throw ProblemException.badRequest(WORKERS_FORM);
        }
        return workers.values().stream().map(JsonNode::stringValue).toList();
    }
}
