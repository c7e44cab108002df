package io.quorate.cli.cluster;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A process as {@code process.json} names it: a number alone may have been given to another process since.
 *
 * @param pid its number
 * @param startMillis when it started, in milliseconds since 1970
 * @param command what it was started with
 */
public record NodeProcess(long pid, long startMillis, List<String> command) {
    /** The start is derived from the time of the machine's start, which clock corrections shift a little. */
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

    /** The process, if it is alive and the very one. */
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

    /** Whether the process has ended and its parent has not asked how. */
    private boolean isZombie() {
        try {
            String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
            return stat.startsWith(") Z", stat.lastIndexOf(')'));
        } catch (IOException noSuchFileSystem) {
            return false;
        }
    }

    /** Whether it is alive. */
    @JsonIgnore
    public boolean isAlive() {
        return handle().isPresent();
    }
}
