package io.quorate.simulation.lab;

import io.quorate.simulation.recording.ClusterScene;
import io.quorate.simulation.recording.Reel;
import io.quorate.simulation.recording.WorkerScene;
import io.quorate.simulation.recording.WorkerScene.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Plays the script of a lesson on both of its models, a millisecond at a time, and notes when each click and stop falls due.
 * Scripts name parts and wait for conditions, so they hold for any seed and for a core with other timing.
 */
final class Director {
    private static final List<String> PARTS = List.of("{L}", "{A}", "{B}", "{S}");
    private static final int PATIENCE_MILLIS = 30_000;
    /** Well within a lease. */
    private static final int READ_EVERY_MILLIS = 160;

    private final List<Experiment> both;
    private final List<Click> clicks = new ArrayList<>();
    private final List<Stop> stops = new ArrayList<>();
    private List<String> cast;
    private int now;

    /** @throws IllegalStateException if what the script waits for does not happen */
    Director(Lesson lesson, List<Experiment> both) {
        this.both = both;
        cast = both.getFirst().ring();
        for (String written : lesson.script()) {
            String line = written;
            for (int part = 0; part < PARTS.size(); part++) {
                line = line.replace(PARTS.get(part), cast.get(part));
            }
            follow(line);
        }
    }

    List<Click> clicks() {
        return clicks;
    }

    List<Stop> stops() {
        return stops;
    }

    private void follow(String line) {
        List<String> words = List.of(line.split(" ", -1));
        List<String> rest = words.subList(1, words.size());
        switch (words.getFirst()) {
            case "stop" -> stop(List.of(String.join(" ", rest).split(" \\| ", -1)));
            case "recast" -> cast = both.getFirst().ring();
            case "await" -> await(rest, () -> {});
            case "read-until" ->
                await(rest.subList(1, rest.size()), () -> {
                    if (now % READ_EVERY_MILLIS == 0) {
                        click("read", rest.subList(0, 1));
                    }
                });
            default -> click(words.getFirst(), rest);
        }
    }

    private void stop(List<String> texts) {
        List<String> choices = texts.subList(1, texts.size());
        int right = IntStream.range(0, choices.size())
                .filter(each -> choices.get(each).startsWith("*"))
                .findFirst()
                .orElse(-1);
        tick();
        stops.add(new Stop(
                now,
                texts.getFirst(),
                choices.stream().map(choice -> choice.replace("*", "")).toList(),
                right));
    }

    private void click(String name, List<String> targets) {
        Click click = Click.of(now, name, targets)
                .orElseThrow(() -> new IllegalStateException("no click: " + name + targets));
        clicks.add(click);
        both.forEach(experiment -> experiment.take(click));
    }

    private void await(List<String> words, Runnable meanwhile) {
        List<Experiment> sides = switch (words.getFirst()) {
            case "quorate" -> both.subList(0, 1);
            case "beside" -> both.subList(1, 2);
            default -> both;
        };
        int deadline = now + PATIENCE_MILLIS;
        while (!sides.stream().allMatch(side -> holds(side, words.get(1), words.subList(2, words.size())))) {
            if (now == deadline) {
                throw new IllegalStateException("the lesson waits in vain for " + words);
            }
            meanwhile.run();
            tick();
        }
    }

    private void tick() {
        now++;
        both.forEach(experiment -> experiment.runUntil(now));
    }

    private static boolean holds(Experiment side, String condition, List<String> about) {
        Reel reel = side.reel();
        ClusterScene cluster = reel.cluster();
        Supplier<WorkerScene.Copy> copy = () -> reel.worker(about.getFirst()).copy();
        boolean serves = !cluster.leader().isEmpty()
                && reel.worker(cluster.leader()).copy().role() == Role.LEADER;
        return switch (condition) {
            case "answered" -> side.isAnswered();
            case "appended" ->
                copy.get().log().stream().anyMatch(slot -> slot.text().equals(about.getLast()));
            case "has" -> about.getLast().equals("a=" + copy.get().value());
            case "holds-back" -> copy.get().holdsBack();

            case "spare" -> copy.get().role() == Role.SPARE;

            case "suspected" -> cluster.suspected().containsAll(about);
            case "successor" -> serves && !about.contains(cluster.leader());
            case "whole" ->
                serves
                        && cluster.members().stream()
                                .allMatch(id -> reel.worker(id).state() == WorkerScene.State.UP
                                        && reel.worker(id).copy().role() != Role.LEARNER
                                        && reel.worker(id)
                                                .copy()
                                                .log()
                                                .equals(reel.worker(cluster.leader())
                                                        .copy()
                                                        .log()));
            default -> throw new IllegalStateException("no condition: " + condition);
        };
    }
}
