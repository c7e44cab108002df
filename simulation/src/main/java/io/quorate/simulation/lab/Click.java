package io.quorate.simulation.lab;

import io.quorate.simulation.recording.Recording;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Something that a person does, written as {@code 1200.cut.w1.w2}.
 *
 * @param at milliseconds of the film
 * @param targets as many as the kind takes
 */
public record Click(int at, Kind kind, List<String> targets) {
    /** The workers of the lab. */
    public static final List<String> WORKERS = List.of("w1", "w2", "w3", "w4");

    static final List<String> PROCESSES =
            Stream.concat(WORKERS.stream(), Stream.of(Recording.CONTROLLER)).toList();

    /** What a click is aimed at. */
    enum Target {
        NOTHING,
        WORKER,
        PROCESS,
        LINK
    }

    /** What can be done. */
    public enum Kind {
        WRITE(Target.WORKER, ""),
        READ(Target.WORKER, ""),
        ADD(Target.WORKER, ""),
        WATCH(Target.WORKER, ""),
        BY_ITSELF(Target.NOTHING, ""),
        BY_HAND(Target.NOTHING, ""),
        KILL(Target.WORKER, "%s is killed. Its machine refuses connections."),
        POWER_OFF(Target.WORKER, "%s loses power. The others hear only silence."),
        START(Target.WORKER, "%s starts with what is on its disk."),
        RESTART(Target.WORKER, "%s restarts with what is on its disk."),
        PAUSE(Target.WORKER, "%s is paused. Messages wait for it."),
        RESUME(Target.WORKER, "%s resumes, unaware of what happened meanwhile."),
        LOSE_DISK(Target.WORKER, "%s loses its disk and restarts on an empty one."),
        COPY_DISK(Target.WORKER, "%s is stopped, backed up and started again."),
        OLD_DISK(Target.WORKER, "%s restarts on the backup of its disk."),
        FULL_DISK(Target.WORKER, "The disk of %s is nearly full."),
        SLOW_DISK(Target.WORKER, "The disk of %s takes up to a second for each write."),
        MEND_DISK(Target.WORKER, "The disk of %s is fast and has room again."),
        ISOLATE(Target.PROCESS, "All lines of %s to the cluster are cut."),
        RECONNECT(Target.PROCESS, "All lines of %s work again."),
        CUT(Target.LINK, "The line between %s and %s is cut."),
        CUT_ONE_WAY(Target.LINK, "Nothing gets from %s to %s any more."),
        SLOW(Target.LINK, "Messages between %s and %s take a second."),
        MEND(Target.LINK, "The line between %s and %s works again.");

        final Target target;
        private final String sentence;

        Kind(Target target, String sentence) {
            this.target = target;
            this.sentence = sentence;
        }

        /** The name in a link. */
        public String linkName() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** The click of that name, if there is one and it takes those targets. */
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

    String sentence() {
        return kind.sentence.formatted(targets.stream()
                .map(id -> id.equals(Recording.CONTROLLER) ? "the controller" : id)
                .toArray());
    }

    String format() {
        return at + "." + kind.linkName() + targets.stream().map(id -> "." + id).collect(Collectors.joining());
    }
}
