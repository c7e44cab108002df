package io.quorate.client.protocol;

import io.quorate.api.Session;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The value of the {@code Quorate-Session} header, which identifies a write by its session and sequence number. */
public final class SessionHeader {
    private static final Pattern TEXT = Pattern.compile("([\\d-]{1,64}); sequence=\\d{1,18}; lowest=\\d{1,18}");

    private SessionHeader() {}

    public static String of(String session, long sequence, long lowest) {
        return session + "; sequence=" + sequence + "; lowest=" + lowest;
    }

    /** Whether the text is a session header rather than an idempotency key. */
    public static boolean matches(String text) {
        Matcher parts = TEXT.matcher(text);
        return parts.matches() && Session.parse(parts.group(1)).isPresent();
    }
}
