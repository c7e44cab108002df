package io.quorate.redis.json;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The operator {@code =~}. For each character, RE2 runs at most the whole program, but mostly a small part of it. The first
 * decides whether a command may stay on the event loop, and the second what it is charged.
 */
final class Regex implements Filter.Relation {

    private static final int MAX_BYTES = 1_024;

    /** The limit of {@link #expandedSize}. */
    private static final int MAX_SIZE = 100_000;

    private static final int COMPILE_STEPS_PER_SIZE = 16;

    /** A character is charged one step for this many instructions of the program. */
    private static final int USUAL_SHARE = 32;

    /**
     * What a class escape stands for within brackets. In Redis they cover Unicode, as Annex C of UTS #18 defines them, and in
     * RE2 only ASCII.
     */
    private static final Map<Character, String> CLASSES = Map.of(
            'd', "\\p{Nd}",
            'D', "\\P{Nd}",
            's', "\\t\\n\\v\\f\\r\\x{85}\\p{Z}",
            'S',
                    "\\x00-\\x08\\x0e-\\x1f!-\\x{84}\\x{86}-\\x{9f}\\x{a1}-\\x{167f}\\x{1681}-\\x{1fff}\\x{200b}-\\x{2027}"
                            + "\\x{202a}-\\x{202e}\\x{2030}-\\x{205e}\\x{2060}-\\x{2fff}\\x{3001}-\\x{10ffff}",
            'w', "\\p{L}\\p{M}\\p{Nd}\\p{Nl}\\p{Pc}",
            'W', "\\p{No}\\p{Pd}\\p{Ps}\\p{Pe}\\p{Pi}\\p{Pf}\\p{Po}\\p{S}\\p{Z}\\p{C}");

    /** The work of compiling one of them, which has hundreds of ranges. */
    private static final int CLASS_STEPS = 4_096;

    private Bytes source = Bytes.EMPTY;

    /** Whether the pattern has the classes for Unicode, which the first subject beyond ASCII makes necessary. */
    private boolean isUnicode;

    /** Null if the source is invalid. As in Redis, nothing matches then. */
    private @Nullable Pattern pattern;

    @Override
    public boolean holds(Node subject, Node expression) throws CommandException {
        if (subject.type() != Node.Type.STRING || expression.type() != Node.Type.STRING) {
            return false;
        }
        Meter meter = subject.meter();
        meter.pass(expression.length());
        meter.hold(4L * subject.length());
        Bytes bytes = subject.string();
        String text = bytes.asUtf8().orElse("");
        if (!source.equals(expression.text()) || (!isUnicode && text.length() < bytes.length())) {
            isUnicode = text.length() < bytes.length();
            pattern = compile(expression.string(), meter);
            source = expression.text();
        }
        if (pattern == null) {
            return false;
        }
        meter.expectAtMost(subject.length() * (1L + pattern.programSize() / 2));
        try {
            return pattern.matcher(new MeteredText(text, meter, 1 + pattern.programSize() / USUAL_SHARE))
                    .find();
        } catch (Stopped stopped) {
            throw stopped.reason;
        }
    }

    /** Carries the end of a command through the matcher. */
    private static final class Stopped extends RuntimeException {
        private final CommandException reason;

        Stopped(CommandException reason) {
            super(null, null, false, false);
            this.reason = reason;
        }
    }

    private record MeteredText(String text, Meter meter, int stepsPerCharacter) implements CharSequence {
        @Override
        public char charAt(int index) {
            try {
                meter.charge(stepsPerCharacter);
            } catch (CommandException reason) {
                throw new Stopped(reason);
            }
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.subSequence(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }

    private @Nullable Pattern compile(Bytes expression, Meter meter) throws CommandException {
        long size = expression.length() > MAX_BYTES ? Long.MAX_VALUE : expandedSize(expression);
        if (size > MAX_SIZE) {
            throw CommandException.limit("ERR a regular expression has at most " + MAX_BYTES + " bytes, and at most "
                    + MAX_SIZE + " with its repetitions written out");
        }
        meter.charge(COMPILE_STEPS_PER_SIZE * (size + MAX_BYTES / 8));
        try {
            String text = expression.asUtf8().orElse("(");
            return Pattern.compile(isUnicode ? withUnicodeClasses(text, meter) : text);
        } catch (PatternSyntaxException invalid) {
            return null;
        }
    }

    private static String withUnicodeClasses(String expression, Meter meter) throws CommandException {
        StringBuilder result = new StringBuilder();
        // Within brackets, the position at which a closing one is still a literal.
        int first = -1;
        for (int at = 0; at < expression.length(); ) {
            char next = expression.charAt(at);
            int end = at + 1;
            String members = null;
            if (next == '\\' && end < expression.length()) {
                members = CLASSES.get(expression.charAt(end++));
            } else if (first < 0 && next == '[') {
                first = expression.startsWith("^", end) ? end + 1 : end;
            } else if (expression.startsWith("[:", at) && expression.indexOf(":]", at) > at) {
                end = expression.indexOf(":]", at) + 2;
            } else if (next == ']' && at > first) {
                first = -1;
            }
            meter.charge(members == null ? 0 : CLASS_STEPS);
            result.append(members == null ? expression.substring(at, end) : first < 0 ? "[" + members + "]" : members);
            at = end;
        }
        return result.toString();
    }

    /**
     * Returns an upper bound of the size of the program, which the compiler does not limit. A count after a group may
     * repeat all that precedes it, as far as is known without parsing.
     */
    private static long expandedSize(Bytes expression) {
        long size = 0;
        for (int at = 0; at < expression.length() && size <= MAX_SIZE; at++) {
            long count = 0;
            if (expression.at(at) == '{') {
                long number = 0;
                for (int next = at + 1; next < expression.length() && expression.at(next) != '}'; next++) {
                    int digit = Character.digit(expression.at(next), 10);
                    number = digit < 0 ? 0 : Math.min(10 * number + digit, MAX_SIZE);
                    count = Math.max(count, number);
                }
            }
            // An empty quotation or a repetition between a group and its count does not separate them.
            boolean mayFollowGroup = at > 0 && ")}?*+E".indexOf(expression.at(at - 1)) >= 0;
            size += 1 + (mayFollowGroup ? size * count : count);
        }
        return size;
    }
}
