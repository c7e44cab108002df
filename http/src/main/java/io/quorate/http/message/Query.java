package io.quorate.http.message;

import io.quorate.api.Bytes;
import io.quorate.api.Lifetime;
import io.quorate.api.LifetimeText;
import io.quorate.platform.text.Urls;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The query parameters of a request. Duplicate parameters are rejected. */
public final class Query {
    private static final Query EMPTY = new Query(Map.of());
    private static final Pattern INTEGER = Pattern.compile("\\d{1,9}");

    private final Map<String, Bytes> parameters;

    private Query(Map<String, Bytes> parameters) {
        this.parameters = parameters;
    }

    /** @param raw the encoded query string, without the question mark */
    public static Query parse(String raw) {
        if (raw.isEmpty()) {
            return EMPTY;
        }
        Map<String, Bytes> parameters = new LinkedHashMap<>();
        for (String part : raw.split("&", -1)) {
            if (part.isEmpty()) {
                continue;
            }
            int equals = part.indexOf('=');
            Optional<Bytes> name = UriCoding.decode(equals < 0 ? part : part.substring(0, equals), true);
            Optional<Bytes> value = UriCoding.decode(equals < 0 ? "" : part.substring(equals + 1), true);
            if (name.isEmpty() || value.isEmpty()) {
                throw ProblemException.badRequest("Malformed percent-encoding in the query: '%' must be followed by two"
                        + " hexadecimal digits, and special characters must be encoded.");
            }
            String text = text(name.get());

            if (parameters.put(text, value.get()) != null) {
                throw ProblemException.badRequest(
                        "Parameter " + ProblemException.abbreviate(text) + " is specified more than once.");
            }
        }
        return new Query(parameters);
    }

    /** Returns this query, or rejects the request if it has any other parameter. */
    public Query limitedTo(List<String> supported) {
        for (String name : parameters.keySet()) {
            if (!supported.contains(name)) {
                throw ProblemException.badRequest("Unknown parameter '" + ProblemException.abbreviate(name) + "'. "
                        + (supported.isEmpty()
                                ? "This path takes no parameters."
                                : "Supported parameters: " + String.join(", ", supported) + "."));
            }
        }
        return this;
    }

    public Optional<Bytes> bytes(String name) {
        return Optional.ofNullable(parameters.get(name));
    }

    /** Returns the parameter as text, with replacement characters for invalid UTF-8. */
    public Optional<String> text(String name) {
        return bytes(name).map(Query::text);
    }

    /** Returns a boolean parameter: false if absent, true for {@code ?name} and {@code ?name=true}. */
    public boolean flag(String name) {
        return switch (text(name).orElse("false")) {
            case "", "true" -> true;
            case "false" -> false;
            default -> throw ProblemException.badRequest("Parameter " + name + " must be true or false.");
        };
    }

    /** Returns an integer parameter in the given inclusive range, or the default if it is absent. */
    public int number(String name, int min, int max, int defaultValue) {
        Optional<String> text = text(name);
        if (text.isEmpty()) {
            return defaultValue;
        }
        if (INTEGER.matcher(text.get()).matches()) {
            int value = Integer.parseInt(text.get());
            if (value >= min && value <= max) {
                return value;
            }
        }
        throw ProblemException.badRequest("Parameter " + name + " must be an integer from " + min + " to " + max
                + ", not '" + ProblemException.abbreviate(text.get()) + "'.");
    }

    /** Returns a duration in milliseconds, or the default if it is absent. */
    public long millis(String name, long maxMillis, String units, long defaultMillis) {
        Optional<String> text = text(name);
        if (text.isEmpty()) {
            return defaultMillis;
        }
        if (LifetimeText.parse(text.get()).orElse(Lifetime.FOREVER) instanceof Lifetime.For(long millis)
                && millis <= maxMillis) {
            return millis;
        }
        throw ProblemException.badRequest(name + " must be an integer with the unit " + units + ", not '"
                + ProblemException.abbreviate(text.get()) + "'.");
    }

    /** Returns the other parameters after a question mark, for forwarding. */
    public String encodeWithout(String omitted) {
        String others = parameters.entrySet().stream()
                .filter(each -> !each.getKey().equals(omitted))
                .map(each -> Urls.encode(each.getKey()) + "=" + Urls.encode(each.getValue()))
                .collect(Collectors.joining("&"));
        return others.isEmpty() ? "" : "?" + others;
    }

    private static String text(Bytes bytes) {
        return new String(bytes.toArray(), StandardCharsets.UTF_8);
    }
}
