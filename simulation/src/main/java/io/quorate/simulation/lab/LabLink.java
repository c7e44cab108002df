package io.quorate.simulation.lab;

import io.quorate.simulation.SeedRun;
import io.quorate.simulation.cluster.InjectedBug;
import io.quorate.simulation.recording.RecordingBuilder;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The fragment of a lab URL, such as {@code seed=7&beside=prototype&clicks=0.write.w1,900.kill.w1}. It contains only
 * numbers, names from fixed lists and the texts of stops, all limited in size. See docs/lab.md for the syntax.
 */
public final class LabLink {
    static final int MAX_CHARS = 16_000;
    static final int MAX_CLICKS = 500;
    private static final int MAX_STOP_CHARS = 300;
    private static final long MAX_FAULTY_MILLIS = 24 * 3_600_000;
    private static final int DEFAULT_SEED = 7;

    /** Only the page reads {@code step} and {@code at}, which say where it opens the run. */
    private static final Set<String> NAMES = Set.of(
            "build",
            "seed",
            "beside",
            "clicks",
            "stop",
            "until",
            "lesson",
            "simulate",
            "faults",
            "partition",
            "step",
            "at");

    private final Map<String, List<String>> parameters = new HashMap<>();

    /** Splits the link into parameters. Each is validated when it is read. */
    public LabLink(String text) throws BadLinkException {
        if (text.length() > MAX_CHARS) {
            throw new BadLinkException("A link can have at most " + MAX_CHARS + " characters.");
        }
        for (String parameter : split(text, "&")) {
            String[] pair = parameter.split("=", 2);
            if (pair.length < 2 || !NAMES.contains(pair[0])) {
                throw new BadLinkException("'" + parameter + "' is not a valid parameter of a lab link.");
            }
            try {
                parameters
                        .computeIfAbsent(pair[0], _ -> new ArrayList<>())
                        .add(URLDecoder.decode(pair[1], StandardCharsets.UTF_8));
            } catch (IllegalArgumentException _) {
                throw new BadLinkException("'" + parameter + "' is truncated or incorrectly encoded.");
            }
        }
    }

    /** Returns a link to the violation in a simulation run, or empty if it exceeds the lab's limits. */
    public static Optional<String> toFailure(String build, SeedRun run, SeedRun.Report report) {
        return report.failure()
                .filter(_ -> report.simulatedMillis() < RecordingBuilder.MAX_MILLIS)
                .map(failure -> "build=%s&seed=%s&simulate=%s%s%s&partition=%s&until=%s"
                        .formatted(
                                build,
                                run.seed(),
                                run.faultyMillis(),
                                run.bug().map(bug -> "&beside=" + bug.cliName()).orElse(""),
                                run.only()
                                        .map(numbers -> numbers.stream()
                                                .sorted()
                                                .map(String::valueOf)
                                                .collect(Collectors.joining(",", "&faults=", "")))
                                        .orElse(""),
                                failure.partition(),
                                report.simulatedMillis() + 1))
                .filter(link -> link.length() <= MAX_CHARS);
    }

    Optional<String> text(String name) {
        return Optional.ofNullable(parameters.get(name)).map(List::getLast);
    }

    long seed() throws BadLinkException {
        return number("seed", text("seed").orElse("" + DEFAULT_SEED), Long.MIN_VALUE, Long.MAX_VALUE);
    }

    /** Returns a parameter that must be from 0 to {@code max}. */
    int bounded(String name, int max, int otherwise) throws BadLinkException {
        return (int) number(name, text(name).orElse("" + otherwise), 0, max);
    }

    String beside() throws BadLinkException {
        String name = text("beside").orElse(Experiment.PROTOTYPE);
        if (!Set.of(Experiment.PROTOTYPE, Experiment.SECOND_PARTITION).contains(name)
                && InjectedBug.named(name).isEmpty()) {
            throw new BadLinkException("'" + name
                    + "' is neither 'prototype', 'second-partition' nor a bug listed by 'quorate simulate --plants'.");
        }
        return name;
    }

    public List<Click> clicks() throws BadLinkException {
        List<Click> clicks = new ArrayList<>();
        for (String item : split(text("clicks").orElse(""), ",")) {
            List<String> tokens = split(item, "\\.");
            Optional<Click> click = tokens.size() < 2
                    ? Optional.empty()
                    : Click.of(parseTime(tokens.getFirst()), tokens.get(1), tokens.subList(2, tokens.size()));
            clicks.add(click.orElseThrow(
                    () -> new BadLinkException("'" + item + "' is not a click such as 900.kill.w1.")));
        }
        if (clicks.size() > MAX_CLICKS) {
            throw new BadLinkException("A run can have at most " + MAX_CLICKS + " clicks.");
        }
        clicks.sort(Comparator.comparingInt(Click::at));
        return clicks;
    }

    List<Stop> stops() throws BadLinkException {
        SortedMap<Integer, Stop> stops = new TreeMap<>();
        for (String item : parameters.getOrDefault("stop", List.of())) {
            String[] pair = item.split("\\.", 2);
            if (pair.length < 2 || pair[1].length() > MAX_STOP_CHARS) {
                throw new BadLinkException(
                        "A stop must be a time, a dot and at most " + MAX_STOP_CHARS + " characters.");
            }
            stops.put(parseTime(pair[0]), new Stop(parseTime(pair[0]), pair[1], List.of("Continue"), -1));
        }
        return List.copyOf(stops.values());
    }

    /** Returns the simulation run that the link describes, with the given bug. */
    SeedRun seedRun(Optional<InjectedBug> bug) throws BadLinkException {
        Set<Integer> faults = new HashSet<>();
        for (String each : split(text("faults").orElse(""), ",")) {
            faults.add((int) number("faults", each, 0, Integer.MAX_VALUE));
        }
        return new SeedRun(
                seed(),
                number("simulate", text("simulate").orElse(""), 1, MAX_FAULTY_MILLIS),
                bug,
                text("faults").map(_ -> faults));
    }

    private static int parseTime(String text) throws BadLinkException {
        return (int) number("time in milliseconds", text, 0, RecordingBuilder.MAX_MILLIS);
    }

    private static long number(String name, String text, long min, long max) throws BadLinkException {
        try {
            long number = Long.parseLong(text);
            if (number < min || number > max) {
                throw new BadLinkException("Invalid %s: %s is not from %s to %s.".formatted(name, text, min, max));
            }
            return number;
        } catch (NumberFormatException _) {
            throw new BadLinkException("Invalid " + name + ": '" + text + "' is not an integer.");
        }
    }

    private static List<String> split(String text, String separator) {
        return text.isEmpty() ? List.of() : List.of(text.split(separator, -1));
    }
}
