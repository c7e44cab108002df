package io.quorate.http.message;

import io.netty.handler.codec.DateFormatter;
import io.netty.util.AsciiString;
import java.time.Instant;
import java.util.Date;

/** The value of the {@code Date} header (RFC 9110, section 6.6.1), formatted at most once a second. Thread-safe. */
public final class HttpDate {
    private record Formatted(long epochSecond, AsciiString text) {}

    private static volatile Formatted last = format(0);

    private HttpDate() {}

    public static AsciiString at(long wallMillis) {
        long epochSecond = wallMillis / 1_000;
        Formatted formatted = last;
        if (formatted.epochSecond() != epochSecond) {
            formatted = format(epochSecond);
            last = formatted;
        }
        return formatted.text();
    }

    private static Formatted format(long epochSecond) {
        return new Formatted(
                epochSecond, new AsciiString(DateFormatter.format(Date.from(Instant.ofEpochSecond(epochSecond)))));
    }
}
