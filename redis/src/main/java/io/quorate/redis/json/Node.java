package io.quorate.redis.json;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A value within canonical text. On any other text, which an earlier release may have stored with the content type of
 * documents, the results are meaningless, but no method fails. Not thread-safe.
 *
 * @param nameStart where its name starts if it is a member, or else {@code start}
 * @param depth the number of arrays and objects that enclose it
 */
public record Node(Bytes source, Meter meter, int nameStart, int start, int end, int depth) {

    public enum Type {
        NULL,
        BOOLEAN,
        NUMBER,
        STRING,
        ARRAY,
        OBJECT
    }

    /** The heap memory and the work of a node that is kept, including what a command derives from it. */
    private static final int HEAP_BYTES = 128;

    private static final int KEPT_STEPS = 4;

    private static final int MAX_INTEGER_BYTES = 20;

    static Node of(Bytes text, Meter meter) {
        return new Node(text, meter, 0, 0, text.length(), 0);
    }

    Type type() {
        return switch (length() == 0 ? 'n' : source.at(start)) {
            case '{' -> Type.OBJECT;
            case '[' -> Type.ARRAY;
            case '"' -> Type.STRING;
            case 't', 'f' -> Type.BOOLEAN;
            case 'n' -> Type.NULL;
            default -> Type.NUMBER;
        };
    }

    public boolean is(Type expected) {
        return type() == expected;
    }

    boolean isContainer() {
        return type() == Type.ARRAY || type() == Type.OBJECT;
    }

    int length() {
        return end - start;
    }

    public Bytes text() {
        return source.view(start, end);
    }

    /** Returns the content of a string, or the canonical text of any other value. */
    public Bytes content() throws CommandException {
        return is(Type.STRING) ? string() : text();
    }

    Bytes withName() {
        return source.view(nameStart, end);
    }

    /** The name of a member as it is stored. */
    Bytes quotedName() {
        return source.view(nameStart, Math.max(nameStart, start - 1));
    }

    Bytes name() throws CommandException {
        return of(quotedName(), meter).string();
    }

    void addTo(List<Node> kept) throws CommandException {
        meter.charge(KEPT_STEPS);
        meter.hold(HEAP_BYTES);
        kept.add(this);
    }

    /** Returns the first element or member; null if there is none. */
    @Nullable Node first() throws CommandException {
        return isContainer() && depth < Parser.MAX_NESTING ? childAt(start + 1) : null;
    }

    @Nullable Node after(Node child) throws CommandException {
        return childAt(child.end + 1);
    }

    private @Nullable Node childAt(int from) throws CommandException {
        int limit = end - 1;
        if (from >= limit) {
            return null;
        }
        int valueStart = type() == Type.OBJECT ? Math.min(closingQuote(source, from, limit) + 2, limit) : from;
        int at = valueStart;
        for (int open = 0; at < limit; at++) {
            byte next = source.at(at);
            if (next == '"') {
                at = closingQuote(source, at, limit);
            } else if (next == ',' && open == 0) {
                break;
            } else {
                open += nestingChange(next);
            }
        }
        meter.pass(at - from);
        return new Node(source, meter, from, valueStart, Math.min(at, limit), depth + 1);
    }

    static int closingQuote(Bytes text, int opening, int limit) {
        int at = opening + 1;
        while (at < limit && text.at(at) != '"') {
            at += text.at(at) == '\\' ? 2 : 1;
        }
        return Math.min(at, limit);
    }

    /** Returns 1 for a byte that opens an array or object, and -1 for one that closes it. */
    static int nestingChange(byte next) {
        return next == '[' || next == '{' ? 1 : next == ']' || next == '}' ? -1 : 0;
    }

    /** Returns how many arrays and objects enclose each other in this value. */
    int nesting() throws CommandException {
        meter.pass(length());
        int deepest = 0;
        for (int at = start, open = 0; at < end; at++) {
            open += nestingChange(source.at(at));
            deepest = Math.max(deepest, open);
            at = source.at(at) == '"' ? closingQuote(source, at, end) : at;
        }
        return deepest;
    }

    /** Returns the elements of an array, or the values of an object. */
    public List<Node> children() throws CommandException {
        List<Node> children = new ArrayList<>();
        for (Node child = first(); child != null; child = after(child)) {
            child.addTo(children);
        }
        return children;
    }

    int size() throws CommandException {
        int size = 0;
        for (Node child = first(); child != null; child = after(child)) {
            size++;
        }
        return size;
    }

    /** Returns the element of an array at an index from 0; null if there is none. */
    @Nullable Node element(long index) throws CommandException {
        Node child = type() == Type.ARRAY ? first() : null;
        for (long left = index; left > 0 && child != null; left--) {
            child = after(child);
        }
        return child;
    }

    @Nullable Node member(Bytes quotedName) throws CommandException {
        Node child = type() == Type.OBJECT ? first() : null;
        while (child != null && !source.hasAt(child.nameStart, quotedName)) {
            child = after(child);
        }
        return child;
    }

    /** Returns the members of an object by their quoted names. */
    Map<Bytes, Node> members() throws CommandException {
        Map<Bytes, Node> members = new LinkedHashMap<>();
        for (Node member : type() == Type.OBJECT ? children() : List.<Node>of()) {
            members.put(member.quotedName(), member);
        }
        return members;
    }

    public boolean isTrue() {
        return source.at(start) == 't';
    }

    /** Whether this is a signed or an unsigned integer. */
    boolean isInteger() {
        boolean isInteger = length() > 0 && length() <= MAX_INTEGER_BYTES && Parser.isDigit(source.at(end - 1));
        for (int at = start; isInteger && at < end; at++) {
            isInteger = Parser.isDigit(source.at(at)) || (at == start && source.at(at) == '-');
        }
        return isInteger;
    }

    BigInteger bigInteger() {
        return integer().map(BigInteger::valueOf).orElseGet(() -> new BigInteger(text().toString()));
    }

    /** Empty unless this is an integer that fits into a {@code long}. */
    Optional<Long> integer() {
        return Arguments.number(text());
    }

    double decimal() throws CommandException {
        meter.charge(Decimals.STEPS);
        try {
            return Double.parseDouble(text().asUtf8().orElse(""));
        } catch (NumberFormatException notCanonical) {
            return 0;
        }
    }

    /** Returns the UTF-8 bytes of a string. */
    Bytes string() throws CommandException {
        meter.pass(length());
        int limit = Math.max(start, end - 1);
        int at = Math.min(start + 1, limit);
        int copied = at;
        Text content = new Text(meter);
        for (; at < limit - 1; at++) {
            if (source.at(at) == '\\') {
                int letter = Text.ESCAPES.indexOf(source.at(at + 1));
                content.add(source, copied, at);
                at = Math.min(at + (letter < 0 ? 5 : 1), limit - 1);
                // Only control characters have the long escape.
                content.add(letter < 0 ? (char) (digitAt(at - 1) << 4 | digitAt(at)) : Text.ESCAPED.charAt(letter));
                copied = at + 1;
            }
        }
        return content.length() == 0
                ? source.view(copied, limit)
                : content.add(source, copied, limit).toBytes();
    }

    private int digitAt(int position) {
        return Character.digit(source.at(position), 16);
    }

    /**
     * Compares two values, ignoring the order of members.
     *
     * @param isStrict whether 1 differs from 1.0
     */
    boolean isEqualTo(Node other, boolean isStrict) throws CommandException {
        meter.pass(Math.min(length(), other.length()));
        if (type() != other.type() || text().equals(other.text())) {
            return type() == other.type();
        }
        if (!isContainer()) {
            return type() == Type.NUMBER && !isStrict && compareTo(other) == 0;
        }
        Map<Bytes, Node> members = other.members();
        Node counterpart = other.first();
        for (Node child = first(); child != null; child = after(child)) {
            Node expected = type() == Type.OBJECT ? members.get(child.quotedName()) : counterpart;
            if (counterpart == null || expected == null || !child.isEqualTo(expected, isStrict)) {
                return false;
            }
            counterpart = other.after(counterpart);
        }
        return counterpart == null;
    }

    /** Orders two values of one type, which is not a container. */
    int compareTo(Node other) throws CommandException {
        if (type() != Type.NUMBER) {
            return type() == Type.STRING ? string().compareTo(other.string()) : text().compareTo(other.text());
        }
        return isInteger() && other.isInteger()
                ? bigInteger().compareTo(other.bigInteger())
                : Double.compare(decimal() + 0.0, other.decimal() + 0.0);
    }
}
