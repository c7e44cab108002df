package io.quorate.node.jvm;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.Optional;
import java.util.function.Function;

/** The options of the running JVM. Any release of the JDK may rename or remove one, and other JVMs have none of HotSpot's. */
public final class JvmOptions {
    private JvmOptions() {}

    /** Returns empty if the JVM has no such option. */
    public static Optional<String> value(String name) {
        return ask(jvm -> jvm.getVMOption(name).getValue());
    }

    /** Does nothing if the JVM refuses the change. */
    public static void change(String name, String value) {
        var _ = ask(jvm -> {
            jvm.setVMOption(name, value);
            return value;
        });
    }

    /** Returns the memory of the machine, or the container's limit or {@code -XX:MaxRAM} if that is lower. */
    public static long memoryBytes() {
        long machineBytes =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
        return isGiven("-XX:MaxRAM=")
                ? Math.min(machineBytes, value("MaxRAM").map(Long::parseLong).orElse(machineBytes))
                : machineBytes;
    }

    /** Whether the command line or the environment has an option that begins like this. */
    public static boolean isGiven(String prefix) {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .anyMatch(option -> option.startsWith(prefix));
    }

    /** The JVM silently ignores a cache that does not fit it or the jars, and then shares no classes. */
    public static boolean usesAotCache() {
        return System.getProperty("java.vm.info", "").contains("sharing") && isGiven("-XX:AOTCache=");
    }

    /** Whether the process should compile its code before requests need it (ADR 94). */
    public static boolean compilesAhead() {
        return value("AOTCompileEagerly").filter("true"::equals).isPresent();
    }

    private static Optional<String> ask(Function<HotSpotDiagnosticMXBean, String> call) {
        try {
            return Optional.ofNullable(ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class))
                    .map(call);
        } catch (IllegalArgumentException unsupported) {
            return Optional.empty();
        }
    }
}
