package io.quorate.server.config;

import io.quorate.core.access.AccessRules;
import io.quorate.core.redis.Databases;
import io.quorate.server.text.Urls;
import java.math.BigDecimal;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The syntax and range of a setting's value. */
public sealed interface SettingType {
    /** Describes the valid values; completes the sentence "It must be …". */
    String expected();

    boolean accepts(String text);

    /** Any text without control characters or U+FFFD, which the JVM substitutes for undecodable bytes. */
    record Text() implements SettingType {
        @Override
        public String expected() {
            return "UTF-8 text without control characters";
        }

        @Override
        public boolean accepts(String text) {
            return text.chars().noneMatch(character -> Character.isISOControl(character) || character == '\uFFFD');
        }
    }

    /** A node ID. */
    record Id() implements SettingType {
        private static final Pattern ID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

        @Override
        public String expected() {
            return "1 to 64 letters, digits, '.', '_' or '-', starting with a letter or digit";
        }

        @Override
        public boolean accepts(String text) {
            return ID.matcher(text).matches();
        }
    }

    /** One of a fixed set of values, in any letter case. */
    record Choice(List<String> choices) implements SettingType {
        public Choice {
            choices = List.copyOf(choices);
        }

        @Override
        public String expected() {
            return "one of " + String.join(", ", choices);
        }

        @Override
        public boolean accepts(String text) {
            return choices.contains(text.toLowerCase(Locale.ROOT));
        }
    }

    /** A boolean, in any of the common spellings. */
    record Bool() implements SettingType {
        private static final Set<String> YES = Set.of("yes", "true", "on", "1");
        private static final Set<String> NO = Set.of("no", "false", "off", "0");

        @Override
        public String expected() {
            return "yes or no (also true, on, 1 or false, off, 0)";
        }

        @Override
        public boolean accepts(String text) {
            return isTrue(text) || NO.contains(text.toLowerCase(Locale.ROOT));
        }

        public static boolean isTrue(String text) {
            return YES.contains(text.toLowerCase(Locale.ROOT));
        }
    }

    /** An integer in an inclusive range. */
    record IntRange(int min, int max) implements SettingType {
        @Override
        public String expected() {
            return "an integer from " + min + " to " + max;
        }

        @Override
        public boolean accepts(String text) {
            return text.matches("\\d{1,9}") && Integer.parseInt(text) >= min && Integer.parseInt(text) <= max;
        }
    }

    record PowerOfTwo(int max) implements SettingType {
        @Override
        public String expected() {
            return "a power of two from 1 to " + max;
        }

        @Override
        public boolean accepts(String text) {
            return new IntRange(1, max).accepts(text) && Integer.bitCount(Integer.parseInt(text)) == 1;
        }
    }

    /** A duration in seconds or with a unit. Fractions are allowed. */
    record Time(long minMillis, long maxMillis) implements SettingType {
        private static final Pattern TIME = Pattern.compile("(\\d{1,9}(?:\\.\\d{1,9})?)\\s*(|ms|s|m|h|d)");

        @Override
        public String expected() {
            return "seconds from " + format(minMillis) + " to " + format(maxMillis)
                    + ", such as 2 or 0.5, or a time with a unit, such as 500ms, 6s or 2m";
        }

        @Override
        public boolean accepts(String text) {
            return TIME.matcher(text).matches() && millis(text) >= minMillis && millis(text) <= maxMillis;
        }

        public static long millis(String text) {
            Matcher matcher = TIME.matcher(text);
            if (!matcher.matches()) {
                throw new IllegalArgumentException("invalid duration: " + text);
            }
            long unitMillis = switch (matcher.group(2)) {
                case "ms" -> 1;
                case "m" -> 60_000;
                case "h" -> 3_600_000;
                case "d" -> 86_400_000;
                default -> 1_000;
            };
            return new BigDecimal(matcher.group(1))
                    .multiply(BigDecimal.valueOf(unitMillis))
                    .longValue();
        }

        private static String format(long millis) {
            return millis % 1_000 == 0 ? Long.toString(millis / 1_000) : Double.toString(millis / 1_000.0);
        }
    }

    /** A number of bytes with an optional unit. All units are powers of 1024. */
    record Size(long minBytes, long maxBytes) implements SettingType {
        private static final Pattern SIZE = Pattern.compile("(\\d{1,30}(?:\\.\\d{1,9})?)\\s*(|b|[kmgt]i?b?)");

        @Override
        public String expected() {
            return "a size from " + format(minBytes) + " to " + format(maxBytes) + ", such as 64MiB, 1GiB or 1048576";
        }

        @Override
        public boolean accepts(String text) {
            return SIZE.matcher(text.toLowerCase(Locale.ROOT)).matches()
                    && bytes(text) >= minBytes
                    && bytes(text) <= maxBytes;
        }

        public static long bytes(String text) {
            Matcher matcher = SIZE.matcher(text.toLowerCase(Locale.ROOT));
            if (!matcher.matches()) {
                throw new IllegalArgumentException("invalid size: " + text);
            }
            int shift = matcher.group(2).isEmpty()
                    ? 0
                    : 10 * "bkmgt".indexOf(matcher.group(2).charAt(0));
            return new BigDecimal(matcher.group(1))
                    .multiply(BigDecimal.valueOf(1L << shift))
                    .min(BigDecimal.valueOf(Long.MAX_VALUE))
                    .longValue();
        }

        private static String format(long bytes) {
            if (bytes > 0 && bytes % (1L << 30) == 0) {
                return (bytes >> 30) + "GiB";
            }
            return bytes > 0 && bytes % (1L << 20) == 0 ? (bytes >> 20) + "MiB" : Long.toString(bytes);
        }
    }

    /**
     * The HTTP URL of a node.
     *
     * @param tls whether https is allowed
     */
    record HttpAddress(boolean tls) implements SettingType {
        @Override
        public String expected() {
            return "a URL such as http://localhost:8001" + (tls ? " or https://localhost:8001" : "");
        }

        @Override
        public boolean accepts(String text) {
            try {
                URI address = Urls.components(text);
                return ("http".equals(address.getScheme()) || (tls && "https".equals(address.getScheme())))
                        && address.getHost() != null
                        && address.getRawUserInfo() == null
                        && address.getPort() != 0
                        && address.getPort() <= 65_535
                        && (address.getRawPath().isEmpty()
                                || address.getRawPath().equals("/"))
                        && address.getRawQuery() == null
                        && address.getRawFragment() == null;
            } catch (IllegalArgumentException malformed) {
                return false;
            }
        }
    }

    record HostAndPort() implements SettingType {
        private static final Pattern FORM = Pattern.compile("(\\[[0-9a-fA-F:.]+]|[^\\[\\]:/@,\\s]+):(\\d{1,5})");

        @Override
        public String expected() {
            return "a host and port such as worker1:9001";
        }

        @Override
        public boolean accepts(String text) {
            Matcher matcher = FORM.matcher(text);
            return matcher.matches()
                    && Integer.parseInt(matcher.group(2)) >= 1
                    && Integer.parseInt(matcher.group(2)) <= 65_535;
        }
    }

    /** A host that clients can connect to, with an optional port. */
    record Endpoint() implements SettingType {
        private static final Pattern FORM =
                Pattern.compile("(\\[[0-9a-fA-F:.]{2,45}]|(?!\\d+(?::|$))[\\w.-]{1,253})(?::(\\d+))?");
        private static final Set<String> WILDCARDS = Set.of("0.0.0.0", "[::]");

        @Override
        public String expected() {
            return "a host that clients can connect to, with an optional port, such as worker1 or 203.0.113.7:6379";
        }

        @Override
        public boolean accepts(String text) {
            Matcher matcher = FORM.matcher(text);
            return matcher.matches()
                    && !WILDCARDS.contains(matcher.group(1))
                    && (matcher.group(2) == null || new IntRange(1, 65_535).accepts(matcher.group(2)));
        }

        /** Returns the host of a valid value. An IPv6 address keeps its brackets. */
        public static String host(String text) {
            return text.replaceFirst(":\\d+$", "");
        }

        public static boolean hasPort(String text) {
            return !host(text).equals(text);
        }
    }

    /** A Sentinel master name, optionally with a database: {@code jobs=2}. */
    record MasterName() implements SettingType {
        private static final Pattern FORM = Pattern.compile("[\\p{Graph}&&[^=,]]{1,128}(=\\d{1,3})?");

        @Override
        public String expected() {
            return "a name without spaces, optionally with a database from 0 to 255, such as mymaster or jobs=2";
        }

        @Override
        public boolean accepts(String text) {
            return FORM.matcher(text).matches() && database(text) < Databases.COUNT;
        }

        public static String name(String text) {
            return text.split("=", -1)[0];
        }

        public static int database(String text) {
            return text.contains("=") ? Integer.parseInt(text.split("=", -1)[1]) : 0;
        }
    }

    record UserName() implements SettingType {
        @Override
        public String expected() {
            return "1 to 64 letters, digits, '.', '_', '@' or '-', starting with a letter or digit";
        }

        @Override
        public boolean accepts(String text) {
            return AccessRules.isName(text);
        }
    }

    /** A member of the controller group: {@code id@host:http-port:peer-port}. */
    record Controller() implements SettingType {
        static final Pattern FORM = Pattern.compile(
                "([A-Za-z0-9][A-Za-z0-9._-]{0,63})@(\\[[0-9a-fA-F:.]+]|[^\\[\\]:/@,\\s]+):(\\d+):(\\d+)");

        @Override
        public String expected() {
            return "id@host:http-port:peer-port, such as c1@10.0.0.1:8000:9000";
        }

        @Override
        public boolean accepts(String text) {
            Matcher matcher = FORM.matcher(text);
            SettingType port = new IntRange(1, 65_535);
            return matcher.matches() && port.accepts(matcher.group(3)) && port.accepts(matcher.group(4));
        }
    }

    /** A comma-separated list. */
    record ListOf(SettingType each, int max) implements SettingType {
        @Override
        public String expected() {
            return "a comma-separated list of up to " + max + " entries, each " + each.expected();
        }

        @Override
        public boolean accepts(String text) {
            List<String> values = split(text);
            return !values.isEmpty() && values.size() <= max && values.stream().allMatch(each::accepts);
        }

        static List<String> split(String text) {
            return Arrays.stream(text.split(",", -1))
                    .map(String::strip)
                    .filter(value -> !value.isEmpty())
                    .toList();
        }
    }

    /** A value of either type. */
    record Either(SettingType first, SettingType second) implements SettingType {
        @Override
        public String expected() {
            return first.expected() + ", or " + second.expected();
        }

        @Override
        public boolean accepts(String text) {
            return first.accepts(text) || second.accepts(text);
        }
    }
}
