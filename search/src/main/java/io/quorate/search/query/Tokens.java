package io.quorate.search.query;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.redis.search.OptionReader;
import io.quorate.redis.search.SchemaField;
import io.quorate.search.index.Column;
import io.quorate.search.index.Corpus;
import io.quorate.search.query.Token.Kind;
import io.quorate.search.text.Words;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the tokens of a query, and resolves the parameters and fields that they name. */
final class Tokens {

    final boolean isFirstDialect;

    private final List<Token> tokens;
    private final QueryOptions options;
    private final Corpus corpus;
    private int position;

    Tokens(Bytes query, QueryOptions options, Corpus corpus) throws CommandException {
        this.isFirstDialect = options.dialect() == 1;
        this.tokens = Lexer.split(query, isFirstDialect);
        this.options = options;
        this.corpus = corpus;
        corpus.hold(2L * Limits.ITEM_BYTES * tokens.size());
    }

    void hold(long bytes) throws CommandException {
        corpus.hold(bytes);
    }

    Token peek(int ahead) {
        return tokens.get(Math.min(position + ahead, tokens.size() - 1));
    }

    boolean isNext(Kind kind) {
        return peek(0).kind() == kind;
    }

    Token next() {
        Token next = peek(0);
        position++;
        return next;
    }

    boolean accept(Kind kind) {
        boolean isNext = isNext(kind);
        position += isNext ? 1 : 0;
        return isNext;
    }

    Token expect(Kind kind) throws CommandException {
        if (!isNext(kind)) {
            throw syntaxError();
        }
        return next();
    }

    CommandException syntaxError() {
        return peek(0).error("Syntax error");
    }

    boolean isTermNext() {
        return isNext(Kind.TERM) || isNext(Kind.NUMBER) || isNext(Kind.PARAMETER);
    }

    /** Reads a term, a number or a parameter. */
    Bytes term() throws CommandException {
        if (!isTermNext()) {
            throw syntaxError();
        }
        return unescaped(next());
    }

    /** Returns the text of a token without its escapes, or the value of its parameter as it is. */
    Bytes unescaped(Token token) throws CommandException {
        return token.isParameter() ? value(token) : Lexer.unescape(token.text());
    }

    /** Returns the text of a token, or the value of its parameter. */
    Bytes value(Token token) throws CommandException {
        if (!token.isParameter()) {
            return token.text();
        }
        if (isFirstDialect) {
            throw token.error("Syntax error");
        }
        Bytes value = options.parameters.get(token.text());
        if (value == null) {
            throw new CommandException("No such parameter `" + Errors.abbreviate(token.text()) + "`");
        }
        // Each use makes a copy.
        corpus.hold(value.length());
        return value;
    }

    double number() throws CommandException {
        int sign = 1;
        while (accept(Kind.MINUS)) {
            sign = -sign;
        }
        Token token = isNext(Kind.PARAMETER) ? next() : expect(Kind.NUMBER);
        double number = OptionReader.number(value(token));
        if (Double.isNaN(number)) {
            throw token.isParameter()
                    ? new CommandException("Invalid numeric value (" + Errors.abbreviate(value(token))
                            + ") for parameter `" + Errors.abbreviate(token.text()) + "`")
                    : token.error("Syntax error");
        }
        return sign * number + 0.0;
    }

    /**
     * Finds the field that a token names. Empty if it cannot match anything: it is not indexed, or in dialect 1, which reports no
     * error, it is unknown or has another type.
     *
     * @param type a keyword of {@code FT.CREATE}; empty for any type
     */
    Optional<Column> column(Token name, String type) throws CommandException {
        Optional<Column> column = corpus.layout().column(Lexer.unescape(name.text()));
        Optional<Column> typed =
                column.filter(found -> type.isEmpty() || found.type().keyword().equals(type));
        if (typed.isEmpty() && !isFirstDialect) {
            throw name.error(column.isEmpty() ? "Unknown field" : "Expected a " + type + " field");
        }
        return typed.filter(found -> !found.field().has(SchemaField.Flag.NOINDEX));
    }

    /** Reads {@code {$name: value; …}}. The names are in upper case. */
    Map<String, Bytes> attributes() throws CommandException {
        Map<String, Bytes> attributes = new LinkedHashMap<>();
        expect(Kind.OPEN_BRACE);
        while (!accept(Kind.CLOSE_BRACE)) {
            String name = Arguments.keyword(expect(Kind.PARAMETER).text());
            expect(Kind.COLON);
            attributes.put(name, isNext(Kind.QUOTED) ? next().text() : term());
            if (!isNext(Kind.CLOSE_BRACE)) {
                expect(Kind.SEMICOLON);
            }
        }
        return attributes;
    }

    /** Reads the pattern of an affix or a wildcard token. */
    TermPattern pattern(Token token, boolean isCaseSensitive) throws CommandException {
        Bytes given = checkLength(token.kind() == Kind.WILDCARD ? value(token) : unescaped(token));
        Bytes text = isCaseSensitive ? given : Words.lowerCase(given);
        corpus.hold((long) Long.BYTES * text.length());
        return token.kind() == Kind.WILDCARD
                ? TermPattern.Glob.wildcard(text)
                : TermPattern.Glob.affix(text, token.kind() != Kind.PREFIX, token.kind() != Kind.SUFFIX);
    }

    static Bytes checkLength(Bytes pattern) throws CommandException {
        if (pattern.length() > TermPattern.MAX_BYTES) {
            throw CommandException.limit(
                    "ERR a pattern in the query is longer than " + TermPattern.MAX_BYTES + " bytes");
        }
        return pattern;
    }
}
