package io.quorate.acceptance.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import io.quorate.api.Bytes;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.log.Space;
import io.quorate.core.replica.state.RecoveredReplica;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedController;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.lab.BadLinkException;
import io.quorate.simulation.lab.Click;
import io.quorate.simulation.lab.Experiment;
import io.quorate.simulation.lab.LabLink;
import io.quorate.simulation.machine.Event;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares what the browser draws for a run in another process with the state of the same run in this process. */
@Tag("extended")
class LabTruthIT {
    private static final int MOMENTS = 200;
    private static final long SEED = 5;
    private static final Bytes KEY = Bytes.utf8("a");
    private static final String LINK =
            "seed=" + SEED + "&clicks=0.by-itself,600.kill.w1,2000.start.w1,2400.slow-disk.w2,3100.pause.w3,"
                    + "7000.resume.w3,7200.mend-disk.w2,8600.isolate.w1,12000.reconnect.w1,13000.lose-disk.w2,17000.power-off.w3,19000.by-hand";

    /** Returns one line for each worker, then the controller, the cut links and the messages between workers. */
    private static final String READ_THE_STAGE = """
        stage => {
          const all = (within, what) => [...within.querySelectorAll(what)];
          const slot = (box) => box.firstChild.textContent + (box.matches(".unsynced") ? "m" : "") + (box.matches(".committed") ? "c" : "");
          const worker = (box) => [
            box.querySelector(".role").textContent.replace("learner", "follower"),
            ...all(box, ".term, .holds").map((each) => each.textContent),
            ...all(box, ".slot").map(slot),
            ...(box.textContent.match(/paused|awaits lease|lease(?= \\d)/g) ?? []),
          ].join(" ");
          const ways = all(stage, ".flight").map((each) => each.dataset.way).filter((way) => /w.>w/.test(way));
          const cut = all(stage, ".cut .knot").map((knot) => knot.dataset.line);
          return [
            ...all(stage, ".worker").map(worker),
            stage.querySelector(".controller span").textContent.split(";")[0].replace("cannot elect a leader", "electing"),
            cut.sort().join(),
            ways.filter((way) => !cut.includes(way.split(">").sort().join("."))).sort().join(),
          ].join("\\n");
        }\
        """;

    private final Experiment experiment = Experiment.ofQuorate(SEED, Optional.empty());
    private final SimulatedCluster cluster = experiment.cluster().orElseThrow();
    private final List<Event.Sent> inFlight = new ArrayList<>();

    @Test
    void theDiagramShowsTheStateOfTheCoresAtRandomTimes() throws BadLinkException {
        long originNanos = cluster.time.nanos();
        cluster.time.listen(this::onEvent);
        Deque<Click> clicks = new ArrayDeque<>(new LabLink(LINK).clicks());
        Set<String> compared = new HashSet<>();
        try (RunningLab lab = new RunningLab(LINK);
                PageBrowser browser = new PageBrowser();
                Page page = browser.blank()) {
            lab.show(page, "");
            for (double share : new Random(SEED).doubles(MOMENTS).sorted().toArray()) {
                double millis = RunningLab.drag(page, share);
                while (!clicks.isEmpty() && clicks.getFirst().at() <= millis) {
                    experiment.apply(clicks.removeFirst());
                }
                cluster.time.runUntil(originNanos + (long) (millis * 1e6));

                assertThat(page.locator(".stage").first().evaluate(READ_THE_STAGE))
                        .as("at %s ms", millis)
                        .isEqualTo(truth());
                compared.add(truth());
            }
        }
        assertThat(compared).hasSizeGreaterThan(MOMENTS / 2);
        assertThat(compared.toString())
                .contains("down", "paused", "lease", "awaits lease", "electing", "elected", "w1.w2", "w1>w2")
                .containsPattern("#\\d+m");
    }

    private void onEvent(Event event) {
        switch (event) {
            case Event.Sent sent -> inFlight.add(sent);
            case Event.Arrived arrived -> inFlight.remove(arrived.sent());
            case Event.Dropped missed -> inFlight.remove(missed.sent());
            default -> {}
        }
    }

    private String truth() {
        PartitionState state = cluster.controllers
                .active()
                .flatMap(SimulatedController::core)
                .orElseThrow()
                .state()
                .partition(0)
                .orElseThrow();
        List<String> lines = new ArrayList<>(
                cluster.workers.stream().map(LabTruthIT::truthOf).toList());
        lines.add("term " + state.term() + ", "
                + state.elected()
                        .map(elected -> elected.leader().worker() + " leads")
                        .orElse("electing"));
        lines.add(cluster.network.cuts().stream()
                .filter(way -> way.startsWith("w1"))
                .map(way -> way.replace('>', '.'))
                .collect(Collectors.joining(",")));
        lines.add(inFlight.stream()
                .filter(sent -> !cluster.network.isCut(sent.from(), sent.to()))
                .map(sent -> sent.from() + ">" + sent.to())
                .filter(way -> !way.contains("c1"))
                .sorted()
                .collect(Collectors.joining(",")));
        return String.join("\n", lines);
    }

    private static String truthOf(SimulatedWorker worker) {
        if (!worker.isUp()) {
            RecoveredReplica found = worker.recoverable(0).orElseThrow();
            return "down term " + found.state().term()
                    + log(found.last().index(), found.last().index(), found.commitIndex());
        }
        return worker.inspect(0)
                .map(replica -> (replica.established() ? "leader" : replica.leads() ? "elected" : "follower") + " term "
                        + replica.term()
                        + replica.record(Space.KEYS, KEY, worker.disk().read(0, Space.KEYS, KEY))
                                .map(record -> " a=" + record.value().bytes())
                                .orElse("")
                        + log(
                                replica.last().index(),
                                replica.durable().index(),
                                replica.applied().index())
                        + (worker.isPaused() ? " paused" : "") + (replica.awaitsPromise() ? " awaits lease" : "")
                        + (replica.wouldReadAt(worker.now().monotonicNanos()) ? " lease" : ""))
                .orElse("spare");
    }

    private static String log(long last, long onDisk, long committed) {
        return LongStream.rangeClosed(Math.max(1, last - 4), last)
                .mapToObj(index -> " #" + index + (index > onDisk ? "m" : "") + (index <= committed ? "c" : ""))
                .collect(Collectors.joining());
    }
}
