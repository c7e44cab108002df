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

    private static final int MAX_TARGET_CHARS = 20_000;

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

    /** Returns the request as it is sent. A target that is too long for a request line is the first line of a body. */
    WireRequest framed() {
        if (target.length() <= MAX_TARGET_CHARS) {
            return this;
        }
        Bytes line = Bytes.utf8(target + "\n");
        Bytes rest = body.orElse(Bytes.EMPTY);
        byte[] both = new byte[line.length() + rest.length()];
        line.copyTo(both, 0);
        rest.copyTo(both, line.length());
        return new WireRequest("POST", "/request", headers, Optional.of(Bytes.wrap(both)))
                .withHeader(Header.METHOD, method);
    }

    /** Requests this many acknowledgements. {@link WriteRequest#AS_THE_CLUSTER} adds no parameter. */
    public WireRequest withAcks(int acks) {
        return switch (acks) {
            case WriteRequest.AS_THE_CLUSTER -> this;
            case WriteRequest.ALL -> withParameter("w", "all");
            default -> withParameter("w", Integer.toString(acks));
        };
    }

    /** Returns a request without headers and a body. */
    public static WireRequest of(String method, String target) {
        return new WireRequest(method, target, Map.of(), Optional.empty());
    }

    public WireRequest withBody(Bytes content) {
        return new WireRequest(method, target, headers, Optional.of(content));
    }
}
