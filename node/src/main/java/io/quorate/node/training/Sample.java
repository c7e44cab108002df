package io.quorate.node.training;

import io.quorate.platform.files.Resources;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A line of {@code samples.txt}, which explains its syntax.
 *
 * @param isWalk whether it reads or writes a whole collection or string
 * @param isDirect whether it cannot run in a transaction or a script
 * @param needsModule whether Valkey has it only with a module
 */
public record Sample(String call, List<String> preparations, boolean isWalk, boolean isDirect, boolean needsModule) {
    private static final String OMIT = "omit ";
    private static final Pattern SIZED =
            Pattern.compile("\\{[smnxj]}|\\{dump}|\\b(" + String.join("|", Data.KEYS) + ")\\b");

    public static List<Sample> all() {
        return lines().stream()
                .filter(line -> !line.startsWith(OMIT))
                .map(Sample::parse)
                .toList();
    }

    /** The commands that have no sample on purpose. */
    static List<String> omitted() {
        return lines().stream()
                .filter(line -> line.startsWith(OMIT))
                .flatMap(line -> Arrays.stream(line.substring(OMIT.length()).split(" ")))
                .toList();
    }

    private static List<String> lines() {
        return Resources.text(Sample.class, "samples.txt")
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
    }

    static Sample parse(String line) {
        List<String> parts =
                List.of(line.replaceFirst("^(walk|direct|module) ", "").split(" ; "));
        return new Sample(
                parts.getFirst(),
                parts.subList(1, parts.size()),
                line.startsWith("walk "),
                line.startsWith("direct "),
                line.startsWith("module "));
    }

    public String command() {
        return call.split(" ", 2)[0];
    }

    public boolean allows(Shape shape) {
        return !isDirect || shape == Shape.ALONE || shape == Shape.PIPELINE;
    }

    /** Whether its work can depend on the size of the data. */
    public boolean isSized() {
        return SIZED.matcher(call + " " + preparations).find();
    }
}
