package io.quorate.platform.text;

import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.TokenStreamLocation;

/** Invalid JSON. The message gives the reason and location, as a phrase for use in other messages. */
public final class MalformedJsonException extends Exception {
    /** The parts of Jackson's messages that only concern users of its API. */
    private static final Pattern PARSER_DETAILS =
            Pattern.compile("(: enable `| \\(start marker| \\(\\d+, from `|\\? \\(not recognized).*", Pattern.DOTALL);

    MalformedJsonException(String why) {
        super(why);
    }

    MalformedJsonException(JacksonException malformed) {
        super(reason(malformed));
    }

    /** Returns the parser's error in a form suitable for the author of the document. */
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
