package io.quorate.acceptance.integration;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Removes from the replies of commands on collections what Redis leaves unspecified, and what changed after Redis 7.0. */
final class CanonicalReplies {

    /** Redis 7.0 prints 17 digits. It keeps the sign of a zero only in a large set. */
    private static final Pattern INEXACT_SCORE = Pattern.compile("-0|-?\\d{17,}|-?\\d+(\\.\\d+(e[+-]\\d+)?|e[+-]\\d+)");

    /** The fields of XINFO that describe Redis's memory or depend on the clock. */
    private static final Set<String> IGNORED_FIELDS =
            Set.of("radix-tree-keys", "radix-tree-nodes", "idle", "inactive", "seen-time", "active-time");

    /** The fields of XINFO that only Redis 8 has. */
    private static final Pattern MISSING_FIELD = Pattern.compile("(idmp|pids|iids|nacked)-.*");

    /** Generated idle times are multiples of this. */
    private static final long IDLE_UNIT_MILLIS = 100_000_000;

    private static final Pattern READS_TIME = Pattern.compile("(?i)\\bH?P?(TTL|EXPIRETIME)\\b");
    private static final Pattern READS_MILLIS = Pattern.compile("(?i)\\bH?P(TTL|EXPIRETIME)\\b");

    /** A time, with its unit if that is known to be seconds. */
    private static final Pattern TIME = Pattern.compile(":(\\d{6,18})( s)?");

    /** How much later a command may reach one server than the other. Generated times are further apart than this. */
    private static final Duration TIME_TOLERANCE = Duration.ofSeconds(30);

    /** @param text the content of a scalar, or -1 for a null */
    private record Node(char type, String text, List<Node> items) {

        Node with(List<Node> others) {
            return new Node(type, text, others);
        }

        Node withItem(int index, UnaryOperator<Node> change) {
            return with(IntStream.range(0, items.size())
                    .mapToObj(at -> at == index ? change.apply(items.get(at)) : items.get(at))
                    .toList());
        }

        /** Changes this node and all below it. */
        Node deeply(UnaryOperator<Node> change) {
            return change.apply(
                    with(items.stream().map(item -> item.deeply(change)).toList()));
        }

        Node withText(String other) {
            return new Node(type, other, items);
        }

        @Override
        public String toString() {
            return type + text + (items.isEmpty() ? "" : items.size()) + "\r\n"
                    + items.stream().map(Node::toString).collect(Collectors.joining());
        }
    }

    private final String encoded;
    private int position;

    private CanonicalReplies(String encoded) {
        this.encoded = encoded;
    }

    /** Returns the replies to a pipeline, in a form that can be compared. */
    static List<String> of(List<List<String>> commands, List<String> replies) {
        List<String> results = new ArrayList<>();
        List<List<String>> queued = new ArrayList<>();
        for (int index = 0; index < commands.size(); index++) {
            List<String> command = commands.get(index);
            Node reply = new CanonicalReplies(replies.get(index)).parse();
            if (replies.get(index).equals("+QUEUED\r\n")) {
                queued.add(command);
            } else if (command.getFirst().equals("EXEC")) {
                Deque<List<String>> calls = new ArrayDeque<>(queued);
                reply = reply.with(reply.items().stream()
                        .map(item -> canonical(calls.pop(), item))
                        .toList());
                queued.clear();
            } else {
                reply = canonical(command, reply);
            }
            results.add(reply.toString());
        }
        return results;
    }

    /**
     * Replaces the times in a reply with the expected ones, where they are within the tolerance.
     *
     * @param commands the text of those that have produced the reply, which tells the unit of a script's results
     */
    static String withTimesOf(String commands, String expectedReply, String actualReply) {
        if (!READS_TIME.matcher(commands).find()) {
            return actualReply;
        }
        boolean readsMillis = READS_MILLIS.matcher(commands).find();
        String[] expected = expectedReply.split("\r\n", -1);
        String[] actual = actualReply.split("\r\n", -1);
        return IntStream.range(0, actual.length)
                .mapToObj(line -> line < expected.length && isClose(expected[line], actual[line], readsMillis)
                        ? expected[line]
                        : actual[line])
                .collect(Collectors.joining("\r\n"));
    }

    private static boolean isClose(String expected, String actual, boolean readsMillis) {
        Matcher one = TIME.matcher(expected);
        Matcher other = TIME.matcher(actual);
        return one.matches()
                && other.matches()
                && Math.abs(Long.parseLong(one.group(1)) - Long.parseLong(other.group(1)))
                        <= (readsMillis && one.group(2) == null
                                ? TIME_TOLERANCE.toMillis()
                                : TIME_TOLERANCE.toSeconds());
    }

    private Node parse() {
        char type = encoded.charAt(position);
        int end = encoded.indexOf("\r\n", position);
        String line = encoded.substring(position + 1, end);
        position = end + 2;
        if ("$=*~>%".indexOf(type) < 0 || line.equals("-1")) {
            return new Node(line.equals("-1") && type == '$' ? 'n' : type, line, List.of());
        }
        int count = Integer.parseInt(line);
        if (type == '$' || type == '=') {
            position += count + 2;
            return new Node(type, encoded.substring(end + 2, position - 2), List.of());
        }
        return new Node(
                type,
                "",
                IntStream.range(0, type == '%' ? 2 * count : count)
                        .mapToObj(_ -> parse())
                        .toList());
    }

    private static Node canonical(List<String> command, Node given) {
        String name = command.getFirst().toUpperCase(Locale.ROOT);
        Node reply = (name.matches("B?Z.*|GEO.*") ? given.deeply(CanonicalReplies::score) : given)
                .deeply(CanonicalReplies::wording);
        return switch (name) {
            case "EVAL" -> command.contains(RandomCollectionSteps.SCRIPT) ? ofScript(command, reply) : reply;
            case "KEYS", "HKEYS", "HVALS", "SMEMBERS", "SUNION", "SINTER", "SDIFF" -> sorted(reply, 1);
            // Redis compares strings only up to a zero byte.
            case "SORT", "SORT_RO" ->
                reply.deeply(node -> node.withText(node.text().replace("\0", "")));
            case "TTL", "HTTL", "EXPIRETIME", "HEXPIRETIME" ->
                reply.deeply(node -> node.type() == ':' ? node.withText(node.text() + " s") : node);
            case "HGETALL" -> sorted(reply, 2);
            case "SCAN", "SSCAN" -> reply.withItem(1, items -> sorted(items, 1));
            case "HSCAN", "ZSCAN" ->
                reply.withItem(
                        1,
                        items -> sorted(items, command.contains("NOVALUES") || command.contains("NOSCORES") ? 1 : 2));
            case "HRANDFIELD", "SRANDMEMBER", "ZRANDMEMBER", "SPOP" ->
                reply.deeply(node -> node.type() == '$' || node.type() == ',' ? node.withText("random") : node);
            case "XPENDING" ->
                command.size() > 3
                        ? reply.with(reply.items().stream()
                                .map(CanonicalReplies::pending)
                                .toList())
                        : reply;
            case "XREAD", "XREADGROUP" ->
                reply.text().startsWith("ERR Unbalanced")
                        ? reply.withText("ERR Unbalanced")
                        : reply.deeply(CanonicalReplies::claimed);
            case "XINFO" -> reply.deeply(CanonicalReplies::information);
            default -> reply;
        };
    }

    private static Node ofScript(List<String> command, Node reply) {
        List<Node> replies = new ArrayList<>();
        List<String> rest = command.subList(5, command.size());
        for (Node item : reply.items()) {
            List<String> call = rest.subList(0, rest.indexOf(";"));
            replies.add(item.withItem(0, only -> canonical(call, only)));
            rest = rest.subList(call.size() + 1, rest.size());
        }
        return reply.with(replies);
    }

    /** Quorate words errors as Redis 7 does, and calls a library a script. */
    private static Node wording(Node node) {
        if (node.items().size() == 4 && node.items().getFirst().text().equals("matches")) {
            // A map from LCS has no order once it has been a Lua table.
            return sorted(node, 2);
        }
        return node.withText(node.text()
                .replaceFirst(" script: (\\w+, )?on ", " script: on ")
                .replaceFirst("(?s)^ERR member .* does not exist", "ERR member does not exist")
                // An error quotes only the start of a long argument.
                .replaceFirst("^(ERR .*?n{100})n+\\w?", "$1")
                .replace("user_function", "user_script")
                .replace(" Please use EVAL.", "")
                .replace(" Redis command", " command")
                .replace(" Valkey command", " command")
                .replace("Lua redis lib command arg", "Command arg"));
    }

    private static Node score(Node node) {
        return INEXACT_SCORE.matcher(node.text()).matches()
                ? node.withText(
                        Double.toString(Double.parseDouble(node.text()) + 0.0).replaceFirst("^0.0$", "0"))
                : node;
    }

    /** Sorts the items in groups of a size. */
    private static Node sorted(Node reply, int size) {
        return reply.with(IntStream.range(0, reply.items().size() / size)
                .mapToObj(group -> reply.items().subList(group * size, (group + 1) * size))
                .sorted(Comparator.comparing(group -> group.getFirst().text()))
                .flatMap(List::stream)
                .toList());
    }

    private static Node pending(Node entry) {
        return entry.withItem(2, idle -> idle.withText(Long.toString(Long.parseLong(idle.text()) / IDLE_UNIT_MILLIS)));
    }

    /** The order of the entries that XREADGROUP has claimed depends on the milliseconds of their deliveries. */
    private static Node claimed(Node entries) {
        if (!entries.items().stream()
                .allMatch(entry ->
                        entry.items().size() == 4 && entry.items().getLast().type() == ':')) {
            return entries;
        }
        return entries.with(entries.items().stream()
                .map(CanonicalReplies::pending)
                .sorted(Comparator.comparing(Node::toString))
                .toList());
    }

    private static Node information(Node node) {
        if (node.type() == ':' && node.text().matches("\\d{13}")) {
            return node.withText("time");
        }
        List<Node> items = node.items();
        return node.with(IntStream.range(0, items.size())
                .filter(index ->
                        !IGNORED_FIELDS.contains(items.get(index - index % 2).text()))
                .filter(index -> !MISSING_FIELD
                        .matcher(items.get(index - index % 2).text())
                        .matches())
                .mapToObj(items::get)
                .toList());
    }
}
