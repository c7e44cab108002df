package io.quorate.node.cluster;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The contents of {@code process.json}. The start time guards against PID reuse.
 *
 * @param startMillis the start time, in milliseconds since the Unix epoch
 */
public record NodeProcess(long pid, long startMillis, List<String> command) {
    /** The start time is derived from the boot time, which shifts slightly when the clock is adjusted. */
    private static final long START_TIME_TOLERANCE_MILLIS = 2_000;

    public NodeProcess {
        command = List.copyOf(command);
    }

    static NodeProcess of(ProcessHandle handle, List<String> command) {
        return new NodeProcess(handle.pid(), startMillis(handle).orElse(0L), command);
    }

    private static Optional<Long> startMillis(ProcessHandle handle) {
        return handle.info().startInstant().map(java.time.Instant::toEpochMilli);
    }

    /** Returns the process, if it is alive and its PID has not been reused. */
    Optional<ProcessHandle> handle() {
        return ProcessHandle.of(pid)
                .filter(ProcessHandle::isAlive)
                .filter(this::hasSameStartTime)
                .filter(handle -> !isZombie());
    }

    private boolean hasSameStartTime(ProcessHandle handle) {
        return startMillis(handle)
                .filter(start -> Math.abs(start - startMillis) <= START_TIME_TOLERANCE_MILLIS)
                .isPresent();
    }

    private boolean isZombie() {
        try {
            String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
            return stat.startsWith(") Z", stat.lastIndexOf(')'));
        } catch (IOException noSuchFileSystem) {
            return false;
        }
    }

    @JsonIgnore
    public boolean isAlive() {
        return handle().isPresent();
    }
}
