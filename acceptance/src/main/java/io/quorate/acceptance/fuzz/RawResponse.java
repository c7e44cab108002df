package io.quorate.acceptance.fuzz;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An HTTP response as received, with one character per byte (Latin-1).
 *
 * @param head a valid status line, and the headers
 * @param body empty for HEAD
 */
record RawResponse(String head, String body) {
    int status() {
        return Integer.parseInt(head.split("\\s", 3)[1]);
    }

    /** Returns the value of the header with this case-insensitive name, or an empty string. */
    String header(String name) {
        Matcher header = Pattern.compile("(?i)\r\n" + name + ":([^\r\n]*)").matcher(head);
        return header.find() ? header.group(1).strip() : "";
    }

    /** A watch is the only response whose length is not known in advance. */
    boolean isWatch() {
        return status() == 200 && header("Content-Type").matches("text/event-stream|application/x-ndjson");
    }
}
