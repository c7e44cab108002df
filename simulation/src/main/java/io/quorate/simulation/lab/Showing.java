package io.quorate.simulation.lab;

import io.quorate.simulation.cluster.Plant;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.recording.Film;
import io.quorate.simulation.recording.Reel;
import io.quorate.simulation.recording.SeedFilm;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All that the page needs to play a link.
 *
 * @param seed as a text, since a browser's numbers cannot hold every seed
 * @param beside the name of the rules of the second film
 * @param clicks as a link has them, also if a lesson made them
 * @param films Quorate's, then that of the other rules if there are any
 */
public record Showing(String seed, String beside, List<String> clicks, List<Stop> stops, List<Film> films) {
    /** How long a run goes on after its last click unless the link says more: enough to replace a worker. */
    private static final int AFTERMATH_MILLIS = 20_000;

    /** Runs what the link says. */
    public static Showing of(LabLink link) throws BadLinkException {
        if (link.text("simulate").isPresent()) {
            return ofSeed(link);
        }
        Optional<String> name = link.text("lesson");
        if (name.isEmpty()) {
            List<Click> clicks = link.clicks();
            List<Stop> stops = link.stops();
            List<Experiment> both = Experiment.pair(link.seed(), link.beside());
            both.forEach(experiment -> clicks.forEach(experiment::take));
            return finished(link, link.beside(), both, clicks, stops);
        }
        Lesson lesson = Lesson.all().stream()
                .filter(each -> each.name().equals(name.get()))
                .findFirst()
                .orElseThrow(() -> new BadLinkException("There is no lesson '" + name.get() + "'."));
        List<Experiment> both = Experiment.pair(link.seed(), lesson.beside());
        Director played = new Director(lesson, both);
        return finished(link, lesson.beside(), both, played.clicks(), played.stops());
    }

    private static Showing finished(
            LabLink link, String beside, List<Experiment> both, List<Click> clicks, List<Stop> stops)
            throws BadLinkException {
        int last = Math.max(
                clicks.isEmpty() ? 0 : clicks.getLast().at(),
                stops.isEmpty() ? 0 : stops.getLast().at());
        int until =
                Math.clamp(last + (long) AFTERMATH_MILLIS, link.bounded("until", Reel.MAX_MILLIS, 0), Reel.MAX_MILLIS);
        List<Film> films = new ArrayList<>();
        for (Experiment experiment : both) {
            experiment.runUntil(until);
            films.add(experiment.finish());
        }
        return new Showing(
                Long.toString(link.seed()),
                beside,
                clicks.stream().map(Click::written).toList(),
                stops,
                films);
    }

    private static Showing ofSeed(LabLink link) throws BadLinkException {
        int partition =
                link.bounded("partition", SimulatedCluster.Shape.of(link.seed()).partitions() - 1, 0);
        int until = link.bounded("until", Reel.MAX_MILLIS, Reel.MAX_MILLIS);
        Optional<Plant> plant = Plant.named(link.beside());
        List<Film> films = Stream.of(link.seedRun(Optional.empty()), link.seedRun(plant))
                .distinct()
                .map(run -> SeedFilm.of(run, partition, until))
                .toList();
        return new Showing(
                Long.toString(link.seed()), plant.map(Plant::written).orElse(""), List.of(), List.of(), films);
    }
}
