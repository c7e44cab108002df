package io.quorate.core.access;

import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Password validation. */
public final class Passwords {
    /** The maximum length in UTF-8 bytes; bcrypt ignores the rest. */
    public static final int MAX_BYTES = 72;

    private static final int REPLACEMENT = 0xFFFD;

    private Passwords() {}

    /** Returns a sentence that explains why the password is invalid, or empty if it is valid. */
    public static Optional<String> problem(String password) {
        int bytes = password.getBytes(StandardCharsets.UTF_8).length;
        if (hasEncodingError(password)) {
            return Optional.of("The password contains U+FFFD, NUL or an unpaired surrogate, so it was probably decoded"
                    + " with the wrong encoding. Provide it in UTF-8.");
        }
        return bytes == 0 || bytes > MAX_BYTES
                ? Optional.of("A password must be 1 to " + MAX_BYTES + " bytes long.")
                : Optional.empty();
    }

    /** Whether the password appears to be wrongly decoded. Any invalid UTF-8 byte would match a U+FFFD in it. */
    public static boolean hasEncodingError(String password) {
        return password.codePoints()
                .anyMatch(code -> code == REPLACEMENT || code == 0 || Character.getType(code) == Character.SURROGATE);
    }
}
