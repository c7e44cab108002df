package io.quorate.simulation.lab;

import io.quorate.simulation.cluster.InjectedBug;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.recording.Recording;
import io.quorate.simulation.recording.RecordingBuilder;
import io.quorate.simulation.recording.SeedRecorder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The data that the lab's page needs to play a link. It is sent as JSON, so the component names are fixed.
 *
 * @param seed a string, because JavaScript numbers cannot represent every seed
 * @param beside the name of the second model
 * @param clicks in link syntax, even if a lesson generated them
 * @param films the recording of Quorate, then that of the second model, if any
 */
public record Playback(
        String seed, String beside, List<String> clicks, List<Stop> stops, List<Recording> films, Detail detail) {
    /**
     * How much a lesson shows.
     *
     * @param hidden the concepts that it leaves out
     * @param revealedAt the time from which Quorate's side is shown
     */
    public record Detail(List<String> hidden, int revealedAt) {
        static final Detail FULL = new Detail(List.of(), 0);
    }

    /** How long a run continues after its last click, unless the link asks for more. Enough to replace a worker. */
    private static final int TRAILING_MILLIS = 20_000;

    public static Playback of(LabLink link) throws BadLinkException {
        if (link.text("simulate").isPresent()) {
            return ofSeed(link);
        }
        Optional<String> name = link.text("lesson");
        if (name.isEmpty()) {
            List<Click> clicks = link.clicks();
            List<Stop> stops = link.stops();
            List<Experiment> both = Experiment.pair(link.seed(), link.beside());
            both.forEach(experiment -> clicks.forEach(experiment::apply));
            return finished(link, link.beside(), both, clicks, stops, Detail.FULL);
        }
        Lesson lesson = Lesson.all().stream()
                .filter(each -> each.name().equals(name.get()))
                .findFirst()
                .orElseThrow(() -> new BadLinkException("There is no lesson '" + name.get() + "'."));
        List<Experiment> both = Experiment.pair(link.seed(), lesson.beside());
        LessonRunner played = new LessonRunner(lesson, both);
        return finished(link, lesson.beside(), both, played.clicks, played.stops, played.detail());
    }

    private static Playback finished(
            LabLink link, String beside, List<Experiment> both, List<Click> clicks, List<Stop> stops, Detail detail)
            throws BadLinkException {
        int last = Math.max(
                clicks.isEmpty() ? 0 : clicks.getLast().at(),
                stops.isEmpty() ? 0 : stops.getLast().at());
        int until = Math.clamp(
                last + (long) TRAILING_MILLIS,
                link.bounded("until", RecordingBuilder.MAX_MILLIS, 0),
                RecordingBuilder.MAX_MILLIS);
        List<Recording> recordings = new ArrayList<>();
        for (Experiment experiment : both) {
            experiment.runUntil(until);
            recordings.add(experiment.finish());
        }
        return new Playback(
                Long.toString(link.seed()),
                beside,
                clicks.stream().map(Click::format).toList(),
                stops,
                recordings,
                detail);
    }

    private static Playback ofSeed(LabLink link) throws BadLinkException {
        int partition = link.bounded(
                "partition", SimulatedCluster.Topology.of(link.seed()).partitions() - 1, 0);
        int until = link.bounded("until", RecordingBuilder.MAX_MILLIS, RecordingBuilder.MAX_MILLIS);
        Optional<InjectedBug> bug = InjectedBug.named(link.beside());
        List<Recording> recordings = Stream.of(link.seedRun(Optional.empty()), link.seedRun(bug))
                .distinct()
                .map(run -> SeedRecorder.of(run, partition, until))
                .toList();
        return new Playback(
                Long.toString(link.seed()),
                bug.map(InjectedBug::cliName).orElse(""),
                List.of(),
                List.of(),
                recordings,
                Detail.FULL);
    }
}
