package io.quorate.node.cluster;

import io.quorate.node.config.MemoryBudget;
import io.quorate.node.config.Role;
import io.quorate.node.config.Setting;
import io.quorate.node.config.SettingType;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the command line that starts a node in a child JVM, with this process's class path. */
public final class ChildCommand {
    /** Ctrl-C signals the whole process group, but the parent must shut the nodes down in sequence. */
    private static final List<String> IGNORE_TERMINAL_SIGNALS =
            List.of("/bin/sh", "-c", "trap '' INT HUP; exec \"$@\"", "sh");

    /** These minimize memory use and idle CPU. A later option overrides an earlier one. */
    private static final List<String> JVM_FLAGS = List.of(
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "-XX:+UseCompactObjectHeaders",
            "-XX:-UsePerfData",
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:AsyncDeflationInterval=5000",
            "-XX:ArchiveRelocationMode=0",
            "-XX:-AOTAdapterCaching",
            "-XX:-AOTStubCaching",
            "-Xlog:aot*=off",
            "-Xlog:cds*=off");

    /** Reduces JIT work: five processes that compile at once would starve request handling. */
    private static final List<String> LIMITED_INLINING =
            List.of("-XX:MaxInlineLevel=9", "-XX:InlineSmallCode=600", "-XX:FreqInlineSize=50");

    /** Compiles what the AOT cache has profiles of, before requests need it (ADR 94). */
    private static final List<String> EAGER_COMPILATION =
            List.of("-XX:+UnlockExperimentalVMOptions", "-XX:+AOTCompileEagerly");

    /** A controller does too little work to benefit from the C2 compiler. */
    private static final String C1_ONLY = "-XX:TieredStopAtLevel=1";

    /** A larger young generation uses more memory and is no faster. */
    private static final long WORKER_YOUNG_BYTES = 32L << 20;

    private static final long CONTROLLER_YOUNG_BYTES = 16L << 20;

    private static final long INITIAL_OLD_GENERATION_BYTES = 32L << 20;

    private static final long CONTROLLER_HEAP_BYTES = 256L << 20;

    /** A later JVM may have removed some of these options. */
    private static final int TESTED_JAVA = 25;

    /**
     * The JVM exits at startup if the initial old generation is too small for the objects in the AOT cache, or if an option of
     * class data sharing accompanies the cache.
     */
    private static final Pattern EXCLUDES_AOT_CACHE =
            Pattern.compile("-Xm[ns]|NewSize|-Xshare|SharedArchive|ClassList|ArchiveClasses");

    private static final String AOT_CACHE = "-XX:AOTCache=";

    private static final Path HUGE_PAGES = Path.of("/sys/kernel/mm/transparent_hugepage/enabled");

    private ChildCommand() {}

    /**
     * Returns the command line for a node.
     *
     * @param workers the number of workers that share the machine's memory
     */
    public static List<String> of(Role role, Map<Setting, String> flags, int workers) {
        List<String> command = new ArrayList<>(IGNORE_TERMINAL_SIGNALS);
        command.add(java());
        command.addAll(JVM_FLAGS);
        command.add("-Djava.library.path=" + System.getProperty("java.library.path"));
        List<String> extraOptions =
                options("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "QUORATE_JAVA_OPTS", "_JAVA_OPTIONS");
        command.addAll(optionalFeatures(extraOptions, Runtime.version().feature(), aotCache()));
        if (role.hasWorker()) {
            command.addAll(hugePages());
            command.addAll(LIMITED_INLINING);
            if (!extraOptions.contains(C1_ONLY)) {
                command.addAll(EAGER_COMPILATION);
            }
            long heapBytes = workerHeapBytes(flags, workers);
            long directBytes = MemoryBudget.directOfProcess(workers, heapBytes);
            command.addAll(memory(heapBytes, WORKER_YOUNG_BYTES, directBytes, extraOptions));
        } else {
            command.add(C1_ONLY);
            command.addAll(memory(CONTROLLER_HEAP_BYTES, CONTROLLER_YOUNG_BYTES, CONTROLLER_HEAP_BYTES, extraOptions));
        }
        // The JVM reads the other variables itself.
        command.addAll(options("QUORATE_JAVA_OPTS"));
        command.add("-cp");
        command.add(classPath().collect(Collectors.joining(File.pathSeparator)));
        command.add("io.quorate.cli.Main");
        command.add(role == Role.WORKER ? "worker" : "controller");
        flags.forEach((setting, value) -> command.add(setting.flag() + "=" + value));
        return command;
    }

    /**
     * Returns the memory options. If the user also sizes the heap, direct memory follows it, and the generations are left
     * to the JVM, which would reject conflicting sizes.
     */
    static List<String> memory(long bytes, long youngBytes, long directBytes, List<String> extraOptions) {
        if (extraOptions.stream().anyMatch(option -> option.startsWith("-Xm") || option.contains("HeapSize"))) {
            return List.of("-Xmx" + bytes);
        }
        long young = Math.min(youngBytes, bytes / 3);
        return List.of(
                "-Xmx" + bytes,
                "-Xmn" + young,
                "-Xms" + Math.min(bytes, young + INITIAL_OLD_GENERATION_BYTES),
                "-XX:MaxDirectMemorySize=" + directBytes);
    }

    private static long workerHeapBytes(Map<Setting, String> flags, int workers) {
        return MemoryBudget.heapOfProcess(
                workers, Optional.ofNullable(flags.get(Setting.MEMORY)).map(SettingType::bytes));
    }

    /** Huge pages halve the time of garbage collections. The launcher {@code bin/quorate} applies the same rule. */
    private static List<String> hugePages() {
        try {
            return hugePages(Files.readString(HUGE_PAGES));
        } catch (IOException absent) {
            return List.of();
        }
    }

    /** The kernel shows the active mode in brackets. Without huge pages, the option makes the JVM print a warning. */
    static List<String> hugePages(String setting) {
        return setting.contains("[always]") || setting.contains("[madvise]")
                ? List.of("-XX:+UseTransparentHugePages")
                : List.of();
    }

    /** Returns the options for the collector and the AOT cache, except those with which the JVM would not start. */
    static List<String> optionalFeatures(List<String> extraOptions, int javaVersion, Optional<Path> aotCache) {
        List<String> options = new ArrayList<>();
        if (javaVersion != TESTED_JAVA) {
            options.add("-XX:+IgnoreUnrecognizedVMOptions");
        }
        if (extraOptions.stream().noneMatch(option -> option.matches("-XX:\\+Use.*GC"))) {
            options.add("-XX:+UseSerialGC");
        }
        if (extraOptions.stream().noneMatch(EXCLUDES_AOT_CACHE.asPredicate())) {
            aotCache.ifPresent(cache -> options.add(AOT_CACHE + cache));
        }
        return options;
    }

    private static String java() {
        return ProcessHandle.current()
                .info()
                .command()
                .orElseGet(() ->
                        Path.of(System.getProperty("java.home"), "bin", "java").toString());
    }

    private static List<String> options(String... variables) {
        return Stream.of(variables)
                .flatMap(
                        name -> Stream.of(System.getenv().getOrDefault(name, "").split("\\s+")))
                .filter(option -> !option.isEmpty())
                .toList();
    }

    /** Returns the servers' AOT cache, if there is one: next to this JVM's cache, or else next to the jars. */
    private static Optional<Path> aotCache() {
        Stream<String> ownCache = ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> option.startsWith(AOT_CACHE))
                .map(option -> option.substring(AOT_CACHE.length()));
        return Stream.concat(ownCache, classPath())
                .findFirst()
                .map(file -> Path.of(file).toAbsolutePath().resolveSibling("quorate.aot"))
                .filter(Files::isRegularFile);
    }

    private static Stream<String> classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath().toString());
    }
}
