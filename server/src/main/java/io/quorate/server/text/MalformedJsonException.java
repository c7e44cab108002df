package io.quorate.server.text;

import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.TokenStreamLocation;

/** What is no JSON; the message says where and why, as the rest of a sentence. */
public final class MalformedJsonException extends Exception {
    private static final long serialVersionUID = 1L;

    /** What the parser says to those who program with it. */
    private static final Pattern PARSER_DETAILS =
            Pattern.compile("(: enable `| \\(start marker| \\(\\d+, from `|\\? \\(not recognized).*", Pattern.DOTALL);

    MalformedJsonException(String why) {
        super(why);
    }

    MalformedJsonException(JacksonException malformed) {
        super(reason(malformed));
    }

    /** What the parser found, in words for whoever wrote the text. */
    public static String reason(JacksonException malformed) {
        String why = PARSER_DETAILS.matcher(malformed.getOriginalMessage()).replaceFirst("");
        TokenStreamLocation index = malformed.getLocation();
        if (index == null) {
            return why;
        }
        String line = index.getLineNr() > 1 ? "line " + index.getLineNr() + ", " : "";
        return why + " at " + line + "character " + index.getColumnNr();
    }
}
