package io.quorate.node.config;

import io.quorate.core.access.AccessRules;
import io.quorate.core.key.Numbering;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.platform.net.HttpAddress;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The syntax and range of a setting's value.
 *
 * @param expected describes the valid values; completes the sentence "It must be …"
 */
public record SettingType(String expected, Predicate<String> syntax) {
    private static final Pattern TIME = Pattern.compile("(\\d{1,9}(?:\\.\\d{1,9})?)\\s*(|ms|s|m|h|d)");
    private static final Pattern SIZE = Pattern.compile("(\\d{1,30}(?:\\.\\d{1,9})?)\\s*(|b|[kmgt]i?b?)");
    private static final Pattern ENDPOINT =
            Pattern.compile("(\\[[0-9a-fA-F:.]{2,45}]|(?!\\d+(?::|$))[\\w.-]{1,253})(?::(\\d+))?");

    public boolean accepts(String text) {
        return syntax.test(text);
    }

    /** Any text without control characters or U+FFFD, which the JVM substitutes for undecodable bytes. */
    static SettingType text() {
        return new SettingType(
                "UTF-8 text without control characters",
                text -> text.chars().noneMatch(each -> Character.isISOControl(each) || each == '\uFFFD'));
    }

    static SettingType nodeId() {
        return new SettingType(
                "1 to 64 letters, digits, '.', '_' or '-', starting with a letter or digit",
                text -> text.matches(ControllerConfig.ID));
    }

    static SettingType userName() {
        return new SettingType(
                "1 to 64 letters, digits, '.', '_', '@' or '-', starting with a letter or digit", AccessRules::isName);
    }

    /** One of a fixed set of values, in any letter case. */
    public static SettingType choice(String... words) {
        return new SettingType(
                (words.length > 1 ? "one of " : "") + String.join(", ", words),
                text -> List.of(words).contains(text.toLowerCase(Locale.ROOT)));
    }

    static SettingType bool() {
        return new SettingType(
                "yes or no (also true, on, 1 or false, off, 0)",
                choice("no", "false", "off", "0", "yes", "true", "on", "1")::accepts);
    }

    /** Returns the value of a {@link #bool}. */
    public static boolean isTrue(String text) {
        return Set.of("yes", "true", "on", "1").contains(text.toLowerCase(Locale.ROOT));
    }

    /** An integer in an inclusive range. */
    static SettingType range(int min, int max) {
        return new SettingType(
                "an integer from " + min + " to " + max,
                text -> text.matches("-1|\\d{1,9}") && Integer.parseInt(text) >= min && Integer.parseInt(text) <= max);
    }

    static SettingType port() {
        return range(1, 65_535);
    }

    static SettingType powerOfTwo(int max) {
        return new SettingType(
                "a power of two from 1 to " + max,
                text -> range(1, max).accepts(text) && Integer.bitCount(Integer.parseInt(text)) == 1);
    }

    static SettingType hostAndPort() {
        return new SettingType(
                "a host and port such as worker1:9001",
                text -> text.matches(ControllerConfig.HOST + ":\\d{1,5}")
                        && port().accepts(text.substring(text.lastIndexOf(':') + 1)));
    }

    /** An entry of Redis's {@code bind}. */
    static SettingType bindAddress() {
        return new SettingType(
                "an IP address, a host name, * or ::*, optionally after a '-'",
                text -> text.matches("-?(\\*|::\\*|[\\w:][\\w.:%-]{0,252})"));
    }

    static SettingType fileMode() {
        return new SettingType("permissions in octal, such as 700 or 770", text -> text.matches("0?[0-7]{1,3}"));
    }

    static SettingType keyspaceEvents() {
        return new SettingType(
                "made of the letters Ag$lshzxeKEtmdn",
                text -> KeyspaceEvents.parse(text).isPresent());
    }

    /** A member of the controller group. */
    static SettingType controller() {
        return new SettingType("id@host:http-port:peer-port, such as c1@10.0.0.1:8000:9000", text -> {
            Matcher member = ControllerConfig.MEMBER.matcher(text);
            return member.matches() && port().accepts(member.group(3)) && port().accepts(member.group(4));
        });
    }

    /** The URL of a node, with https only if {@code tls} is set. */
    static SettingType url(boolean tls) {
        return new SettingType(
                "a URL such as http://localhost:8001" + (tls ? " or https://localhost:8001" : ""),
                text -> (text.startsWith("http:") || (tls && text.startsWith("https:")))
                        && HttpAddress.parse(text).isPresent());
    }

    /** A comma-separated list. */
    static SettingType listOf(SettingType each, int max) {
        return new SettingType("a comma-separated list of up to " + max + " entries, each " + each.expected(), text -> {
            List<String> values = split(text);
            return !values.isEmpty() && values.size() <= max && values.stream().allMatch(each::accepts);
        });
    }

    /** Returns the entries of a {@link #listOf}. */
    static List<String> split(String text) {
        return Arrays.stream(text.split(",", -1))
                .map(String::strip)
                .filter(value -> !value.isEmpty())
                .toList();
    }

    static SettingType either(SettingType first, SettingType second) {
        return new SettingType(
                first.expected() + ", or " + second.expected(), text -> first.accepts(text) || second.accepts(text));
    }

    /** A duration in seconds or with a unit. Fractions are allowed. */
    public static SettingType time(long minMillis, long maxMillis) {
        return new SettingType(
                "seconds from " + formatSeconds(minMillis) + " to " + formatSeconds(maxMillis)
                        + ", such as 2 or 0.5, or a time with a unit, such as 500ms, 6s or 2m",
                text -> TIME.matcher(text).matches() && millis(text) >= minMillis && millis(text) <= maxMillis);
    }

    /** Returns the value of a {@link #time}. */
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

    private static String formatSeconds(long millis) {
        return millis % 1_000 == 0 ? Long.toString(millis / 1_000) : Double.toString(millis / 1_000.0);
    }

    /** A number of bytes with an optional unit. All units are powers of 1024. */
    public static SettingType size(long minBytes, long maxBytes) {
        return new SettingType(
                "a size from " + formatSize(minBytes) + " to " + formatSize(maxBytes)
                        + ", such as 64MiB, 1GiB or 1048576",
                text -> SIZE.matcher(text.toLowerCase(Locale.ROOT)).matches()
                        && bytes(text) >= minBytes
                        && bytes(text) <= maxBytes);
    }

    /** Returns the value of a {@link #size}. */
    public static long bytes(String text) {
        Matcher matcher = SIZE.matcher(text.toLowerCase(Locale.ROOT));
        if (!matcher.matches()) {
            throw new IllegalArgumentException("invalid size: " + text);
        }
        String unit = matcher.group(2);
        int shift = unit.isEmpty() ? 0 : 10 * "bkmgt".indexOf(unit.charAt(0));
        return new BigDecimal(matcher.group(1))
                .multiply(BigDecimal.valueOf(1L << shift))
                .min(BigDecimal.valueOf(Long.MAX_VALUE))
                .longValue();
    }

    private static String formatSize(long bytes) {
        if (bytes > 0 && bytes % (1L << 30) == 0) {
            return (bytes >> 30) + "GiB";
        }
        return bytes > 0 && bytes % (1L << 20) == 0 ? (bytes >> 20) + "MiB" : Long.toString(bytes);
    }

    /** A host that clients can connect to, with an optional port. */
    static SettingType endpoint() {
        return new SettingType(
                "a host that clients can connect to, with an optional port, such as worker1 or 203.0.113.7:6379",
                text -> {
                    Matcher matcher = ENDPOINT.matcher(text);
                    return matcher.matches()
                            && !Network.isWildcard(matcher.group(1))
                            && (matcher.group(2) == null || port().accepts(matcher.group(2)));
                });
    }

    /** Returns the host of an {@link #endpoint}. An IPv6 address keeps its brackets. */
    public static String hostOf(String endpoint) {
        return endpoint.replaceFirst(":\\d+$", "");
    }

    static boolean hasPort(String endpoint) {
        return !hostOf(endpoint).equals(endpoint);
    }

    /** A Sentinel master name, optionally with a database: {@code jobs=2}. */
    static SettingType master() {
        return new SettingType(
                "a name without spaces, optionally with a database from 0 to 255, such as mymaster or jobs=2",
                text -> text.matches("[\\p{Graph}&&[^=,]]{1,128}(=\\d{1,3})?")
                        && Numbering.isValid(masterDatabase(text)));
    }

    static String masterName(String master) {
        return master.split("=", -1)[0];
    }

    static int masterDatabase(String master) {
        return master.contains("=") ? Integer.parseInt(master.split("=", -1)[1]) : 0;
    }
}
