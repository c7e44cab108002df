package io.quorate.server.text;

import java.net.URI;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses URLs whose host name may contain underscores, as the names that Compose and Swarm generate do. {@link URI} finds
 * neither host nor port in those.
 */
public final class Urls {
    private static final Pattern UNDERSCORED = Pattern.compile("^(\\w+://)(?=[A-Za-z0-9.-]*_)([\\w.-]+)(?=[:/]|$)");

    private Urls() {}

    /**
     * All components of a URL, except that a host name with an underscore is replaced by a placeholder.
     *
     * @throws IllegalArgumentException if the URL is malformed
     */
    public static URI components(String url) {
        return URI.create(UNDERSCORED.matcher(url).replaceFirst("$1placeholder"));
    }

    /** The host of a URL that is known to have one; an IPv6 address keeps its brackets. */
    public static String host(String url) {
        Matcher underscored = UNDERSCORED.matcher(url);
        return underscored.find() ? underscored.group(2) : URI.create(url).getHost();
    }
}
