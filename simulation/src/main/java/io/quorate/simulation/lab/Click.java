package io.quorate.simulation.lab;

import io.quorate.simulation.recording.Film;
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
            Stream.concat(WORKERS.stream(), Stream.of(Film.CONTROLLER)).toList();

    /** What a click is aimed at. */
    enum Aim {
        NOTHING,
        WORKER,
        PROCESS,
        LINE
    }

    /** What can be done. */
    public enum Kind {
        WRITE(Aim.WORKER, ""),
        READ(Aim.WORKER, ""),
        ADD(Aim.WORKER, ""),
        WATCH(Aim.WORKER, ""),
        BY_ITSELF(Aim.NOTHING, ""),
        BY_HAND(Aim.NOTHING, ""),
        KILL(Aim.WORKER, "%s is killed. Its machine refuses connections."),
        POWER_OFF(Aim.WORKER, "%s loses power. The others hear only silence."),
        START(Aim.WORKER, "%s starts with what is on its disk."),
        RESTART(Aim.WORKER, "%s restarts with what is on its disk."),
        PAUSE(Aim.WORKER, "%s is paused. Messages wait for it."),
        RESUME(Aim.WORKER, "%s resumes, unaware of what happened meanwhile."),
        LOSE_DISK(Aim.WORKER, "%s loses its disk and restarts on an empty one."),
        COPY_DISK(Aim.WORKER, "%s is stopped, backed up and started again."),
        OLD_DISK(Aim.WORKER, "%s restarts on the backup of its disk."),
        FULL_DISK(Aim.WORKER, "The disk of %s is nearly full."),
        SLOW_DISK(Aim.WORKER, "The disk of %s takes up to a second for each write."),
        MEND_DISK(Aim.WORKER, "The disk of %s is fast and has room again."),
        ISOLATE(Aim.PROCESS, "All lines of %s to the cluster are cut."),
        RECONNECT(Aim.PROCESS, "All lines of %s work again."),
        CUT(Aim.LINE, "The line between %s and %s is cut."),
        CUT_ONE_WAY(Aim.LINE, "Nothing gets from %s to %s any more."),
        SLOW(Aim.LINE, "Messages between %s and %s take a second."),
        MEND(Aim.LINE, "The line between %s and %s works again.");

        final Aim aim;
        private final String sentence;

        Kind(Aim aim, String sentence) {
            this.aim = aim;
            this.sentence = sentence;
        }

        /** The name in a link. */
        public String written() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** The click of that name, if there is one and it takes those targets. */
    static Optional<Click> of(int at, String name, List<String> targets) {
        return Arrays.stream(Kind.values())
                .filter(kind -> kind.written().equals(name) && fits(kind.aim, targets))
                .map(kind -> new Click(at, kind, List.copyOf(targets)))
                .findFirst();
    }

    private static boolean fits(Aim aim, List<String> targets) {
        return switch (aim) {
            case NOTHING -> targets.isEmpty();
            case WORKER -> targets.size() == 1 && WORKERS.containsAll(targets);
            case PROCESS -> targets.size() == 1 && PROCESSES.containsAll(targets);
            case LINE ->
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
                .map(id -> id.equals(Film.CONTROLLER) ? "the controller" : id)
                .toArray());
    }

    String written() {
        return at + "." + kind.written() + targets.stream().map(id -> "." + id).collect(Collectors.joining());
    }
}
