package io.quorate.http.exchange;

import io.quorate.http.message.ProblemException;
import io.quorate.http.message.RequestTarget;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Protects against DNS rebinding and cross-site request forgery: the Host header must name this server, and a browser
 * may send changes only from this server's own pages.
 *
 * <p>IP addresses are always accepted, because only a host name can be rebound to this server.
 */
final class OriginRules {
    private static final Pattern AUTHORITY =
            Pattern.compile("(\\[[0-9a-f:.]{2,45}]|[^\\[\\]:/@\\s]{1,253})(:\\d{0,5})?");
    private static final Pattern IPV4 = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}");
    private static final int MAX_KNOWN_HOSTS = 64;

    /** Set by browsers, never by scripts; it identifies same-origin requests even if a proxy has rewritten Host. */
    private static final String SITE = "Sec-Fetch-Site";

    private final Set<String> allowedNames;
    private final Set<String> knownHosts = new HashSet<>();

    OriginRules(Set<String> allowedNames) {
        this.allowedNames = allowedNames;
    }

    void check(HttpServerRequest request, RequestTarget target) {
        String host = request.getHeader(HttpHeaders.HOST);
        if (host == null ? request.version() != HttpVersion.HTTP_1_0 : !isOwn(host)) {
            throw wrongHost(host);
        }
        if (host != null && request.headers().getAll(HttpHeaders.HOST).size() > 1) {
            throw ProblemException.badRequest("The request has more than one Host header.");
        }
        if (!target.authority().isEmpty() && !isOwn(target.authority())) {
            throw wrongHost(target.authority());
        }
        if (!isSafe(request.method().name())) {
            checkOrigin(request, host);
        }
    }

    private static boolean isSafe(String method) {
        return method.equals("GET") || method.equals("HEAD");
    }

    private static void checkOrigin(HttpServerRequest request, @Nullable String host) {
        List<String> origins = request.headers().getAll(HttpHeaders.ORIGIN);
        if (origins.isEmpty() || "same-origin".equals(request.getHeader(SITE))) {
            return;
        }
        String origin = origins.getFirst().toLowerCase(Locale.ROOT);
        String own = host == null ? "" : host.toLowerCase(Locale.ROOT);
        if (origins.size() > 1 || !(origin.equals("http://" + own) || origin.equals("https://" + own))) {
            throw ProblemException.badRequest("Cross-origin request from '" + ProblemException.abbreviate(origin)
                    + "' rejected. Nothing was changed.");
        }
    }

    private boolean isOwn(String authority) {
        if (knownHosts.contains(authority)) {
            return true;
        }
        boolean own = isOwnName(authority.toLowerCase(Locale.ROOT));
        if (own && knownHosts.size() < MAX_KNOWN_HOSTS) {
            knownHosts.add(authority);
        }
        return own;
    }

    private boolean isOwnName(String authority) {
        var parts = AUTHORITY.matcher(authority);
        if (!parts.matches()) {
            return false;
        }
        String name = parts.group(1);
        String bare = name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
        return bare.startsWith("[")
                || IPV4.matcher(bare).matches()
                || bare.equals("localhost")
                || bare.endsWith(".localhost")
                || allowedNames.contains(bare);
    }

    private static ProblemException wrongHost(@Nullable String host) {
        return ProblemException.badRequest(
                host == null
                        ? "The request has no Host header."
                        : "Host '" + ProblemException.abbreviate(host)
                                + "' is not an allowed host. Use the server's IP address or localhost, or add the"
                                + " name to ALLOWED_HOSTS.");
    }
}
