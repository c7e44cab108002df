package io.quorate.server.http.exchange;

import io.quorate.api.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The parameters of a request, each known to its endpoint and given at most once. */
public final class Query {
    private static final Query EMPTY = new Query(Map.of());

    private final Map<String, Bytes> parameters;

    private Query(Map<String, Bytes> parameters) {
        this.parameters = parameters;
    }

    /**
     * Reads a query.
     *
     * @param raw as sent, without the question mark
     * @param known the parameters of the endpoint
     */
    static Query parse(String raw, List<String> known) {
        if (raw.isEmpty()) {
            return EMPTY;
        }
        Map<String, Bytes> parameters = new TreeMap<>();
        for (String part : raw.split("&", -1)) {
            if (part.isEmpty()) {
                continue;
            }
            int equals = part.indexOf('=');
            Optional<Bytes> name = UriCoding.decode(equals < 0 ? part : part.substring(0, equals), true);
            Optional<Bytes> value = UriCoding.decode(equals < 0 ? "" : part.substring(equals + 1), true);
            if (name.isEmpty() || value.isEmpty()) {
                throw ProblemException.badRequest(
                        "The query has a percent sign that is not followed by two hexadecimal digits, or a"
                                + " character that has to be percent-encoded.");
            }
            String text = text(name.get());
            if (!known.contains(text)) {
                throw ProblemException.badRequest(unknown(text, known));
            }
            if (parameters.put(text, value.get()) != null) {
                throw ProblemException.badRequest("The parameter " + text + " is given twice.");
            }
        }
        return new Query(parameters);
    }

    private static String unknown(String name, List<String> known) {
        String shown = ProblemException.abbreviate(name);
        return known.isEmpty()
                ? "There is no parameter '" + shown + "' here: this path takes none."
                : "There is no parameter '" + shown + "' here in this version: known are " + String.join(", ", known)
                        + ".";
    }

    /** The parameter's bytes, if it is given. */
    public Optional<Bytes> bytes(String name) {
        return Optional.ofNullable(parameters.get(name));
    }

    /** The parameter as text; bytes that are not UTF-8 are shown as replacement characters. */
    public Optional<String> text(String name) {
        return bytes(name).map(Query::text);
    }

    /** A switch: absent is false, {@code ?name} and {@code ?name=true} are true. */
    public boolean flag(String name) {
        return switch (text(name).orElse("false")) {
            case "", "true" -> true;
            case "false" -> false;
            default -> throw ProblemException.badRequest("The parameter " + name + " is true or false.");
        };
    }

    /** The parameter as a whole number in a range; {@code otherwise} when it is not given. */
    public int number(String name, int min, int max, int defaultValue) {
        Optional<String> text = text(name);
        if (text.isEmpty()) {
            return defaultValue;
        }
        if (text.get().matches("\\d{1,9}")) {
            int value = Integer.parseInt(text.get());
            if (value >= min && value <= max) {
                return value;
            }
        }
        throw ProblemException.badRequest("The parameter " + name + " is a whole number from " + min + " to " + max
                + ", not '" + ProblemException.abbreviate(text.get()) + "'.");
    }

    private static String text(Bytes bytes) {
        return new String(bytes.toArray(), StandardCharsets.UTF_8);
    }
}
