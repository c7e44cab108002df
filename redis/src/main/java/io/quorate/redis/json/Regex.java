package io.quorate.redis.json;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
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

    private Bytes source = Bytes.EMPTY;

    /** Null if the source is invalid. As in Redis, nothing matches then. */
    private @Nullable Pattern pattern;

    @Override
    public boolean holds(Node subject, Node expression) throws CommandException {
        if (subject.type() != Node.Type.STRING || expression.type() != Node.Type.STRING) {
            return false;
        }
        Meter meter = subject.meter();
        meter.pass(expression.length());
        if (!source.equals(expression.text())) {
            pattern = compile(expression.string(), meter);
            source = expression.text();
        }
        if (pattern == null) {
            return false;
        }
        meter.expectAtMost(subject.length() * (1L + pattern.programSize() / 2));
        meter.hold(4L * subject.length());
        String text = subject.string().asUtf8().orElse("");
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

    private static @Nullable Pattern compile(Bytes expression, Meter meter) throws CommandException {
        long size = expression.length() > MAX_BYTES ? Long.MAX_VALUE : expandedSize(expression);
        if (size > MAX_SIZE) {
            throw CommandException.limit("ERR a regular expression has at most " + MAX_BYTES + " bytes, and at most "
                    + MAX_SIZE + " with its repetitions written out");
        }
        meter.charge(COMPILE_STEPS_PER_SIZE * (size + MAX_BYTES / 8));
        try {
            return Pattern.compile(expression.asUtf8().orElse("("));
        } catch (PatternSyntaxException invalid) {
            return null;
        }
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
