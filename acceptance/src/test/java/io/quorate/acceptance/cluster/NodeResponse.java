package io.quorate.acceptance.cluster;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** An HTTP response of a node. */
public record NodeResponse(int status, String body) {
    private static final JsonMapper MAPPER = JsonMapper.builder().build();

    public JsonNode json() {
        return MAPPER.readTree(body);
    }

    /** Returns a member of the JSON body as text. */
    public String text(String member) {
        return json().path(member).asString("");
    }

    public boolean isSuccess() {
        return status / 100 == 2;
    }
}
