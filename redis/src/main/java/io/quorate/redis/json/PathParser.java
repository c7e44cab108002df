package io.quorate.redis.json;

import io.quorate.api.Bytes;
import io.quorate.core.collection.BytePacker;
import io.quorate.core.redis.CommandException;
import io.quorate.redis.json.Filter.Term;
import io.quorate.redis.json.Path.Segment;
import io.quorate.redis.json.Path.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Parses both dialects of paths. A legacy path is one whose {@code $} or {@code $.} is left out. Spaces may separate tokens.
 * <pre>
 * path    = ("$" | "@") [name | "*"] segment*
 * segment = ("." | "..") (name | "*") | ["." | ".."] "[" ("*" | string,… | integer,… | slice | "?" any) "]"
 * slice   = [integer] ":" [integer] [":" [step]]
 * any     = all ("||" all)*
 * all     = test ("&amp;&amp;" test)*
 * test    = "(" any ")" | term [operator term]
 * term    = path | string | number | "true" | "false" | "null"
 * </pre>
 */
final class PathParser {

    /** The most filters and parentheses that may enclose each other. */
    private static final int MAX_NESTING = 32;

    /** The heap memory that a byte of a path can take when it is parsed. */
    private static final int HEAP_BYTES_PER_BYTE = 128;

    private static final int STEPS_PER_BYTE = 2;
    private static final int END = -1;
    private static final String NAME_SYMBOLS = "-_`~+#%$^/:";
    private static final List<String> OPERATORS = List.of(">=", ">", "<=", "<", "==", "!=", "=~");
    private static final List<String> WORDS = List.of("true", "false", "null");
    private static final Selector WILDCARD = new Path.Matching(Filter.ALWAYS);

    private final Bytes in;
    private final Meter meter;
    private int at = 1;
    private int depth;

    private PathParser(Bytes in, Meter meter) {
        this.in = in;
        this.meter = meter;
    }

    static Path parse(Bytes given, Meter meter) throws CommandException {
        int first = given.isEmpty() ? END : given.at(0);
        if (given.length() == 1 && (first == '$' || first == '.')) {
            return new Path(List.of(), first == '.');
        }
        meter.charge((long) STEPS_PER_BYTE * given.length());
        meter.hold((long) HEAP_BYTES_PER_BYTE * given.length());
        boolean isLegacy = first != '$' || (given.at(1) != '.' && given.at(1) != '[');
        PathParser parser = new PathParser(
                isLegacy ? BytePacker.join(List.of(Bytes.utf8(first == '.' ? "$" : "$."), given)) : given, meter);
        List<Segment> segments = parser.segments();
        if (parser.next() != END) {
            throw parser.expected("'.', '..' or '['");
        }
        return new Path(segments, isLegacy);
    }

    private List<Segment> segments() throws CommandException {
        List<Segment> segments = new ArrayList<>();
        if (isInName(next()) || next() == '*') {
            segments.add(new Segment(child(), false));
        }
        while (next() == '.' || next() == '[') {
            boolean isRecursive = accept("..");
            if (!isRecursive) {
                accept(".");
            }
            segments.add(new Segment(accept("[") ? bracket() : child(), isRecursive));
        }
        return segments;
    }

    private Selector child() throws CommandException {
        if (accept("*")) {
            return WILDCARD;
        }
        int start = at;
        while (isInName(peek())) {
            at++;
        }
        if (at == start) {
            throw expected("a name, '*' or '['");
        }
        return new Path.Names(List.of(quoted(in.view(start, at))));
    }

    private static boolean isInName(int next) {
        return next >= 0x80 || Character.isLetterOrDigit(next) || NAME_SYMBOLS.indexOf(next) >= 0;
    }

    /** A name may become a part of a document, so it is validated like one. */
    private Bytes quoted(Bytes content) throws CommandException {
        return Parser.canonical(new Text(meter).quote(content).toBytes(), meter);
    }

    private Selector bracket() throws CommandException {
        Selector selector;
        if (accept("*")) {
            selector = WILDCARD;
        } else if (accept("?")) {
            selector = new Path.Matching(any());
        } else if (isQuote(next())) {
            List<Bytes> names = new ArrayList<>();
            do {
                names.add(string());
            } while (accept(","));
            selector = new Path.Names(names);
        } else {
            selector = positions();
        }
        require("]");
        return selector;
    }

    private Selector positions() throws CommandException {
        Optional<Long> first = integer();
        if (accept(":")) {
            long to = integer().orElse(Long.MAX_VALUE);
            long step = accept(":") ? integer().orElse(1L) : 1;
            if (step < 1) {
                throw expected("a positive step");
            }
            return new Path.Slice(first.orElse(0L), to, step);
        }
        List<Long> indexes = new ArrayList<>();
        indexes.add(first.orElseThrow(() -> expected("a string, an index, a slice, '*' or a filter")));
        while (accept(",")) {
            indexes.add(integer().orElseThrow(() -> expected("an index")));
        }
        return new Path.Indexes(indexes);
    }

    /** No array is longer than an {@code int}, so larger numbers are all alike. */
    private Optional<Long> integer() throws CommandException {
        boolean isNegative = accept("-");
        if (!Parser.isDigit(peek())) {
            if (isNegative) {
                throw expected("a digit");
            }
            return Optional.empty();
        }
        long number = 0;
        for (; Parser.isDigit(peek()); at++) {
            number = Math.min(10 * number + peek() - '0', Integer.MAX_VALUE);
        }
        return Optional.of(isNegative ? -number : number);
    }

    /** A backslash escapes the quote and itself. Before anything else it stays, for regular expressions. */
    private Bytes string() throws CommandException {
        int quote = next();
        if (!isQuote(quote)) {
            throw expected("a string");
        }
        Text content = new Text(meter);
        for (at++; peek() != quote; at++) {
            if (peek() == END) {
                throw expected("the end of the string");
            }
            if (peek() == '\\' && at + 1 < in.length() && (in.at(at + 1) == quote || in.at(at + 1) == '\\')) {
                at++;
            }
            content.add(in, at, at + 1);
        }
        at++;
        return quoted(content.toBytes());
    }

    private static boolean isQuote(int next) {
        return next == '"' || next == '\'';
    }

    private Filter any() throws CommandException {
        if (++depth > MAX_NESTING) {
            throw CommandException.limit("ERR a path has at most " + MAX_NESTING + " nested filters and parentheses");
        }
        List<Filter> alternatives = new ArrayList<>();
        do {
            List<Filter> all = new ArrayList<>();
            do {
                all.add(test());
            } while (accept("&&"));
            alternatives.add(Filter.combine(all, false));
        } while (accept("||"));
        depth--;
        return Filter.combine(alternatives, true);
    }

    private Filter test() throws CommandException {
        if (accept("(")) {
            Filter inner = any();
            require(")");
            return inner;
        }
        Term left = term();
        for (String operator : OPERATORS) {
            if (accept(operator)) {
                return Filter.compare(left, operator, term());
            }
        }
        return Filter.exists(left);
    }

    private Term term() throws CommandException {
        if (accept("@")) {
            return new Path(segments(), false)::select;
        }
        if (accept("$")) {
            return new Filter.AbsolutePath(new Path(segments(), false));
        }
        List<Node> constant = List.of(Node.of(isQuote(next()) ? string() : scalar(), meter));
        return (_, _) -> constant;
    }

    private Bytes scalar() throws CommandException {
        for (String word : WORDS) {
            if (accept(word)) {
                return Bytes.utf8(word);
            }
        }
        int start = at;
        while (Parser.isDigit(peek()) || "+-.eE".indexOf(peek()) >= 0) {
            at++;
        }
        if (at == start) {
            throw expected("a path, a string, a number, true, false or null");
        }
        return Parser.canonical(in.view(start, at), meter);
    }

    /** Skips spaces, and returns the byte after them. */
    private int next() {
        while (peek() == ' ') {
            at++;
        }
        return peek();
    }

    private int peek() {
        return at < in.length() ? in.at(at) & 0xFF : END;
    }

    private boolean accept(String token) {
        boolean isNext = next() != END && at + token.length() <= in.length();
        for (int index = 0; isNext && index < token.length(); index++) {
            isNext = in.at(at + index) == token.charAt(index);
        }
        at += isNext ? token.length() : 0;
        return isNext;
    }

    private void require(String token) throws CommandException {
        if (!accept(token)) {
            throw expected("'" + token + "'");
        }
    }

    private CommandException expected(String what) {
        return new CommandException("Error occurred at position " + at + ", expected one of the following: " + what);
    }
}
