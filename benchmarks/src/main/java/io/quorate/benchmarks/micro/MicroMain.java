package io.quorate.benchmarks.micro;

import java.util.ArrayList;
import java.util.List;
import org.openjdk.jmh.Main;

/** The entry point of {@code quorate bench micro}: JMH with this project's default options. */
public final class MicroMain {
    /** Average nanoseconds per operation, in one fork, after three seconds of warm-up. */
    private static final List<List<String>> DEFAULT_OPTIONS = List.of(
            List.of("-bm", "avgt"),
            List.of("-tu", "ns"),
            List.of("-f", "1"),
            List.of("-wi", "3"),
            List.of("-w", "1"),
            List.of("-i", "5"),
            List.of("-r", "1"));

    /** Also measures allocation per operation. */
    private static final List<String> ALLOCATIONS = List.of("-prof", "gc");

    private MicroMain() {}

    /** Runs the benchmarks with JMH's command-line arguments. */
    public static void main(String[] arguments) throws Exception {
        Main.main(withDefaults(List.of(arguments)).toArray(String[]::new));
    }

    /** Adds the default options that the caller did not give. JMH rejects duplicate options. */
    static List<String> withDefaults(List<String> arguments) {
        List<String> options = new ArrayList<>(arguments);
        DEFAULT_OPTIONS.stream()
                .filter(option -> !arguments.contains(option.getFirst()))
                .forEach(options::addAll);
        options.addAll(ALLOCATIONS);
        return options;
    }
}
