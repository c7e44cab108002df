package io.quorate.acceptance.torture.machine;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name prefix of everything that a run creates outside its directory, so that a later run can clean up after a
 * crash.
 *
 * @param pid the process ID of the run
 */
public record RunTag(long pid) {
    private static final String PREFIX = "qrt";
    private static final int RADIX = 36;
    private static final Pattern PATTERN = Pattern.compile(PREFIX + "([0-9a-z]{1,6})(?:-.*)?");

    public static RunTag ofThisProcess() {
        return new RunTag(ProcessHandle.current().pid());
    }

    /** Parses the tag at the start of a name. */
    static Optional<RunTag> in(String name) {
        Matcher matcher = PATTERN.matcher(name);
        return matcher.matches() ? Optional.of(new RunTag(Long.parseLong(matcher.group(1), RADIX))) : Optional.empty();
    }

    /** Whether the run has exited. If its process ID has been reused, cleanup is only postponed. */
    boolean hasExited() {
        return ProcessHandle.of(pid).filter(ProcessHandle::isAlive).isEmpty();
    }

    /** Returns a name for a namespace or interface: at most 15 characters for a three-character ID. */
    public String of(String id) {
        return text() + "-" + id;
    }

    String text() {
        return PREFIX + Long.toString(pid, RADIX);
    }
}
