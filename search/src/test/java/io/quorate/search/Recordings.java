package io.quorate.search;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Reply;
import io.quorate.redis.json.JsonPath;
import io.quorate.redis.json.Meter;
import io.quorate.redis.json.Node;
import io.quorate.redis.json.Parser;
import io.quorate.redis.search.OptionReader;
import io.quorate.search.index.Corpus;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Assumptions;

/** Replays replies that were recorded from Redis Stack. They are kept outside the repository. */
public final class Recordings {

    /** @param expected in the form of {@link #plain}; empty if Redis returned an error */
    public record Case(String topic, Arguments command, Optional<Object> expected) {}

    public interface Command {
        Reply run(Arguments command, Corpus corpus) throws CommandException;
    }

    public interface Comparison {
        /** Both replies are in the form of {@link #plain}. */
        boolean agree(Arguments command, Object expected, Object actual);
    }

    /** @param differences one line for each case that does not agree */
    public record Result(int cases, List<String> differences) {}

    private static final Path FILE =
            Path.of(System.getProperty("quorate.search.recordings", "../../shared/search"), "answers.jsonl.gz");
    private static final double TOLERANCE = 1e-5;

    private Recordings() {}

    /** Runs the cases of one command. The test is skipped if the recordings are missing. */
    public static Result replay(String name, Command command, Comparison comparison)
            throws IOException, CommandException {
        Assumptions.assumeTrue(Files.exists(FILE), "The recorded replies are not in " + FILE);
        Map<Bytes, MemoryCorpus> indexes = new HashMap<>();
        List<String> differences = new ArrayList<>();
        int cases = 0;
        try (var lines = new BufferedReader(
                new InputStreamReader(new GZIPInputStream(Files.newInputStream(FILE)), StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                Bytes json = Parser.canonical(Bytes.utf8(line), new Meter());
                for (Node setup : JsonPath.parse(Bytes.utf8("$.setup")).select(json)) {
                    setUp(setup, indexes);
                }
                Optional<Case> recorded =
                        parse(json).filter(each -> each.command.keyword(0).equals(name));
                if (recorded.isPresent()) {
                    cases++;
                    check(
                                    recorded.get(),
                                    Objects.requireNonNull(
                                            indexes.get(recorded.get().command.at(1))),
                                    command,
                                    comparison)
                            .ifPresent(differences::add);
                }
            }
        }
        return new Result(cases, differences);
    }

    private static Optional<String> check(Case recorded, Corpus corpus, Command command, Comparison comparison) {
        Object actual;
        boolean agrees;
        try {
            actual = plain(command.run(recorded.command, corpus));
            agrees = recorded.expected.isPresent()
                    && comparison.agree(recorded.command, recorded.expected.get(), actual);
        } catch (CommandException error) {
            actual = error.reply();
            agrees = recorded.expected.isEmpty();
        }
        return agrees
                ? Optional.empty()
                : Optional.of(recorded.topic + " " + recorded.command + " expected "
                        + recorded.expected.orElse("an error") + " but was " + actual);
    }

    private static void setUp(Node commands, Map<Bytes, MemoryCorpus> indexes) throws CommandException {
        indexes.clear();
        for (Node each : commands.children()) {
            Arguments command = arguments(each);
            if (command.keyword(0).equals("FT.CREATE")) {
                indexes.put(command.at(1), new MemoryCorpus(command));
                continue;
            }
            for (MemoryCorpus index : indexes.values()) {
                switch (command.keyword(0)) {
                    case "HSET" -> index.hash(command.at(1), command.from(2).toArray());
                    case "JSON.SET" -> index.json(command.at(1), command.at(3));
                    default -> throw new IllegalArgumentException("Cannot set up with " + command);
                }
            }
        }
    }

    private static Optional<Case> parse(Bytes json) throws CommandException {
        List<Node> parts =
                JsonPath.parse(Bytes.utf8("$['topic','command','reply']")).select(json);
        return parts.isEmpty()
                ? Optional.empty()
                : Optional.of(new Case(
                        parts.get(0).content().toString(),
                        arguments(parts.get(1)),
                        parts.size() > 2 ? Optional.of(plain(parts.get(2))) : Optional.empty()));
    }

    private static Arguments arguments(Node array) throws CommandException {
        List<Bytes> arguments = new ArrayList<>();
        for (Node element : array.children()) {
            arguments.add(bytes(element));
        }
        return new Arguments(arguments);
    }

    private static Bytes bytes(Node value) throws CommandException {
        return value.text().at(0) == '{'
                ? Bytes.wrap(
                        HexFormat.of().parseHex(text(value.children().getFirst().content())))
                : value.content();
    }

    private static Object plain(Node value) throws CommandException {
        if (!value.is(Node.Type.ARRAY)) {
            return value.is(Node.Type.NULL)
                    ? Reply.NULL
                    : value.is(Node.Type.NUMBER) ? Long.valueOf(text(value.content())) : text(bytes(value));
        }
        List<Object> items = new ArrayList<>();
        for (Node item : value.children()) {
            items.add(plain(item));
        }
        return items;
    }

    /** Returns a reply in RESP2 as a list, a {@code Long}, {@link Reply#NULL}, or a string with one character for each byte. */
    public static Object plain(Reply reply) {
        return switch (reply) {
            case Reply.Versioned versioned -> plain(versioned.resp2());
            case Reply.Array(var items) -> items.stream().map(Recordings::plain).toList();
            case Reply.SetReply(var items) -> plain(new Reply.Array(items));
            case Reply.MapReply(var pairs) -> plain(new Reply.Array(Reply.flattened(pairs)));
            case Reply.Bulk(Bytes bytes) -> text(bytes);
            case Reply.Simple(String text) -> text;
            case Reply.DoubleReply(String text) -> text;
            case Reply.Int(long number) -> number;
            default -> reply;
        };
    }

    private static String text(Bytes bytes) {
        return new String(bytes.toArray(), StandardCharsets.ISO_8859_1);
    }

    /** Compares two values in the form of {@link #plain}, and numbers in strings with a tolerance. */
    public static boolean isClose(Object expected, Object actual) {
        if (expected instanceof List<?> left && actual instanceof List<?> right) {
            return left.size() == right.size()
                    && IntStream.range(0, left.size()).allMatch(at -> isClose(left.get(at), right.get(at)));
        }
        if (!expected.equals(actual) && expected instanceof String left && actual instanceof String right) {
            double number = OptionReader.number(Bytes.utf8(left));
            return Math.abs(number - OptionReader.number(Bytes.utf8(right)))
                            <= TOLERANCE * Math.max(1, Math.abs(number))
                    && Double.isFinite(number);
        }
        return expected.equals(actual);
    }

    /** Whether each element of one list is {@linkplain #isClose close} to its own element of the other. */
    public static boolean isCloseInAnyOrder(List<?> expected, List<?> actual) {
        List<Object> left = new ArrayList<>(actual);
        for (Object wanted : expected) {
            Optional<Object> found =
                    left.stream().filter(each -> isClose(wanted, each)).findFirst();
            if (found.isEmpty()) {
                return false;
            }
            left.remove(found.get());
        }
        return left.isEmpty();
    }

    /** Turns a list of names and values into pairs, ordered by name. */
    public static List<List<?>> sortedPairs(List<?> flat) {
        return IntStream.range(0, flat.size() / 2)
                .<List<?>>mapToObj(pair -> flat.subList(2 * pair, 2 * pair + 2))
                .sorted(Comparator.comparing(pair -> pair.getFirst().toString()))
                .toList();
    }
}
