package io.quorate.acceptance.fuzz;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An HTTP response as received.
 *
 * @param head the status line and the headers
 * @param headers by case-insensitive name
 * @param body one character per byte (Latin-1); empty for HEAD
 */
record RawResponse(int status, String head, Map<String, String> headers, String body) {
    private static final Pattern STATUS_LINE = Pattern.compile("HTTP/1\\.[01] ([1-5]\\d\\d)( [^\r\n]*)?");
    private static final String VERSION_PREFIX = "HTTP/1.";
    /** A watch is the only response whose length is not known in advance. */
    private static final Pattern WATCH = Pattern.compile("text/event-stream|application/x-ndjson");

    private static final Pattern OPEN_WATCH = Pattern.compile(
            "HTTP/1\\.[01] 200 [^\r\n]*(\r\n[^\r\n]+)*?\r\ncontent-type: (" + WATCH.pattern() + ")\r\n",
            Pattern.CASE_INSENSITIVE);
    private static final Pattern CHUNK = Pattern.compile("([0-9a-fA-F]{1,7})\r\n");
    private static final int TRUNCATED = -1;
    private static final String END_OF_HEAD = "\r\n\r\n";

    /**
     * The parsed bytes of a connection.
     *
     * @param responses the complete responses
     * @param rest the remainder: empty, a truncated response, or garbage
     */
    record Stream(List<RawResponse> responses, String rest) {
        boolean isValidPrefix() {
            return rest.isEmpty() || rest.startsWith(VERSION_PREFIX) || VERSION_PREFIX.startsWith(rest);
        }

        /** Whether the remainder is an open watch stream. */
        boolean isOpenWatch() {
            return OPEN_WATCH.matcher(rest).lookingAt();
        }
    }

    /**
     * The request methods are unknown here, so a response is assumed to have a body unless the next response follows
     * its headers.
     */
    static Stream parse(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        List<RawResponse> responses = new ArrayList<>();
        int at = 0;
        while (at < text.length()) {
            int end = text.indexOf(END_OF_HEAD, at);
            if (end < 0) {
                break;
            }
            String head = text.substring(at, end);
            int bodyAt = end + END_OF_HEAD.length();
            String[] lines = head.split("\r\n", -1);
            Matcher statusLine = STATUS_LINE.matcher(lines[0]);
            if (!statusLine.matches()) {
                break;
            }
            Map<String, String> headers = headers(lines);
            int length = isChunked(headers) ? chunkedLength(text, bodyAt) : length(headers);
            boolean bodiless =
                    !isChunked(headers) && (bodyAt == text.length() || text.startsWith(VERSION_PREFIX, bodyAt));
            if (length < 0 || isWithoutLength(headers) || (!bodiless && bodyAt + length > text.length())) {
                break;
            }
            int next = bodiless ? bodyAt : bodyAt + length;
            responses.add(new RawResponse(
                    Integer.parseInt(statusLine.group(1)), head, headers, text.substring(bodyAt, next)));
            at = next;
        }
        return new Stream(responses, text.substring(at));
    }

    private static Map<String, String> headers(String[] lines) {
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (int i = 1; i < lines.length; i++) {
            int colon = lines[i].indexOf(':');
            if (colon > 0) {
                headers.put(
                        lines[i].substring(0, colon),
                        lines[i].substring(colon + 1).strip());
            }
        }
        return headers;
    }

    /** For an HTTP/1.0 client, a watch stream ends when the connection closes. */
    private static boolean isWithoutLength(Map<String, String> headers) {
        return !isChunked(headers)
                && WATCH.matcher(headers.getOrDefault("Content-Type", "")).matches();
    }

    private static boolean isChunked(Map<String, String> headers) {
        return headers.getOrDefault("Transfer-Encoding", "").equalsIgnoreCase("chunked");
    }

    /** Returns the length of the chunked body that starts at {@code from}, including the last chunk. */
    private static int chunkedLength(String text, int from) {
        int at = from;
        Matcher chunk = CHUNK.matcher(text);
        while (chunk.find(at) && chunk.start() == at) {
            int bytes = Integer.parseInt(chunk.group(1), 16);
            at = chunk.end() + bytes + 2;
            if (bytes == 0) {
                return at - from;
            }
            if (at >= text.length()) {
                return TRUNCATED;
            }
        }
        return TRUNCATED;
    }

    private static int length(Map<String, String> headers) {
        String length = headers.getOrDefault("Content-Length", "0");
        return length.matches("\\d{1,9}") ? Integer.parseInt(length) : -1;
    }

    /** Whether the response has {@code Connection: close}. */
    boolean closes() {
        return headers.getOrDefault("Connection", "").equalsIgnoreCase("close");
    }
}
