package io.quorate.cli.cluster;

import io.quorate.server.config.MemoryBudget;
import io.quorate.server.config.Role;
import io.quorate.server.config.Setting;
import io.quorate.server.config.Settings;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The command that starts a part as a process of its own, from the same jars as this one. */
public final class ChildCommand {
    /** The terminal's Ctrl-C reaches every process at once; parts are stopped in order by whoever started them. */
    private static final List<String> IGNORE_TERMINAL_SIGNALS =
            List.of("/bin/sh", "-c", "trap '' INT HUP; exec \"$@\"", "sh");

    /** Little memory and little work while idle; a later option of the same name wins. */
    private static final List<String> JVM_FLAGS = List.of(
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "-XX:+UseSerialGC",
            "-XX:+UseCompactObjectHeaders",
            "-XX:-UsePerfData",
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:AsyncDeflationInterval=5000",
            "-XX:ArchiveRelocationMode=0",
            "-Xlog:aot*=off",
            "-Xlog:cds*=off");

    /** Less is compiled into each method: five processes that compile at once would have no time to work. */
    private static final List<String> LIMITED_INLINING =
            List.of("-XX:MaxInlineLevel=9", "-XX:InlineSmallCode=600", "-XX:FreqInlineSize=50");

    /** Who has little to do needs no second compiler. */
    private static final String C1_ONLY = "-XX:TieredStopAtLevel=1";

    /** With a greater one a worker takes more memory and is no faster. */
    private static final long WORKER_YOUNG_BYTES = 32L << 20;

    private static final long CONTROLLER_YOUNG_BYTES = 16L << 20;

    /** What a heap begins with beside its young generation. */
    private static final long INITIAL_OLD_GENERATION_BYTES = 32L << 20;

    private static final long CONTROLLER_HEAP_BYTES = 256L << 20;

    private ChildCommand() {}

    /**
     * The command that starts a part; its flags name the ports of the plan.
     *
     * @param workers of the cluster, which share the machine's memory
     */
    public static List<String> of(NodePlan node, Map<Setting, String> flags, int workers) {
        List<String> command = new ArrayList<>(IGNORE_TERMINAL_SIGNALS);
        command.add(java());
        command.addAll(JVM_FLAGS);
        if (node.isWorker()) {
            command.addAll(HugePages.options());
            command.addAll(LIMITED_INLINING);
        } else {
            command.add(C1_ONLY);
        }
        List<String> extraOptions = userOptions();
        command.addAll(
                node.isWorker()
                        ? heap(workerHeapBytes(flags, workers), WORKER_YOUNG_BYTES, extraOptions)
                        : heap(CONTROLLER_HEAP_BYTES, CONTROLLER_YOUNG_BYTES, extraOptions));
        if (extraOptions.stream().noneMatch(ChildCommand::sizesGenerations)) {
            aotCache().ifPresent(cache -> command.add("-XX:AOTCache=" + cache));
        }
        command.addAll(extraOptions);
        command.add("-cp");
        command.add(classPath());
        command.add("io.quorate.cli.Main");
        command.add(node.role() == Role.WORKER ? "worker" : "controller");
        flags.forEach((setting, value) -> command.add(setting.flag() + "=" + value));
        return command;
    }

    /** The options for a heap. Where others size it too, its parts are left to the JVM, which refuses what does not fit. */
    static List<String> heap(long bytes, long youngBytes, List<String> extraOptions) {
        if (extraOptions.stream().anyMatch(option -> option.startsWith("-Xm") || option.contains("HeapSize"))) {
            return List.of("-Xmx" + bytes);
        }
        long young = Math.min(youngBytes, bytes / 3);
        return List.of("-Xmx" + bytes, "-Xmn" + young, "-Xms" + Math.min(bytes, young + INITIAL_OLD_GENERATION_BYTES));
    }

    private static long workerHeapBytes(Map<Setting, String> flags, int workers) {
        String memory = flags.getOrDefault(Setting.MEMORY, Setting.MEMORY.defaultValue());
        return MemoryBudget.heapOfProcess(workers, Settings.bytes(memory));
    }

    /** A JVM ends at once when its old generation begins with too little room for the objects of the cache. */
    private static boolean sizesGenerations(String option) {
        return option.startsWith("-Xmn") || option.startsWith("-Xms") || option.contains("NewSize");
    }

    private static String java() {
        return ProcessHandle.current()
                .info()
                .command()
                .orElseGet(() ->
                        Path.of(System.getProperty("java.home"), "bin", "java").toString());
    }

    private static List<String> userOptions() {
        String options = System.getenv("QUORATE_JAVA_OPTS");
        return options == null
                ? List.of()
                : Stream.of(options.split("\\s+"))
                        .filter(option -> !option.isEmpty())
                        .toList();
    }

    /** What a rehearsal left beside the jars, if there was one. */
    private static Optional<Path> aotCache() {
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .findFirst()
                .map(jar -> Path.of(jar).toAbsolutePath().resolveSibling("quorate.aot"))
                .filter(Files::isRegularFile);
    }

    private static String classPath() {
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
    }
}
