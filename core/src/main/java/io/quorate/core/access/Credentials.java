package io.quorate.core.access;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;

/**
 * The credentials that a client presents.
 *
 * @param user empty if only a token was presented
 * @param secret a password or a token
 */
public record Credentials(String user, String secret) {
    public boolean constantTimeEquals(Credentials other) {
        return user.equals(other.user) && MessageDigest.isEqual(utf8(secret), utf8(other.secret));
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Keeps the secret out of logs. */
    @Override
    public String toString() {
        return "credentials of " + (user.isEmpty() ? "a token" : user);
    }
}
