package io.quorate.client.http;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** The credentials of a client. The secret appears only in the {@code Authorization} header. */
public final class Credentials {
    private static final Pattern VISIBLE = Pattern.compile("[!-~]+");

    private final Supplier<String> header;

    private Credentials(Supplier<String> header) {
        this.header = header;
    }

    /**
     * Creates credentials for Basic authentication.
     *
     * @throws IllegalArgumentException if the name is empty or contains a colon
     */
    public static Credentials of(String name, String password) {
        return of(name, () -> password);
    }

    /**
     * Creates credentials for Basic authentication with a password that may change.
     *
     * @throws IllegalArgumentException if the name is empty or contains a colon
     */
    public static Credentials of(String name, Supplier<String> password) {
        if (name.isEmpty() || name.contains(":")) {
            throw new IllegalArgumentException("A user name must not be empty or contain a colon.");
        }
        return new Credentials(() -> {
            byte[] pair = (name + ":" + password.get()).getBytes(StandardCharsets.UTF_8);
            return "Basic " + Base64.getEncoder().encodeToString(pair);
        });
    }

    /**
     * Creates credentials for Bearer authentication.
     *
     * @throws IllegalArgumentException unless the token consists of visible ASCII characters
     */
    public static Credentials token(String token) {
        if (!VISIBLE.matcher(token).matches()) {
            throw new IllegalArgumentException("A token must consist of one or more visible ASCII characters.");
        }
        return new Credentials(() -> "Bearer " + token);
    }

    /** Returns the value of the {@code Authorization} header. */
    String header() {
        return header.get();
    }
}
