package io.quorate.client.http;

import io.quorate.api.Bytes;
import io.quorate.api.WriteRequest;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * An HTTP request without its destination address.
 *
 * @param target the path and query
 */
public record WireRequest(String method, String target, Map<String, String> headers, Optional<Bytes> body) {
    public WireRequest {
        headers = Map.copyOf(headers);
    }

    public WireRequest withHeader(String header, String value) {
        Map<String, String> more = new LinkedHashMap<>(headers);
        more.put(header, value);
        return new WireRequest(method, target, more, body);
    }

    /** Adds a query parameter, which must not need encoding. */
    public WireRequest withParameter(String parameter, String value) {
        String separator = target.contains("?") ? "&" : "?";
        return new WireRequest(method, target + separator + parameter + "=" + value, headers, body);
    }

    /** Requests this many acknowledgements. {@link WriteRequest#AS_THE_CLUSTER} adds no parameter. */
    public WireRequest withAcks(int acks) {
        return switch (acks) {
            case WriteRequest.AS_THE_CLUSTER -> this;
            case WriteRequest.ALL -> withParameter("w", "all");
            default -> withParameter("w", Integer.toString(acks));
        };
    }

    public static WireRequest get(String target) {
        return new WireRequest("GET", target, Map.of(), Optional.empty());
    }
}
