package io.quorate.search.query;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;

/**
 * A token of a query string.
 *
 * @param text without sigils, quotes and the stars of an affix, but with its escapes
 * @param isParameter whether the text is the name of a parameter
 */
record Token(Kind kind, Bytes text, int offset, boolean isParameter) {

    /**
     * Each kind has a precedence in dialect 1 and in the later ones. An operator takes the next token into its operand only if
     * that has a higher precedence than the operator, which is how the grammars of Redis resolve their ambiguities.
     */
    enum Kind {
        TERM(5, 3),
        NUMBER(5, 8),
        PARAMETER(5, 8),
        PREFIX(5, 8),
        SUFFIX(5, 8),
        INFIX(5, 8),
        WILDCARD(5, 8),
        PERCENT(5, 8),
        QUOTED(2, 3),
        FIELD(6, 2),
        OPEN(5, 3),
        MINUS(3, 4),
        TILDE(1, 4),
        OR(8, 1),
        ARROW(9, 6),
        COLON,
        SEMICOLON,
        COMPARISON,
        STAR,
        CLOSE,
        OPEN_BRACE,
        CLOSE_BRACE,
        OPEN_BRACKET,
        CLOSE_BRACKET,
        END;

        private final int first;
        private final int later;

        Kind(int first, int later) {
            this.first = first;
            this.later = later;
        }

        Kind() {
            this(0, 0);
        }

        int precedence(boolean isFirstDialect) {
            return isFirstDialect ? first : later;
        }
    }

    boolean isKeyword(String upperCase) {
        return kind == Kind.TERM && Arguments.keyword(text).equals(upperCase);
    }

    CommandException error(String problem) {
        return new CommandException(problem + " at offset " + offset + " near " + Errors.abbreviate(text));
    }
}
