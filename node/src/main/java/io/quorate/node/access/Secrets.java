package io.quorate.node.access;

import io.quorate.core.Checksums;
import io.quorate.core.access.AccessRules.User;
import io.quorate.core.access.Passwords;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;

/** Hashes of passwords and tokens. */
public final class Secrets {
    /** The bcrypt work factor (log2); a verification takes tens of milliseconds. */
    private static final int COST = 10;

    private static final String BYTE_ORDER_MARK = "\uFEFF";

    /** Marks the bcrypt hash of a password's digest, for which the password may have any length. */
    private static final String OF_DIGEST = "sha256:";

    private static final int SALT_BYTES = 16;
    private static final int TOKEN_BYTES = 32;
    private static final SecureRandom RANDOM = new SecureRandom();

    /** Verified in place of a missing hash, so that timing does not reveal unknown users. */
    private static final String DUMMY_HASH = "$2y$10$eLo4j87iG3w80clrK0qxKeo6PKZ1UM5R.uDKSrKWBRyvxfIj8mtee";

    private Secrets() {}

    /** Returns the bcrypt hash of a password; takes tens of milliseconds. */
    public static String hash(String password) {
        byte[] utf8 = password.getBytes(StandardCharsets.UTF_8);
        if (utf8.length == 0 || utf8.length > Passwords.MAX_BYTES) {
            throw new IllegalArgumentException("A password must have 1 to " + Passwords.MAX_BYTES + " bytes");
        }
        byte[] salt = new byte[SALT_BYTES];
        RANDOM.nextBytes(salt);
        return OpenBSDBCrypt.generate(utf8, salt, COST);
    }

    /** Returns the one of the known hashes that belongs to the password, or else a new hash. */
    public static String hash(String password, List<String> known) {
        return known.isEmpty() ? hash(password) : find(password, known).orElseGet(() -> hash(password));
    }

    /** Like {@link #hash(String, List)}, for a password of which only the {@link #digest} is known. */
    public static String hashOfDigest(String digest, List<String> known) {
        return known.stream()
                .filter(hash -> hasDigest(hash, digest))
                .findFirst()
                .orElseGet(() -> OF_DIGEST + hash(digest));
    }

    /** Whether the hash belongs to the password with this digest. For a hash of the password itself, that is unknown. */
    public static boolean hasDigest(String hash, String digest) {
        return hash.startsWith(OF_DIGEST)
                ? matchesExactly(digest, hash.substring(OF_DIGEST.length()))
                : MessageDigest.isEqual(
                        hash.getBytes(StandardCharsets.UTF_8), (User.DIGEST + digest).getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Returns the hash that the password matches. Without any hash, it takes as long as with one.
     *
     * <p>Clients often send all of a password file. So surrounding white space is ignored, and so is a leading byte-order
     * mark, which a stored hash can include too.
     */
    static Optional<String> find(String password, List<String> hashes) {
        String otherMark = password.startsWith(BYTE_ORDER_MARK) ? password.substring(1) : BYTE_ORDER_MARK + password;
        List<String> candidates = hashes.isEmpty() ? List.of("") : hashes;
        return Stream.of(password, password.strip(), otherMark)
                .distinct()
                .flatMap(variant -> candidates.stream().filter(hash -> matchesExactly(variant, hash)))
                .findFirst();
    }

    public static boolean matchesExactly(String password, String hash) {
        if (hash.startsWith(OF_DIGEST) || hash.startsWith(User.DIGEST)) {
            return hasDigest(hash, digest(password));
        }
        if (hash.equals(User.ANY_PASSWORD)) {
            return true;
        }
        byte[] utf8 = password.getBytes(StandardCharsets.UTF_8);
        boolean isValid = utf8.length > 0 && utf8.length <= Passwords.MAX_BYTES && !hash.isEmpty();
        boolean equal = OpenBSDBCrypt.checkPassword(isValid ? hash : DUMMY_HASH, isValid ? utf8 : new byte[1]);
        return isValid && equal;
    }

    /** Returns a cryptographically random token. */
    public static String newToken() {
        byte[] token = new byte[TOKEN_BYTES];
        RANDOM.nextBytes(token);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(token);
    }

    /** Returns a random id that is short enough to type. */
    public static String newId() {
        return Integer.toUnsignedString(RANDOM.nextInt(), 36);
    }

    /** Returns the stored digest of a token. A fast hash suffices because tokens are too random for brute force. */
    public static String digest(String token) {
        return HexFormat.of().formatHex(Checksums.sha256().digest(token.getBytes(StandardCharsets.UTF_8)));
    }
}
