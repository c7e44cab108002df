package io.quorate.lua;

import static io.quorate.lua.Values.NIL;
import static io.quorate.lua.Values.NONE;
import static io.quorate.lua.Values.multipleValues;

import io.quorate.lua.Builtin.Call;
import java.nio.charset.StandardCharsets;

/** The table {@code string}. Positions count from 1, or from the end if they are negative. */
final class StringLibrary {

    private static final String PATTERN_CHARACTERS = "^$*+?.([%-";

    private StringLibrary() {}

    static Table create(Meter meter) {
        Table string = new Table(meter);
        string.define("len", call -> (double) call.string(1).length());
        string.define("sub", StringLibrary::substring);
        string.define("byte", StringLibrary::toCodes);
        string.define("char", StringLibrary::fromCodes);
        string.define("rep", StringLibrary::repeat);
        string.define("lower", call -> changeCase(call, 'A', 'Z'));
        string.define("upper", call -> changeCase(call, 'a', 'z'));
        string.define(
                "reverse", call -> new StringBuilder(rewritten(call)).reverse().toString());
        string.define("format", StringFormat::format);
        string.define("find", call -> search(call, true));
        string.define("match", call -> search(call, false));
        string.define("gmatch", StringLibrary::matches);
        string.put("gfind", string.get("gmatch"));
        string.define("gsub", StringLibrary::substitute);
        return string;
    }

    /** Returns the number of bytes up to and including a position. */
    private static int end(long position, String text) {
        return Math.clamp(position < 0 ? position + text.length() + 1 : position, 0, text.length());
    }

    /** Returns the number of bytes before a position. */
    private static int start(long position, String text) {
        return position > text.length() ? text.length() : Math.max(0, end(position, text) - 1);
    }

    private static Object substring(Call call) {
        String text = call.string(1);
        int from = start(call.integer(2), text);
        return call.meter.substring(text, from, Math.max(from, end(call.integer(3, -1), text)));
    }

    private static Object toCodes(Call call) {
        String text = call.string(1);
        long first = call.integer(2, 1);
        int from = start(first, text);
        int count = Math.max(0, end(call.integer(3, first), text) - from);
        if (count + call.count() > Machine.MAX_RESULTS) {
            throw call.error("stack overflow (string slice too long)");
        }
        call.meter.charge(2L * count);
        Object[] codes = new Object[count];
        for (int index = 0; index < count; index++) {
            codes[index] = (double) text.charAt(from + index);
        }
        return codes;
    }

    private static Object fromCodes(Call call) {
        Buffer result = new Buffer(call.meter);
        for (int position = 1; position <= call.count(); position++) {
            long code = call.integer(position);
            call.check(code >= 0 && code <= 0xff, position, "invalid value");
            result.addByte(code);
        }
        return result.build();
    }

    private static Object repeat(Call call) {
        String text = call.string(1);
        int count = Math.clamp(call.integer(2), 0, Integer.MAX_VALUE);
        call.meter.allocateString((long) count * text.length());
        return text.repeat(count);
    }

    /** Returns the first argument, and charges for a changed copy of it. */
    private static String rewritten(Call call) {
        String text = call.string(1);
        call.meter.scan(text.length());
        call.meter.allocateString(text.length());
        return text;
    }

    private static Object changeCase(Call call, char first, char last) {
        byte[] bytes = rewritten(call).getBytes(StandardCharsets.ISO_8859_1);
        for (int index = 0; index < bytes.length; index++) {
            if (bytes[index] >= first && bytes[index] <= last) {
                bytes[index] = (byte) (bytes[index] ^ ('a' - 'A'));
            }
        }
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private static Object search(Call call, boolean returnsRange) {
        String text = call.string(1);
        String pattern = call.string(2);
        int from = start(call.integer(3, 1), text);
        if (returnsRange && (Values.isTrue(call.at(4)) || isPlain(pattern, call.meter))) {
            int found = indexOf(text, pattern, from, call.meter);
            return found < 0 ? NIL : multipleValues(found + 1.0, (double) found + pattern.length());
        }
        PatternMatcher matcher = new PatternMatcher(call, text, pattern, true);
        if (!matcher.find(from)) {
            return NIL;
        }
        return returnsRange
                ? Values.prepend(matcher.start() + 1.0, Values.prepend((double) matcher.end(), matcher.captures(false)))
                : matcher.captures(true);
    }

    private static boolean isPlain(String pattern, Meter meter) {
        meter.charge(pattern.length());
        for (int index = 0; index < pattern.length() && pattern.charAt(index) != 0; index++) {
            if (PATTERN_CHARACTERS.indexOf(pattern.charAt(index)) >= 0) {
                return false;
            }
        }
        return true;
    }

    /** Charges for each candidate, because {@link String#indexOf(String)} can take quadratic time. */
    private static int indexOf(String text, String part, int from, Meter meter) {
        int position = from;
        while (!text.startsWith(part, position)) {
            int candidate = text.indexOf(part.charAt(0), position + 1);
            meter.charge(2 + part.length() / 16 + ((candidate < 0 ? text.length() : candidate) - position) / 16);
            if (candidate < 0) {
                return -1;
            }
            position = candidate;
        }
        meter.charge(part.length() / 16);
        return position;
    }

    private static Object matches(Call call) {
        String text = call.string(1);
        String pattern = call.string(2);
        int[] next = {0};
        call.meter.allocate(Meter.OBJECT_BYTES);
        return new Builtin(call.meter, step -> {
            PatternMatcher matcher = new PatternMatcher(step, text, pattern, false);
            if (!matcher.find(next[0])) {
                return NONE;
            }
            next[0] = matcher.nextOffset();
            return matcher.captures(true);
        });
    }

    private static Object substitute(Call call) {
        String text = call.string(1);
        PatternMatcher matcher = new PatternMatcher(call, text, call.string(2), true);
        long limit = call.integer(4, Long.MAX_VALUE);
        Object replacement = Values.isText(call.at(3)) ? call.string(3) : call.at(3);
        call.check(
                replacement instanceof String || replacement instanceof Table || Values.isFunction(replacement),
                3,
                "string/function/table expected");
        Buffer result = new Buffer(call.meter);
        int copied = 0;
        int count = 0;
        while (count < limit
                && (count == 0 ? matcher.find(0) : !matcher.isAnchored && matcher.find(matcher.nextOffset()))) {
            result.add(text, copied, matcher.start());
            if (replacement instanceof String template) {
                expand(template, matcher, result, call.meter);
            } else {
                result.add(replace(call, replacement, matcher));
            }
            copied = matcher.end();
            count++;
        }
        return multipleValues(result.add(text, copied, text.length()).build(), (double) count);
    }

    private static void expand(String template, PatternMatcher matcher, Buffer result, Meter meter) {
        int from = 0;
        for (int escape = template.indexOf('%'); escape >= 0; escape = template.indexOf('%', from)) {
            result.add(template, from, escape);
            char next = escape + 1 < template.length() ? template.charAt(escape + 1) : 0;
            if (Numbers.isDigit(next)) {
                result.add(next == '0' ? matcher.matched() : Values.text(matcher.capture(next - '1'), meter));
            } else {
                result.addByte(next);
            }
            from = Math.min(escape + 2, template.length());
        }
        result.add(template, from, template.length());
    }

    private static String replace(Call call, Object replacement, PatternMatcher matcher) {
        Object value = replacement instanceof Table
                ? call.machine.operators.get(replacement, matcher.capture(0), Frame.NO_REGISTER)
                : call.machine.evaluate(replacement, matcher.captures(true));
        if (!Values.isTrue(value)) {
            return matcher.matched();
        }
        if (!Values.isText(value)) {
            throw call.error("invalid replacement value (a " + Values.type(value) + ")");
        }
        return Values.text(value, call.meter);
    }
}
