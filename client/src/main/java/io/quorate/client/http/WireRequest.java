package io.quorate.client.http;

import io.quorate.api.Bytes;
import io.quorate.api.WriteRequest;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * An HTTP request without the address that it goes to.
 *
 * @param target path and query
 * @param headers beside those of HTTP itself
 * @param body empty when there is none
 */
public record WireRequest(String method, String target, Map<String, String> headers, Optional<Bytes> body) {
    public WireRequest {
        headers = Map.copyOf(headers);
    }

    /** This request with a further header. */
    public WireRequest withHeader(String header, String value) {
        Map<String, String> more = new LinkedHashMap<>(headers);
        more.put(header, value);
        return new WireRequest(method, target, more, body);
    }

    /** This request with a further parameter, which needs no encoding. */
    public WireRequest withParameter(String parameter, String value) {
        String separator = target.contains("?") ? "&" : "?";
        return new WireRequest(method, target + separator + parameter + "=" + value, headers, body);
    }

    /** This request, asking for that many replicas; {@link WriteRequest#AS_THE_CLUSTER} adds nothing. */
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
