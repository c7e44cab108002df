package io.quorate.acceptance.fuzz;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What was received on a connection. Unlike that of an HTTP library, this parser tolerates nothing between responses.
 *
 * @param responses the complete responses
 * @param rest the remainder: empty, a truncated response, or garbage
 * @param closed whether the server closed the connection
 */
record Received(List<RawResponse> responses, String rest, boolean closed) {
    private static final String VERSION_PREFIX = "HTTP/1.";
    private static final Pattern HEAD =
            Pattern.compile("(HTTP/1\\.[01] [1-5]\\d\\d( [^\r\n]*)?(\r\n.*?)??)\r\n\r\n", Pattern.DOTALL);
    private static final Pattern CHUNK = Pattern.compile("([0-9a-fA-F]{1,7})\r\n");
    private static final int NO_END = Integer.MAX_VALUE;

    static Received parse(String text, boolean closed) {
        List<RawResponse> responses = new ArrayList<>();
        Matcher head = HEAD.matcher(text);
        int at = 0;
        while (head.region(at, text.length()).lookingAt()) {
            int end = endOfBody(new RawResponse(head.group(1), ""), text, head.end());
            if (end > text.length()) {
                break;
            }
            responses.add(new RawResponse(head.group(1), text.substring(head.end(), end)));
            at = end;
        }
        return new Received(responses, text.substring(at), closed);
    }

    /**
     * The request methods are unknown here, so a response is assumed to have a body unless the next response follows
     * its headers. For an HTTP/1.0 client, a watch stream ends when the connection closes.
     */
    private static int endOfBody(RawResponse response, String text, int from) {
        if (response.header("Transfer-Encoding").equalsIgnoreCase("chunked")) {
            return endOfChunks(text, from);
        }
        String length = response.header("Content-Length");
        if (response.isWatch() || !length.matches("\\d{0,9}")) {
            return NO_END;
        }
        boolean isEmpty = length.isEmpty() || from == text.length() || text.startsWith(VERSION_PREFIX, from);
        return isEmpty ? from : from + Integer.parseInt(length);
    }

    private static int endOfChunks(String text, int from) {
        Matcher chunk = CHUNK.matcher(text);
        for (int at = from;
                at < text.length() && chunk.region(at, text.length()).lookingAt(); ) {
            int bytes = Integer.parseInt(chunk.group(1), 16);
            at = chunk.end() + bytes + 2;
            if (bytes == 0) {
                return at;
            }
        }
        return NO_END;
    }

    boolean isValidPrefix() {
        return rest.startsWith(VERSION_PREFIX) || VERSION_PREFIX.startsWith(rest);
    }

    /** Whether the remainder is an open watch stream. */
    boolean isOpenWatch() {
        Matcher head = HEAD.matcher(rest);
        return head.lookingAt() && new RawResponse(head.group(1), "").isWatch();
    }
}
