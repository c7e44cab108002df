package io.quorate.http.exchange;

import io.quorate.api.Bytes;
import io.quorate.platform.files.Resources;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** {@code GET /openapi.json}: the role's OpenAPI document, merged with the components in {@code shared.json}. */
public final class OpenApi {
    private static final String DIRECTORY = "/openapi/";
    private static final String COMPONENTS = "components";

    private final String role;

    /** Merged at the first request, because that would be a tenth of the startup time. */
    private volatile @Nullable Bytes document;

    /** @param role the base name of the resource */
    public OpenApi(String role) {
        this.role = role;
    }

    private Bytes merge() {
        ObjectNode whole = read(role);
        ObjectNode components = (ObjectNode) whole.path(COMPONENTS);
        for (var shared : read("shared").path(COMPONENTS).properties()) {
            JsonNode own = components.path(shared.getKey());
            ((ObjectNode) own).setAll((ObjectNode) shared.getValue());
        }
        return Bytes.wrap(JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsBytes(whole));
    }

    public void handle(Exchange exchange) {
        Bytes merged = Objects.requireNonNullElseGet(document, this::merge);
        document = merged;
        exchange.json(200, merged);
    }

    private static ObjectNode read(String name) {
        return (ObjectNode) JsonMapper.shared().readTree(Resources.text(OpenApi.class, DIRECTORY + name + ".json"));
    }
}
