package io.quorate.core.access;

import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Which passwords can be set. */
public final class Passwords {
    /** The longest password, in bytes of UTF-8: bcrypt ignores the rest. */
    public static final int MAX_BYTES = 72;

    private static final int REPLACEMENT = 0xFFFD;

    private Passwords() {}

    /** Why this password cannot be set, as a sentence; empty if it can. */
    public static Optional<String> problem(String password) {
        int bytes = password.getBytes(StandardCharsets.UTF_8).length;
        if (isGarbled(password)) {
            return Optional.of("The password contains U+FFFD, NUL or an unpaired surrogate, so it was probably decoded"
                    + " with the wrong encoding. Provide it in UTF-8.");
        }
        return bytes == 0 || bytes > MAX_BYTES
                ? Optional.of("A password has 1 to " + MAX_BYTES + " bytes.")
                : Optional.empty();
    }

    /** Whether the password shows signs of a wrong decoding. Every byte that is not UTF-8 matches a U+FFFD in it. */
    public static boolean isGarbled(String password) {
        return password.codePoints()
                .anyMatch(code -> code == REPLACEMENT || code == 0 || Character.getType(code) == Character.SURROGATE);
    }
}
