package io.quorate.node.wiring;

import io.quorate.core.cluster.Location;
import io.quorate.node.config.Setting;
import io.quorate.node.config.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Identifies the machine of this process. Containers have their own host names and addresses, but share a kernel. */
public final class Machine {
    private static final String DETECTED = detect();

    private Machine() {}

    /** Returns the machine of a {@link Location}. */
    public static String of(Settings settings) {
        return settings.given(Setting.MACHINE).orElse(DETECTED);
    }

    private static String detect() {
        try {
            String boot = Files.readString(Path.of("/proc/sys/kernel/random/boot_id"));
            return Location.DETECTED + Integer.toHexString(boot.hashCode());
        } catch (IOException notLinux) {
            return "";
        }
    }
}
