package io.quorate.server.access;

import io.quorate.core.access.Passwords;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;

/** Hashes of passwords and tokens. */
public final class Secrets {
    /** Doubles the time for each step; a check takes some dozens of milliseconds. */
    private static final int COST = 10;

    private static final String BYTE_ORDER_MARK = "\uFEFF";
    private static final int SALT_BYTES = 16;
    private static final int TOKEN_BYTES = 32;
    private static final SecureRandom RANDOM = new SecureRandom();

    /** Takes as long to compare with as that of a user. */
    private static final String DUMMY_HASH = "$2y$10$eLo4j87iG3w80clrK0qxKeo6PKZ1UM5R.uDKSrKWBRyvxfIj8mtee";

    private Secrets() {}

    /** The hash under which a password is kept; takes dozens of milliseconds. */
    public static String hash(String password) {
        byte[] utf8 = password.getBytes(StandardCharsets.UTF_8);
        if (utf8.length == 0 || utf8.length > Passwords.MAX_BYTES) {
            throw new IllegalArgumentException("A password has 1 to " + Passwords.MAX_BYTES + " bytes");
        }
        byte[] salt = new byte[SALT_BYTES];
        RANDOM.nextBytes(salt);
        return OpenBSDBCrypt.generate(utf8, salt, COST);
    }

    /**
     * Whether the password is the one of the hash; takes as long when there is no hash, which is an empty text.
     *
     * <p>A leading byte-order mark is ignored on both sides: stored hashes can include the mark of a password file, and
     * clients that read such a file send it.
     */
    static boolean matches(String password, String hash) {
        String other = password.startsWith(BYTE_ORDER_MARK) ? password.substring(1) : BYTE_ORDER_MARK + password;
        return matchesExactly(password, hash) || matchesExactly(other, hash);
    }

    private static boolean matchesExactly(String password, String hash) {
        byte[] utf8 = password.getBytes(StandardCharsets.UTF_8);
        boolean isValid = utf8.length > 0 && utf8.length <= Passwords.MAX_BYTES && !hash.isEmpty();
        boolean equal = OpenBSDBCrypt.checkPassword(isValid ? hash : DUMMY_HASH, isValid ? utf8 : new byte[1]);
        return isValid && equal;
    }

    /** A new token, which nobody can guess. */
    public static String newToken() {
        byte[] token = new byte[TOKEN_BYTES];
        RANDOM.nextBytes(token);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(token);
    }

    /** A name for something, short enough to be typed. */
    public static String newId() {
        return Integer.toUnsignedString(RANDOM.nextInt(), 36);
    }

    /** The hash under which a token is kept. It is quick, as nobody tries so many tokens as there are. */
    public static String digest(String token) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(token.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("every Java has SHA-256", missing);
        }
    }
}
