package io.quorate.acceptance.contract;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.StringNode;

/** Validates responses against an OpenAPI document. */
public final class Contract {
    private static final JsonMapper MAPPER = new JsonMapper();
    /** Each line is a document of its own. */
    private static final String LINES = "application/x-ndjson";

    /** Standard HTTP headers, which need not be documented. */
    private static final Set<String> OF_HTTP =
            Set.of("cache-control", "content-length", "content-type", "connection", "date", "transfer-encoding");

    private final Document document;
    private final Schemas schemas;

    public Contract(Document document) {
        this.document = document;
        this.schemas = new Schemas(document);
    }

    public Document document() {
        return document;
    }

    /** Returns the path template that matches the request. */
    public String pathOf(RecordedExchange exchanged) {
        return document.template(exchanged.path()).orElse("(unknown)");
    }

    /** Returns the deviations from the document. */
    public List<String> violations(RecordedExchange exchanged) {
        Optional<String> path = document.template(exchanged.path());
        Optional<DocumentedCall> operation = document.operation(exchanged.method(), exchanged.path());
        if (operation.isPresent()) {
            JsonNode response = operation.get().response(exchanged.status());
            return response.isMissingNode()
                    ? List.of("the status " + exchanged.status() + " is not documented for " + operation.get())
                    : violations(response, exchanged);
        }
        int wanted = path.isPresent() ? 405 : 404;
        JsonNode response =
                document.components().path("responses").path(path.isPresent() ? "MethodNotAllowed" : "NoSuchPath");
        List<String> violations = new ArrayList<>(violations(response, exchanged));
        if (exchanged.status() != wanted) {
            violations.add("the operation is undocumented, but the status is not " + wanted);
        }
        path.ifPresent(documented -> allow(documented, exchanged, violations));
        return violations;
    }

    private void allow(String path, RecordedExchange exchanged, List<String> violations) {
        Set<String> allowed =
                Arrays.stream(exchanged.header("Allow").split(",\\s*")).collect(Collectors.toCollection(TreeSet::new));
        if (!allowed.equals(document.methods(path))) {
            violations.add(path + " allows " + allowed + ", but the document lists " + document.methods(path));
        }
    }

    private List<String> violations(JsonNode response, RecordedExchange exchanged) {
        List<String> violations = new ArrayList<>();
        headers(response.path("headers"), exchanged, violations);
        boolean bodiless =
                exchanged.method().equals("HEAD") || response.path("content").isMissingNode();
        if (bodiless) {
            if (exchanged.body().length > 0) {
                violations.add("unexpected body");
            }
        } else {
            body(response.path("content"), exchanged, violations);
        }
        return violations;
    }

    private void headers(JsonNode documented, RecordedExchange exchanged, List<String> violations) {
        Set<String> known = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        known.addAll(OF_HTTP);
        for (var each : documented.properties()) {
            known.add(each.getKey());
            JsonNode header = document.resolved(each.getValue());
            Optional<String> value = exchanged.headers().firstValue(each.getKey());
            if (value.isPresent()) {
                schemas.complaints(header.path("schema"), StringNode.valueOf(value.get()))
                        .forEach(wrong -> violations.add("the header " + each.getKey() + ": " + wrong));
            } else if (header.path("required").asBoolean(false)) {
                violations.add("the header " + each.getKey() + " is missing");
            }
        }
        exchanged.headers().map().keySet().stream()
                .filter(name -> !known.contains(name))
                .forEach(name -> violations.add("the header " + name + " is not documented"));
    }

    private void body(JsonNode content, RecordedExchange exchanged, List<String> violations) {
        String type = exchanged.mediaType();
        JsonNode documented = content.path(content.has(type) ? type : "*/*");
        if (documented.isMissingNode()) {
            violations.add("the type " + type + " is not documented");
        } else if (type.equals(LINES)) {
            exchanged
                    .text()
                    .lines()
                    .forEach(line -> json(documented, line.getBytes(StandardCharsets.UTF_8), violations));
        } else if (type.endsWith("json")) {
            json(documented, exchanged.body(), violations);
        }
    }

    private void json(JsonNode documented, byte[] json, List<String> violations) {
        try {
            violations.addAll(schemas.complaints(documented.path("schema"), MAPPER.readTree(json)));
        } catch (JacksonException malformed) {
            violations.add("the body is not valid JSON: " + malformed.getOriginalMessage());
        }
    }

    /** Validates the document's own request and response examples. */
    public List<String> exampleViolations() {
        List<String> violations = new ArrayList<>();
        document.components()
                .path("responses")
                .properties()
                .forEach(response -> response.getValue()
                        .path("content")
                        .properties()
                        .forEach(content -> examples(response.getKey(), content.getValue(), violations)));
        for (DocumentedCall operation : document.operations()) {
            operation
                    .description()
                    .path("requestBody")
                    .path("content")
                    .properties()
                    .forEach(content -> examples(operation.toString(), content.getValue(), violations));
        }
        return violations;
    }

    private void examples(String where, JsonNode content, List<String> violations) {
        List<JsonNode> examples = new ArrayList<>();
        if (content.has("example")) {
            examples.add(content.path("example"));
        }
        content.path("examples").forEach(example -> examples.add(example.path("value")));
        for (JsonNode example : examples) {
            schemas.complaints(content.path("schema"), example)
                    .forEach(wrong -> violations.add("the example of " + where + ": " + wrong));
        }
    }
}
