package io.quorate.acceptance.fuzz;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.JsonNode;

/**
 * The building blocks of requests: the operations in {@code /openapi.json}, plus unusual methods, keys, headers and
 * bodies.
 *
 * @param bodies the example JSON bodies of the operations
 */
record RequestDictionary(List<Operation> operations, List<JsonNode> bodies) {
    static final List<String> METHODS = List.of(
            "GET", "PUT", "POST", "DELETE", "HEAD", "PATCH", "OPTIONS", "TRACE", "CONNECT", "get", "X", "PROPFIND");
    private static final List<String> KEYS = List.of(
            "fuzz",
            "fuzz",
            "fuzz",
            "fuzz/a",
            "fuzz%2Fa",
            "fuzz+b",
            "fuzz%25",
            "%00",
            "%ff%fe",
            "{fuzz}:a",
            "%F0%9F%98%80",
            "",
            "a;b",
            "a:b@c");
    private static final List<String> VALUES = List.of(
            "",
            "1",
            "-1",
            "true",
            "false",
            "none",
            "30s",
            "1ms",
            "99999999999999999999",
            "local",
            "bounded",
            "linearizable",
            "500ms",
            "all",
            "3",
            "1-2",
            "fuzz",
            "%",
            "%zz",
            "%ff",
            "%00",
            "w1",
            "../..",
            "+5",
            "1e9",
            "null",
            "*",
            "a&a=b");
    static final List<String> HEADERS = List.of(
            "Host: localhost",
            "Host: evil.example",
            "Content-Type: application/json",
            "Content-Type: ;;;",
            "Content-Type: application/x-www-form-urlencoded",
            "Content-Type: application/json; charset=utf-16",
            "Content-Type: text/plain",
            "Content-Type: application/json",
            "Accept: application/json;q=9.9.9",
            "Accept: ,,,",
            "Accept: application/octet-stream",
            "If-None-Match: \"",
            "If-None-Match: *",
            "If-Match: *",
            "If-Match: \"1-1\", W/\"2-2\"",
            "If-Match: \"99999999999999999999-1\"",
            "Origin: null",
            "Origin: http://localhost",
            "Expect: 100-continue",
            "Expect: miracles",
            "Connection: keep-alive",
            "Connection: Upgrade",
            "Upgrade: websocket",
            "Upgrade: h2c",
            "HTTP2-Settings: AAMAAABkAARAAAAAAAIAAAAA",
            "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==",
            "Sec-WebSocket-Version: 13",
            "X-Forwarded-For: 1.2.3.4",
            "X-Forwarded-Host: evil.example",
            "Content-Encoding: br",
            "Range: bytes=0-",
            "Idempotency-Key: fuzz",
            "Idempotency-Key: ",
            "Idempotency-Key: \u00ff",
            "Quorate-Session: 0-1-2; sequence=3; lowest=2",
            "Quorate-Session: 0-1-2; sequence=300; lowest=2",
            "Quorate-Session: ;",
            "Quorate-TTL: 1h",
            "Quorate-TTL: soon",
            "Quorate-Forwarded: 1",
            "If-Unmodified-Since: x",
            "Content-Range: bytes 0-1/2",
            "Cookie: a=b",
            "Accept-Encoding: gzip, br",
            "TE: trailers",
            "X: \u00ff\u0080");
    private static final String DURATION = "duration";

    static final List<String> BODIES = List.of(
            "x",
            "42",
            "{\"value\":\"v\"}",
            "{\"value\":1}",
            "{\"value\":",
            "[[[[[[",
            "{}",
            "null",
            "\"\"",
            "\0",
            "\u00ff\u00fe",
            "{\"value\":\"\\ud800\"}",
            "{\"value\":1e400}",
            "{\"value\":1,\"value\":2}",
            "{\"atomic\":true,\"items\":[{\"op\":\"get\",\"key\":\"{fuzz}:a\"},"
                    + "{\"op\":\"put\",\"key\":\"{fuzz}:a\",\"value\":1},{\"op\":\"get\",\"key\":\"{fuzz}:a\",\"ifMatch\":\"*\"}]}");

    /**
     * An OpenAPI operation.
     *
     * @param parameters its query parameters, as {@code name=example}
     */
    record Operation(String method, String path, List<String> parameters) {}

    /** @param documents the OpenAPI documents of all roles */
    static RequestDictionary of(List<JsonNode> documents) {
        List<Operation> operations = new ArrayList<>();
        List<JsonNode> bodies = new ArrayList<>();
        for (JsonNode document : documents) {
            document.path("paths")
                    .forEachEntry((path, methods) -> methods.forEachEntry((method, operation) -> {
                        if (operation.has("operationId")) {
                            operations.add(new Operation(
                                    method.toUpperCase(Locale.ROOT), path, parameters(document, operation)));
                            JsonNode content = operation.at("/requestBody/content/application~1json");
                            content.optional("example").ifPresent(bodies::add);
                            content.path("examples")
                                    .forEach(
                                            example -> example.optional("value").ifPresent(bodies::add));
                        }
                    }));
        }
        return new RequestDictionary(operations, bodies);
    }

    private static List<String> parameters(JsonNode document, JsonNode operation) {
        return operation
                .path("parameters")
                .valueStream()
                .map(parameter -> parameter.has("$ref")
                        ? document.at(parameter.path("$ref").asString().substring(1))
                        : parameter)
                .filter(parameter -> parameter.path("in").asString("").equals("query"))
                .map(parameter -> parameter.path("name").asString("") + "="
                        + parameter.path("example").asString(""))
                .toList();
    }

    /** Returns the method and target of a random API request. */
    String line(RandomChoices random) {
        Operation operation = operation(random);
        String method = random.oneIn(5) ? random.any(METHODS) : operation.method();
        List<String> query = new ArrayList<>();
        for (String parameter : operation.parameters()) {
            String name = parameter.substring(0, parameter.indexOf('='));
            // A confirmed range delete would remove the canary keys.
            boolean deletesKeys = name.equals("confirm") && method.equals("DELETE");
            // A watch without a duration never ends.
            if (name.equals(DURATION)) {
                query.add(DURATION + "=1ms");
            } else if (!deletesKeys && !random.oneIn(3)) {
                query.add(random.oneIn(2) ? parameter : name + "=" + random.any(VALUES));
            }
        }
        if (random.oneIn(8)) {
            query.add(random.any(VALUES));
        }
        String path = operation
                .path()
                .replace("{key}", random.any(KEYS))
                .replace("{file}", random.oneIn(3) ? "../app.js" : "app.js");
        return method + " " + path + (query.isEmpty() ? "" : "?" + String.join("&", query));
    }

    /**
     * Picks a single-key operation half of the time. {@code /pull} is expensive and does not vary, so it is picked
     * rarely.
     */
    private Operation operation(RandomChoices random) {
        boolean singleKey = random.oneIn(2);
        boolean pulls = random.oneIn(50);
        List<Operation> candidates = operations.stream()
                .filter(operation -> singleKey
                        ? operation.path().contains("{key}")
                        : pulls || !operation.path().equals("/pull"))
                .toList();
        return random.any(candidates.isEmpty() ? operations : candidates);
    }
}
