package io.quorate.http.exchange;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.api.Problem;
import io.quorate.http.message.KvHeaders;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.RequestTarget;
import java.nio.charset.StandardCharsets;
import java.util.Set;

/**
 * {@code POST /request}: a request for keys whose path and query are the first line of the body, because a long key or its cursor
 * does not fit into a request line.
 */
public final class LongUrls {
    public static final String PATH = "/request";

    /** A longer target may not fit into a request line. */
    public static final int MAX_PLAIN_CHARS = 20_000;

    /** Fits a percent-encoded key of the maximum size, plus parameters. */
    private static final int MAX_TARGET_BYTES = 3 * Limits.MAX_KEY_BYTES + HttpSettings.Limit.MAX_REQUEST_LINE_BYTES;

    private static final Set<String> METHODS = Set.of("GET", "PUT", "POST", "PATCH", "DELETE");

    private LongUrls() {}

    /** @param maxBodyBytes the largest body that any of the routes takes */
    public static void handle(Exchange exchange, Routes routes, long maxBodyBytes) {
        String method = String.valueOf(exchange.header(KvHeaders.METHOD));
        if (!METHODS.contains(method)) {
            throw ProblemException.badRequest(
                    "POST /request requires the header Quorate-Method with GET, PUT, POST, PATCH or DELETE.");
        }
        exchange.readBody((int) Math.min(Integer.MAX_VALUE / 2, MAX_TARGET_BYTES + maxBodyBytes), body -> {
            int end = 0;
            while (end < Math.min(body.length(), MAX_TARGET_BYTES) && Byte.toUnsignedInt(body.at(end)) > ' ') {
                end++;
            }
            if (end == MAX_TARGET_BYTES) {
                throw ProblemException.of(Problem.KEY_TOO_LARGE, "The URL is too long for any valid key.");
            }
            // A controller forwards the target in a request line, which such a byte would end.
            if (end < body.length() && body.at(end) != '\n') {
                throw ProblemException.badRequest(
                        "The URL has a space or a control character. Percent-encode it, and end the URL with a line feed.");
            }
            String target = new String(body.view(0, end).toArray(), StandardCharsets.ISO_8859_1);
            Bytes rest = body.view(Math.min(end + 1, body.length()), body.length());
            exchange.become(method, RequestTarget.of(target), rest);
            // The caller has been admitted only to the routes whose handlers check the keys.
            boolean namesKeys = routes.permission(exchange) == Permission.AUTHENTICATED
                    || exchange.path().equals("/map");
            if (!namesKeys || exchange.path().equals(PATH)) {
                throw ProblemException.badRequest(
                        "The first line of the body must be the path and query of a request for keys, such as /kv/mykey?db=0.");
            }
            routes.dispatch(exchange);
        });
    }
}
