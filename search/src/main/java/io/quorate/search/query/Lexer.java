package io.quorate.search.query;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import io.quorate.search.query.Token.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Splits a query string into tokens, each as long as possible. As in Redis, punctuation without a meaning is a space. */
final class Lexer {

    private static final int MAX_TOKENS = 500_000;
    private static final int MAX_CONTRACTION_BYTES = 3;
    private static final String SYMBOLS = "|(){}[]:;-~*%";
    private static final List<Kind> SYMBOL_KINDS = List.of(
            Kind.OR,
            Kind.OPEN,
            Kind.CLOSE,
            Kind.OPEN_BRACE,
            Kind.CLOSE_BRACE,
            Kind.OPEN_BRACKET,
            Kind.CLOSE_BRACKET,
            Kind.COLON,
            Kind.SEMICOLON,
            Kind.MINUS,
            Kind.TILDE,
            Kind.STAR,
            Kind.PERCENT);

    private final Bytes query;
    private final boolean isFirstDialect;
    private final List<Token> tokens = new ArrayList<>();

    /** Whether a search for a closing single quote has failed, so that later ones would too. */
    private boolean lacksSingleQuote;

    private Lexer(Bytes query, boolean isFirstDialect) {
        this.query = query;
        this.isFirstDialect = isFirstDialect;
    }

    /** The last token is {@code END}. */
    static List<Token> split(Bytes query, boolean isFirstDialect) throws CommandException {
        Lexer lexer = new Lexer(query, isFirstDialect);
        for (int start = 0; start < query.length(); ) {
            start = lexer.read(start);
            if (lexer.tokens.size() > MAX_TOKENS) {
                throw CommandException.limit("ERR the query has more than " + MAX_TOKENS + " tokens");
            }
        }
        Bytes last =
                lexer.tokens.isEmpty() ? Bytes.EMPTY : lexer.tokens.getLast().text();
        lexer.tokens.add(new Token(Kind.END, last, query.length(), false));
        return lexer.tokens;
    }

    /** Removes each backslash that precedes punctuation or a space. */
    static Bytes unescape(Bytes text) {
        byte[] kept = new byte[text.length()];
        int length = 0;
        for (int at = 0; at < text.length(); at++) {
            at += text.at(at) == '\\' && at + 1 < text.length() && isEscapable(text.at(at + 1) & 0xFF) ? 1 : 0;
            kept[length++] = text.at(at);
        }
        return Bytes.wrap(kept, 0, length);
    }

    /** Reads at most one token, and returns where it ends. */
    private int read(int start) throws CommandException {
        int first = at(start);
        int wildcardEnd = first == 'w' && !isFirstDialect ? quotedEnd(start + 1) : 0;
        if (wildcardEnd > start + 3 && at(start + 1) == '\'') {
            boolean isParameter = at(start + 2) == '$';
            tokens.add(new Token(
                    Kind.WILDCARD, query.view(start + (isParameter ? 3 : 2), wildcardEnd - 1), start, isParameter));
            return wildcardEnd;
        }
        int operandStart = first == '*' ? start + 1 : start;
        int operandEnd = operandEnd(operandStart);
        if (operandEnd > operandStart) {
            return addOperand(start, operandStart, operandEnd);
        }
        if (first == '@' && termEnd(start + 1) > start + 1) {
            int end = termEnd(start + 1);
            add(Kind.FIELD, start, start + 1, end);
            return isFirstDialect ? end : readComparison(end);
        }
        if (first == '=' && at(start + 1) == '>') {
            return add(Kind.ARROW, start, start, start + 2);
        }
        if (first == '"') {
            throw new Token(Kind.QUOTED, query.view(start, query.length()), start, false).error("Syntax error");
        }
        int symbol = SYMBOLS.indexOf(first);
        return symbol < 0 ? start + 1 : add(SYMBOL_KINDS.get(symbol), start, start, start + 1);
    }

    private int operandEnd(int start) {
        if (at(start) == '$') {
            return termEnd(start + 1) > start + 1 ? termEnd(start + 1) : start;
        }
        return Math.max(quotedEnd(start), Math.max(termEnd(start), numberEnd(start)));
    }

    /** Adds a term, a number, a parameter or a quoted text, with the stars around it. */
    private int addOperand(int start, int from, int to) throws CommandException {
        if (at(from) == '\'' && isInTerm(at(from - 1))) {
            // Redis 7.4 rejects two such quotes. An apostrophe only separates words, as it does in the text.
            if (joinsWords(from) && joinsWords(to - 1)) {
                throw new Token(Kind.QUOTED, query.view(from, to), from, false).error("Syntax error");
            }
            return from + 1;
        }
        boolean isParameter = at(from) == '$';
        boolean isQuoted = at(from) == '"' || at(from) == '\'';
        boolean isPrefix = at(to) == '*';
        Kind plain =
                isParameter ? Kind.PARAMETER : isQuoted ? Kind.QUOTED : numberEnd(from) == to ? Kind.NUMBER : Kind.TERM;
        Kind kind = from > start ? (isPrefix ? Kind.INFIX : Kind.SUFFIX) : (isPrefix ? Kind.PREFIX : plain);
        tokens.add(new Token(
                kind,
                query.view(from + (isParameter || isQuoted ? 1 : 0), to - (isQuoted ? 1 : 0)),
                start,
                isParameter));
        return isPrefix ? to + 1 : to;
    }

    /** Whether a quote stands between two whole words, and so is not the apostrophe of a contraction or a possessive. */
    private boolean joinsWords(int quote) {
        return IntStream.rangeClosed(1, MAX_CONTRACTION_BYTES + 1)
                .allMatch(distance -> isInTerm(at(quote - distance)) && isInTerm(at(quote + distance)));
    }

    private int readComparison(int fieldEnd) {
        int start = fieldEnd;
        while (at(start) == ' ') {
            start++;
        }
        int first = at(start);
        if (at(start + 1) == '=' && "<>=!".indexOf(first) >= 0) {
            return add(Kind.COMPARISON, start, start, start + 2);
        }
        return first == '<' || first == '>' ? add(Kind.COMPARISON, start, start, start + 1) : start;
    }

    private int add(Kind kind, int start, int from, int to) {
        tokens.add(new Token(kind, query.view(from, to), start, false));
        return to;
    }

    private int termEnd(int start) {
        int end = start;
        while (isInTerm(at(end)) || (at(end) == '\\' && isEscapable(at(end + 1)))) {
            end += at(end) == '\\' ? 2 : 1;
        }
        return end;
    }

    private int numberEnd(int start) {
        int digits = at(start) == '-' || at(start) == '+' ? start + 1 : start;
        if ((at(digits) | 0x20) == 'i' && (at(digits + 1) | 0x20) == 'n' && (at(digits + 2) | 0x20) == 'f') {
            return isInTerm(at(digits + 3)) ? start : digits + 3;
        }
        int end = digitsEnd(digits);
        // A point that follows a word separates it from the next one.
        boolean mayHaveFraction = end > digits || (!isFirstDialect && !isInTerm(at(start - 1)));
        if (at(end) == '.' && mayHaveFraction && digitsEnd(end + 1) > end + 1) {
            end = digitsEnd(end + 1);
        }
        if (end == digits) {
            return start;
        }
        int exponent = at(end + 1) == '-' || at(end + 1) == '+' ? end + 2 : end + 1;
        return (at(end) | 0x20) == 'e' && digitsEnd(exponent) > exponent ? digitsEnd(exponent) : end;
    }

    private int digitsEnd(int start) {
        int end = start;
        while (at(end) >= '0' && at(end) <= '9') {
            end++;
        }
        return end;
    }

    private int quotedEnd(int start) {
        int quote = at(start);
        if (quote != '"' && (quote != '\'' || isFirstDialect || lacksSingleQuote)) {
            return start;
        }
        for (int end = start + 1; end < query.length(); end += at(end) == '\\' ? 2 : 1) {
            if (at(end) == quote) {
                return end + 1;
            }
        }
        lacksSingleQuote |= quote == '\'';
        return start;
    }

    private int at(int position) {
        return position >= 0 && position < query.length() ? query.at(position) & 0xFF : -1;
    }

    private static boolean isInTerm(int character) {
        return character >= 0x80 || character == '_' || (character > 0 && Character.isLetterOrDigit(character));
    }

    private static boolean isEscapable(int character) {
        return (character >= '\t' && character <= '\r')
                || (character >= ' ' && character < 0x7F && !Character.isLetterOrDigit(character));
    }
}
