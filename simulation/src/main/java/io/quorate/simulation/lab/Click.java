package io.quorate.simulation.lab;

import io.quorate.simulation.recording.Recording;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A user action in the lab, written as {@code 1200.cut.w1.w2}.
 *
 * @param at milliseconds since the start of the recording
 * @param targets as many as the kind requires
 */
public record Click(int at, Kind kind, List<String> targets) {
    public static final List<String> WORKERS = List.of("w1", "w2", "w3", "w4");

    static final List<String> PROCESSES =
            Stream.concat(WORKERS.stream(), Stream.of(Recording.CONTROLLER)).toList();

    enum Target {
        NOTHING,
        WORKER,
        PROCESS,
        LINK
    }

    /** The available actions, with their target type and description. */
    public enum Kind {
        WRITE(Target.WORKER, ""),
        READ(Target.WORKER, ""),
        /** Reads the second key. A model with one key ignores it. */
        READ_Z(Target.WORKER, ""),
        ADD(Target.WORKER, ""),
        WATCH(Target.WORKER, ""),
        /** Starts automatic client calls. */
        BY_ITSELF(Target.NOTHING, ""),
        /** Stops automatic client calls. */
        BY_HAND(Target.NOTHING, ""),
        /** Reduces the prototype to one machine, for the first lesson. Quorate ignores it. */
        ONE_REPLICA(Target.NOTHING, ""),
        THREE_REPLICAS(Target.NOTHING, ""),
        KILL(Target.PROCESS, "%s is killed. Its machine refuses connections."),
        POWER_OFF(Target.WORKER, "%s loses power. Its peers are not notified."),
        START(Target.PROCESS, "%s starts from the data on its disk."),
        RESTART(Target.WORKER, "%s restarts from the data on its disk."),
        PAUSE(Target.WORKER, "%s is paused. Its messages are queued."),
        RESUME(Target.WORKER, "%s resumes, unaware of what happened meanwhile."),
        LOSE_DISK(Target.WORKER, "%s loses its disk and restarts with an empty one."),
        COPY_DISK(Target.WORKER, "%s is stopped, backed up and restarted."),
        OLD_DISK(Target.WORKER, "%s restarts from the backup of its disk."),
        FULL_DISK(Target.WORKER, "The disk of %s is nearly full."),
        SLOW_DISK(Target.WORKER, "The disk of %s takes up to a second for each write."),
        /** Repairs the disk. These names are part of saved links, so they cannot change. */
        MEND_DISK(Target.WORKER, "The disk of %s is fast and has free space again."),
        ISOLATE(Target.PROCESS, "All links between %s and the cluster are cut."),
        RECONNECT(Target.PROCESS, "All links of %s work again."),
        CUT(Target.LINK, "The link between %s and %s is cut."),
        CUT_ONE_WAY(Target.LINK, "Messages from %s to %s are dropped."),
        SLOW(Target.LINK, "Messages between %s and %s take a second."),
        /** Heals the link. */
        MEND(Target.LINK, "The link between %s and %s works again.");

        final Target target;
        private final String description;

        Kind(Target target, String description) {
            this.target = target;
            this.description = description;
        }

        public String linkName() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Returns the click, or empty if the name or the targets are invalid. */
    static Optional<Click> of(int at, String name, List<String> targets) {
        return Arrays.stream(Kind.values())
                .filter(kind -> kind.linkName().equals(name) && fits(kind.target, targets))
                .map(kind -> new Click(at, kind, List.copyOf(targets)))
                .findFirst();
    }

    private static boolean fits(Target target, List<String> targets) {
        return switch (target) {
            case NOTHING -> targets.isEmpty();
            case WORKER -> targets.size() == 1 && WORKERS.containsAll(targets);
            case PROCESS -> targets.size() == 1 && PROCESSES.containsAll(targets);
            case LINK ->
                targets.size() == 2
                        && PROCESSES.containsAll(targets)
                        && !targets.getFirst().equals(targets.getLast());
        };
    }

    String target() {
        return targets.getFirst();
    }

    String description() {
        return kind.description
                .formatted(targets.stream()
                        .map(id -> id.equals(Recording.CONTROLLER) ? "the controller" : id)
                        .toArray())
                .replaceFirst("^the ", "The ");
    }

    String format() {
        return at + "." + kind.linkName() + targets.stream().map(id -> "." + id).collect(Collectors.joining());
    }
}
