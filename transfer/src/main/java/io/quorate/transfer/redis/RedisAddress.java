package io.quorate.transfer.redis;

import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.text.Printable;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A Redis URL. Every component is either honored or rejected. {@link java.net.URI} is not used, because it rejects host
 * names with underscores. Error messages never quote the URL, which may contain a password.
 *
 * @param host a name or an IP address, without brackets
 * @param database empty if the URL names none
 * @param user empty for the default user
 * @param password empty for none
 */
public record RedisAddress(
        boolean tls, String host, int port, Optional<Integer> database, String user, String password) {
    private static final int DEFAULT_PORT = 6_379;
    private static final int MAX_PORT = 65_535;
    private static final Pattern ANY_URL = Pattern.compile("[A-Za-z][A-Za-z0-9+.-]+://");
    private static final Pattern URL = Pattern.compile("(?i:(?:redis|valkey)(?<tls>s)?)://(?:(?<login>[^@/?#]*)@)?"
            + "(?:(?<name>[\\w.-]+)|\\[(?<ip>[\\w:.%]+)])(?::(?<port>\\d{1,5})?)?(?:/(?<db>\\d{1,9})?)?"
            + "(?:\\?(?<query>[^#@]*))?");

    /** Whether the text is a URL rather than a file name. */
    public static boolean isUrl(String text) {
        return ANY_URL.matcher(text).lookingAt();
    }

    /** @param otherPassword is used unless the URL has {@code user:password} */
    public static RedisAddress parse(String text, Optional<String> otherPassword) throws CommandFailedException {
        Matcher url = URL.matcher(text);
        if (!url.matches()) {
            throw malformed();
        }
        int port = url.group("port") == null ? DEFAULT_PORT : Integer.parseInt(url.group("port"));
        if (port < 1 || port > MAX_PORT) {
            throw malformed();
        }
        String[] login = Objects.requireNonNullElse(url.group("login"), "").split(":", 2);
        String first = decoded(login[0]);
        // As in redis-cli, a single word before the @ is the password, unless the password is given elsewhere.
        return new RedisAddress(
                url.group("tls") != null,
                Objects.requireNonNullElse(url.group("name"), url.group("ip")),
                port,
                database(url),
                login.length > 1 || otherPassword.isPresent() ? first : "",
                login.length > 1 ? decoded(login[1]) : otherPassword.orElse(first));
    }

    private static Optional<Integer> database(Matcher url) throws CommandFailedException {
        Optional<Integer> database = Optional.ofNullable(url.group("db")).map(Integer::valueOf);
        for (String parameter :
                Objects.requireNonNullElse(url.group("query"), "").split("&", -1)) {
            if (parameter.matches("db=\\d{1,9}")) {
                int named = Integer.parseInt(parameter.substring("db=".length()));
                if (database.orElse(named) != named) {
                    throw CommandFailedException.usage(
                            "The address specifies two databases, " + database.orElseThrow() + " and " + named + ".");
                }
                database = Optional.of(named);
            } else if (!parameter.isEmpty()) {
                throw CommandFailedException.usage(
                        "The parameter '" + Printable.of(parameter.split("=", 2)[0])
                                + "' of the address is not supported; only db=NUMBER is. Put a password into"
                                + " REDISCLI_AUTH. For TLS, use rediss:// with --redis-ca, --redis-cert and"
                                + " --redis-key.");
            }
        }
        return database;
    }

    private static String decoded(String text) throws CommandFailedException {
        try {
            return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException malformed) {
            throw malformed();
        }
    }

    private static CommandFailedException malformed() {
        return CommandFailedException.usage("The address must have the form redis://[USER:PASSWORD@]HOST[:PORT]"
                + "[/DATABASE], or rediss:// for TLS. Percent-encode @, /, ?, # and % in a password, or put it into"
                + " REDISCLI_AUTH.");
    }

    /** Returns the same server with other credentials. */
    public RedisAddress as(String otherUser, String otherPassword) {
        return new RedisAddress(tls, host, port, database, otherUser, otherPassword);
    }

    /** Returns the address without its credentials. */
    @Override
    public String toString() {
        return "%s://%s:%d%s"
                .formatted(
                        tls ? "rediss" : "redis",
                        host.contains(":") ? "[" + host + "]" : host,
                        port,
                        database.map(number -> "/" + number).orElse(""));
    }
}
