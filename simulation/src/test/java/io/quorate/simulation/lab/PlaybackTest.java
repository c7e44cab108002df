package io.quorate.simulation.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.simulation.SeedRun;
import io.quorate.simulation.cluster.InjectedBug;
import io.quorate.simulation.recording.Recording;
import io.quorate.simulation.recording.RecordingBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("background")
class PlaybackTest {
    private static final int SEEDS = 60;

    private static List<Recording> films(String link) throws BadLinkException {
        return Playback.of(new LabLink(link)).films();
    }

    /** Returns a link with overlapping clicks of every kind, about half of them client calls. */
    private static String randomLink(long seed) {
        SplittableRandom random = new SplittableRandom(seed + Long.getLong("quorate.seed", 0));
        List<String> clicks = new ArrayList<>();
        for (int at = 0; clicks.size() < 60; at += random.nextInt(random.nextInt(4) == 0 ? 3_000 : 40)) {
            List<Click.Kind> kinds = random.nextBoolean()
                    ? List.of(Click.Kind.WRITE, Click.Kind.READ, Click.Kind.ADD)
                    : List.of(Click.Kind.values());
            Click.Kind kind = kinds.get(random.nextInt(kinds.size()));
            List<String> targets =
                    new ArrayList<>(kind.target == Click.Target.WORKER ? Click.WORKERS : Click.PROCESSES);
            Collections.shuffle(targets, random);
            int count = switch (kind.target) {
                case NOTHING -> 0;
                case WORKER, PROCESS -> 1;
                case LINK -> 2;
            };
            clicks.add(new Click(at, kind, targets.subList(0, count)).format());
        }
        return "seed=" + seed + "&clicks=" + String.join(",", clicks);
    }

    @Test
    void randomClicksBreakThePrototypeOftenAndQuorateNever() throws BadLinkException, IOException {
        int broken = 0;
        Set<String> rules = new TreeSet<>();
        for (int seed = 1; seed <= SEEDS; seed++) {
            List<Recording> films = films(randomLink(seed));
            assertThat(films).as(randomLink(seed)).extracting(Recording::halted).containsOnly("");
            assertThat(films.getFirst().verdict().breach()).as(randomLink(seed)).isEmpty();
            assertThat(films.getFirst().verdict().undecided())
                    .as(randomLink(seed))
                    .isFalse();
            broken += films.getLast().verdict().breach().isPresent() ? 1 : 0;
            films.getFirst().remarks().stream()
                    .map(Recording.Remark::rule)
                    .filter(rule -> !rule.isEmpty())
                    .forEach(rule -> rules.add("**" + rule + ".**"));
        }
        assertThat(broken).isGreaterThan(SEEDS / 4);
        assertThat(Files.readString(Path.of("../docs/protocol.md")))
                .as("the rules that remarks refer to")
                .contains(rules);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        0.write.w1,1000.lose-disk.w1,1000.lose-disk.w2,1000.lose-disk.w3 | 1 | 1
        0.write.w1,1000.lose-disk.w1,1000.lose-disk.w2                   | 0 | 0
        0.write.w1,1000.lose-disk.w1,9000.lose-disk.w2,17000.lose-disk.w3 | 0 | 0
        1000.lose-disk.w1,1000.lose-disk.w2,1000.lose-disk.w3            | 0 | 0
        0.write.w1,100.kill.w3,200.write.w1,900.lose-disk.w1,900.lose-disk.w2 | 1 | 1
        """)
    void losingTheLastCopyOfAnAcknowledgedWriteIsReported(String clicks, long inQuorate, long inPrototype)
            throws BadLinkException {
        assertThat(films("clicks=" + clicks))
                .map(film -> film.remarks().stream()
                        .filter(remark -> remark.topic() == Recording.Remark.Topic.LOSS)
                        .count())
                .containsExactly(inQuorate, inPrototype);
    }

    @Test
    void withoutTheControllerCallsSucceedButAFailoverWaitsForIt() throws BadLinkException {
        Recording quorate = films(
                        "clicks=0.kill.c1,2000.write.w1,3000.kill.w1,5000.read.w2,9000.start.c1,19000.read.w2")
                .getFirst();

        assertThat(quorate.calls()).map(call -> call.answer().text()).containsExactly("ok", "rejected", "a=1");
    }

    @Test
    void aLinkIsDeterministicAndAClickChangesNothingBeforeIt() throws BadLinkException {
        String link = "clicks=0.by-itself,700.kill.w1";
        List<Recording> films = films(link);
        List<Recording> further = films(link + ",5000.pause.w2");

        assertThat(films(link)).isEqualTo(films);
        for (int side = 0; side < 2; side++) {
            assertThat(further.get(side).trace()).isNotEqualTo(films.get(side).trace());
            assertThat(further.get(side).remarks())
                    .containsSequence(films.get(side).remarks().stream()
                            .filter(remark -> remark.at() <= 5_000)
                            .toList());
        }
    }

    @Test
    void theClicksOfALessonReproduceItSoThatAUserCanTakeOver() throws BadLinkException {
        Playback lesson = Playback.of(new LabLink("lesson=old-disk&until=30000"));

        assertThat(films("until=30000&beside=" + lesson.beside() + "&clicks=" + String.join(",", lesson.clicks())))
                .isEqualTo(lesson.films());
    }

    /** The page offers these models too. The lessons cover the others. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "prototype&clicks=0.write.w1,100.kill.w1,200.write.w2,300.start.w1,900.read.w1",
                "prototype&clicks=0.write.w1,100.kill.w1,9000.write.w2,9100.start.w1,15000.read.w1",
                "prototype&clicks=0.add.w1,0.add.w2",
                "fence-with-too-few&clicks=0.cut.w1.w2,0.write.w1,46.slow.w3.c1,46.kill.w1,4000.read.w2",
                "acknowledge-before-sync&clicks=0.cut.w1.w2,0.slow-disk.w3,0.write.w1,100.power-off.w3,100.kill.w1,100.start.w3,6000.read.w2"
            })
    void theSameClicksBreakOtherModelsButNotQuorate(String link) throws BadLinkException {
        assertThat(films("beside=" + link))
                .extracting(film -> film.verdict().breach().isPresent())
                .containsExactly(false, true);
    }

    @Test
    void restartingWithAStaleDiskDoesNotGetItAccepted() throws BadLinkException {
        Recording quorate = films(
                        "clicks=0.copy-disk.w3,0.cut.w1.w2,0.write.w1,900.kill.w1,900.old-disk.w3,900.restart.w3,5000.read.w2")
                .getFirst();

        assertThat(quorate.verdict().breach()).isEmpty();
        assertThat(quorate.remarks()).anyMatch(remark -> remark.text().contains("restarts from the backup"));
    }

    @Test
    void theOrderPlacesAnUnknownWriteWhereItTookEffect() throws BadLinkException {
        Recording prototype = films(
                        "clicks=0.pause.w1,0.write.w4,100.write.w1,3000.read.w2,3100.resume.w1,3200.read.w2")
                .getLast();

        assertThat(prototype.verdict().order()).containsExactly(0L, 2L, 1L, 3L);
    }

    @Test
    void aWatchSurvivesItsWorkerAndReportsEachWriteOnce() throws BadLinkException {
        assertThat(films("clicks=0.watch.w1,100.write.w2,300.kill.w1,1500.write.w2,9000.add.w2")
                        .getFirst()
                        .remarks())
                .extracting(Recording.Remark::text)
                .filteredOn(text -> text.startsWith("The watch"))
                .containsExactly("The watch reports a=1.", "The watch reports a=2.", "The watch reports a=102.");
    }

    @Test
    void theLinkOfAFailedSeedShowsTheSameRunNextToACorrectOne() throws BadLinkException {
        SeedRun run = new SeedRun(7, 180_000, Optional.of(InjectedBug.READ_WITHOUT_LEASE));
        SeedRun.Report report = run.run();

        List<Recording> films = films(LabLink.toFailure("any", run, report).orElseThrow());

        assertThat(films.getLast().trace()).isEqualTo(report.traceHash());
        assertThat(films)
                .extracting(film -> film.verdict().breach().isPresent())
                .containsExactly(false, true);
        assertThat(films.getLast().workers().values().stream()
                        .filter(frames -> frames.getLast().scene().copy().leads())
                        .count())
                .isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        cluster=localhost:8000|not a valid parameter
        seed=x|not an integer
        seed=%e|incorrectly encoded
        clicks=5.kill.w9|not a click
        clicks=5.pause.c1|not a click
        clicks=5.cut.w1.w1|not a click
        clicks=5.kill.w1,|not a click
        clicks=600001.kill.w1|not from 0 to 600000
        until=600001|not from 0 to 600000
        stop=5|A stop must be
        beside=raft|neither 'prototype'
        lesson=../x|no lesson
        simulate=0|not from 1
        simulate=9&partition=4|not from 0 to 3
        """)
    void anInvalidLinkIsRejectedWithItsCause(String link, String cause) {
        assertThatThrownBy(() -> films(link))
                .isInstanceOf(BadLinkException.class)
                .hasMessageContaining(cause);
    }

    @Test
    void linksHaveSizeLimits() {
        assertThatThrownBy(() -> films("clicks=0.by-hand" + ",0.by-hand".repeat(LabLink.MAX_CLICKS)))
                .hasMessageContaining("at most 500 clicks");
        assertThatThrownBy(() -> films("build=" + "x".repeat(LabLink.MAX_CHARS)))
                .hasMessageContaining("at most 16000 characters");
    }

    @Test
    void aFullRecordingEndsTheRunWithAMessage() {
        Experiment experiment = Experiment.ofQuorate(1, Optional.empty());
        for (int event = 1; event < RecordingBuilder.MAX_EVENTS - 100; event++) {
            experiment.recording.watched("");
        }

        experiment.runUntil(RecordingBuilder.MAX_MILLIS);

        assertThat(experiment.finish().end()).isBetween(1.0, 60_000.0);
        assertThat(experiment.finish().halted()).contains("at most 200000 events");
    }
}
