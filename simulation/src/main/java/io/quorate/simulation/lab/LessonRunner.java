package io.quorate.simulation.lab;

import io.quorate.simulation.recording.RecordedCluster;
import io.quorate.simulation.recording.RecordedWorker;
import io.quorate.simulation.recording.RecordedWorker.Role;
import io.quorate.simulation.recording.RecordingBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Runs a lesson script on both models, one millisecond at a time, and records when each click and stop occurs. Scripts
 * refer to roles and wait for conditions, so they work for any seed and any timing of the core.
 */
final class LessonRunner {
    private static final List<String> ROLES = List.of("{L}", "{A}", "{B}", "{S}", "{Z}");
    private static final int TIMEOUT_MILLIS = 30_000;
    /** Much shorter than a lease. */
    private static final int READ_EVERY_MILLIS = 160;

    private final List<Experiment> both;
    final List<Click> clicks = new ArrayList<>();
    final List<Stop> stops = new ArrayList<>();
    private List<String> assignment;
    private int now;
    private Playback.Detail detail = Playback.Detail.FULL;

    /** @throws IllegalStateException if a condition of the script times out */
    LessonRunner(Lesson lesson, List<Experiment> both) {
        this.both = both;
        assignment = assignRoles();
        for (String template : lesson.script()) {
            String line = template;
            for (int role = 0; role < ROLES.size(); role++) {
                line = line.replace(ROLES.get(role), assignment.get(role));
            }
            execute(line);
        }
    }

    private List<String> assignRoles() {
        List<String> workers = new ArrayList<>(both.getFirst().placementOrder());
        workers.add(both.getLast().recording.cluster().leader());
        return workers;
    }

    Playback.Detail detail() {
        return detail;
    }

    private void execute(String line) {
        List<String> tokens = List.of(line.split(" ", -1));
        List<String> rest = tokens.subList(1, tokens.size());
        switch (tokens.getFirst()) {
            case "stop" -> stop(List.of(String.join(" ", rest).split(" \\| ", -1)));
            case "hide" -> detail = new Playback.Detail(rest, detail.revealedAt());
            case "reveal" -> detail = new Playback.Detail(detail.hidden(), now);
            case "reassign" -> assignment = assignRoles();
            case "await" -> await(rest, () -> {});
            case "read-until" ->
                await(rest.subList(1, rest.size()), () -> {
                    if (now % READ_EVERY_MILLIS == 0) {
                        click("read", rest.subList(0, 1));
                    }
                });
            case "write-until" ->
                await(rest.subList(1, rest.size()), () -> {
                    if (both.stream().allMatch(Experiment::isIdle)) {
                        click("write", rest.subList(0, 1));
                    }
                });
            default -> click(tokens.getFirst(), rest);
        }
    }

    private void stop(List<String> texts) {
        List<String> choices = texts.subList(1, texts.size());
        int correct = IntStream.range(0, choices.size())
                .filter(each -> choices.get(each).startsWith("*"))
                .findFirst()
                .orElse(-1);
        tick();
        stops.add(new Stop(
                now,
                texts.getFirst(),
                choices.stream().map(choice -> choice.replace("*", "")).toList(),
                correct));
    }

    private void click(String name, List<String> targets) {
        Click click = Click.of(now, name, targets)
                .orElseThrow(() -> new IllegalStateException("invalid click: " + name + targets));
        clicks.add(click);
        both.forEach(experiment -> experiment.apply(click));
    }

    private void await(List<String> tokens, Runnable onTick) {
        List<Experiment> sides = switch (tokens.getFirst()) {
            case "quorate" -> both.subList(0, 1);
            case "beside" -> both.subList(1, 2);
            default -> both;
        };
        int deadline = now + TIMEOUT_MILLIS;
        while (!sides.stream().allMatch(side -> holds(side, tokens.get(1), tokens.subList(2, tokens.size())))) {
            if (now == deadline) {
                throw new IllegalStateException("the lesson timed out waiting for " + tokens);
            }
            onTick.run();
            tick();
        }
    }

    private void tick() {
        now++;
        both.forEach(experiment -> experiment.runUntil(now));
    }

    private static boolean holds(Experiment side, String condition, List<String> arguments) {
        RecordingBuilder recording = side.recording;
        RecordedCluster cluster = recording.cluster();
        Supplier<RecordedWorker.ReplicaView> replica =
                () -> recording.worker(arguments.getFirst()).copy();
        boolean serves = !cluster.leader().isEmpty()
                && recording.worker(cluster.leader()).copy().role() == Role.LEADER;
        return switch (condition) {
            case "idle" -> side.isIdle();
            case "appended" ->
                replica.get().log().stream()
                        .anyMatch(slot -> slot.text().equals(String.join(" ", arguments.subList(1, arguments.size()))));
            case "has" ->
                arguments
                        .getLast()
                        .substring("a=".length())
                        .equals(replica.get().value());
            case "locked" -> replica.get().locked();
            case "delays-fence" -> replica.get().holdsBack();

            case "spare" -> replica.get().role() == Role.SPARE;

            case "suspected" -> cluster.suspected().containsAll(arguments);
            case "electing" -> cluster.leader().isEmpty();
            case "successor" -> serves && !arguments.contains(cluster.leader());
            case "in-sync" ->
                serves
                        && cluster.members().stream()
                                .allMatch(id -> isInSync(recording.worker(id), recording.worker(cluster.leader())));
            default -> throw new IllegalStateException("unknown condition: " + condition);
        };
    }

    private static boolean isInSync(RecordedWorker member, RecordedWorker leader) {
        return member.state() == RecordedWorker.State.UP
                && member.copy().role() != Role.LEARNER
                && member.copy().log().equals(leader.copy().log());
    }
}
