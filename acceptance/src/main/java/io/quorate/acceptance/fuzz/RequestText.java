package io.quorate.acceptance.fuzz;

/** Builds the text of one request, with one character per byte (Latin-1). */
final class RequestText {
    private final StringBuilder head = new StringBuilder();

    /** @param line method and target */
    RequestText(String line) {
        head.append(line).append(" HTTP/1.1\r\nHost: localhost\r\n");
    }

    RequestText header(String line) {
        head.append(line).append("\r\n");
        return this;
    }

    /** Adds up to three random headers. */
    RequestText headers(RandomChoices random) {
        for (int i = random.below(4); i > 0; i--) {
            header(random.any(RequestDictionary.HEADERS));
        }
        return this;
    }

    /** Returns the request with this body and its Content-Length. */
    String body(String latin1) {
        return header("Content-Length: " + latin1.length()).withoutBody() + latin1;
    }

    String withoutBody() {
        return head + "\r\n";
    }
}
