package io.quorate.simulation.lab;

import io.quorate.simulation.cluster.RunProfile;
import io.quorate.simulation.recording.RecordedWorker;
import io.quorate.simulation.recording.RecordedWorker.Role;
import io.quorate.simulation.recording.RecordedWorker.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A worker of the prototype: a process, and a disk with one file for the key. The last value to arrive wins. */
final class PrototypeWorker {
    final String id;
    /** The key's replicas, as last reported by the controller. */
    List<String> replicas;

    private final LabNetwork links;
    private final List<Runnable> waiting = new ArrayList<>();
    private State state = State.UP;
    private long processEpoch;
    private Optional<String> file = Optional.empty();
    private Optional<String> backup = Optional.empty();
    private boolean backedUp;
    private boolean full;
    private boolean slow;

    PrototypeWorker(String id, List<String> replicas, LabNetwork links) {
        this.id = id;
        this.replicas = replicas;
        this.links = links;
    }

    Optional<String> file() {
        return file;
    }

    boolean isRunning() {
        return state == State.UP;
    }

    boolean hasBackup() {
        return backedUp;
    }

    void inject(Click.Kind kind) {
        switch (kind) {
            case KILL, POWER_OFF -> {
                state = State.DOWN;
                processEpoch++;
                waiting.clear();
            }
            case PAUSE -> state = State.PAUSED;
            case START, RESUME -> {
                state = State.UP;
                waiting.forEach(Runnable::run);
                waiting.clear();
            }
            case LOSE_DISK -> {
                file = Optional.empty();
                backedUp = false;
            }
            case COPY_DISK -> {
                backup = file;
                backedUp = true;
            }
            case OLD_DISK -> file = backup;
            case FULL_DISK -> full = true;
            case SLOW_DISK -> slow = true;
            case MEND_DISK -> {
                full = false;
                slow = false;
            }
            default -> throw new IllegalArgumentException(kind + " does not apply to a worker");
        }
    }

    /** Runs the step now, or when the worker resumes. */
    void submit(Runnable step) {
        if (isRunning()) {
            step.run();
        } else {
            waiting.add(step);
        }
    }

    /** Wraps a callback so that it is dropped if the process stops first. */
    Runnable whileAlive(Runnable step) {
        long then = processEpoch;
        return () -> {
            if (processEpoch == then) {
                submit(step);
            }
        };
    }

    /** Writes the file, and runs the callback once it is durable. */
    void store(String value, Runnable stored) {
        if (!full) {
            long micros = slow ? Model.SLOW_MICROS : RunProfile.STEADY.maxSyncMicros();
            links.time().after(micros * 1_000, whileAlive(() -> {
                links.recording()
                        .explain(
                                id,
                                "",
                                id + " stores a=" + value
                                        + file.map(old -> ", overwriting a=" + old)
                                                .orElse("") + ".");
                file = Optional.of(value);
                stored.run();
            }));
        }
    }

    RecordedWorker view() {
        Role role = replicas.contains(id) ? Role.REPLICA : Role.SPARE;
        return new RecordedWorker(
                state,
                full,
                slow,
                new RecordedWorker.ReplicaView(role, 0, List.of(), 0, 0, false, file.orElse(""), false));
    }
}
