package io.quorate.simulation.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulation.recording.RecordedWorker;
import io.quorate.simulation.recording.RecordedWorker.Role;
import io.quorate.simulation.recording.Recording;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that each lesson behaves as its text says, for several seeds. */
@ParameterizedClass
@ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 11})
@Tag("background")
class LessonTest {
    private final long seed;

    LessonTest(long seed) {
        this.seed = seed;
    }

    /** One side of a lesson. Stops are numbered from 1, as on the page. */
    private record Side(Recording film, List<Stop> stops) {
        List<RecordedWorker.ReplicaView> at(int stop) {
            return film.workers().values().stream()
                    .map(frames -> frames.stream()
                            .filter(frame -> frame.at() < stops.get(stop - 1).at())
                            .toList()
                            .getLast()
                            .scene())
                    .filter(view -> view.state() == RecordedWorker.State.UP
                            && view.copy().role() != Role.SPARE)
                    .map(RecordedWorker::copy)
                    .toList();
        }

        RecordedWorker.ReplicaView leaderAt(int stop) {
            return at(stop).stream()
                    .filter(RecordedWorker.ReplicaView::leads)
                    .findFirst()
                    .orElseThrow();
        }

        String responses() {
            return film.calls().stream().map(call -> call.answer().text()).collect(Collectors.joining(" "))
                    + film.verdict()
                            .breach()
                            .filter(breach -> breach.at() < stops.getLast().at())
                            .map(_ -> " WRONG")
                            .orElse("");
        }

        boolean hasLeaseAt(int stop) {
            return at(stop).stream()
                    .anyMatch(copy -> copy.leaseUntil() > stops.get(stop - 1).at());
        }

        List<String> said() {
            return film.remarks().stream()
                    .filter(remark -> remark.at() < stops.getLast().at())
                    .map(Recording.Remark::text)
                    .toList();
        }
    }

    private record Played(Side quorate, Side beside) {}

    private Played play(String name, String ofQuorate, String ofBeside) throws BadLinkException {
        Playback shown = Playback.of(new LabLink("lesson=" + name + "&seed=" + seed));
        Played played = new Played(
                new Side(shown.films().getFirst(), shown.stops()),
                new Side(shown.films().getLast(), shown.stops()));
        assertThat(played.quorate().responses()).matches(ofQuorate);
        assertThat(played.beside().responses()).matches(ofBeside);
        assertThat(played.quorate().film().halted()).isEmpty();
        assertThat(played.quorate().film().remarks())
                .noneMatch(remark -> remark.topic() == Recording.Remark.Topic.LOSS);
        assertThat(shown.stops()).as("every lesson asks a question").anyMatch(stop -> stop.right() >= 0);
        return played;
    }

    @Test
    void oneMachineIsUnavailableAndThreeDisagree() throws BadLinkException {
        Played played = play("copies", "ok rejected ok a=2 a=2", "ok rejected ok a=1 a=1 WRONG");

        assertThat(played.beside().at(2))
                .extracting(RecordedWorker.ReplicaView::value)
                .containsExactly("1");
        assertThat(played.beside().at(4))
                .extracting(RecordedWorker.ReplicaView::value)
                .containsExactly("1", "1", "1");
    }

    @Test
    void anAcknowledgedWriteVanishesFromEveryDiskOfThePrototype() throws BadLinkException {
        Played played = play("lose-a-write", "ok ok a=2", "ok ok a=1 WRONG");

        assertThat(played.quorate().at(5))
                .extracting(RecordedWorker.ReplicaView::value)
                .containsExactly("2", "2", "2");
        assertThat(played.beside().film().workers().values())
                .noneMatch(frames -> frames.getLast().scene().copy().value().equals("2"));
    }

    @Test
    void aLeaderWithoutAQuorumLosesAnAcknowledgedWrite() throws BadLinkException {
        Played played = play("two-of-three", "ok unknown a=1", "ok ok a=1 WRONG");

        assertThat(played.quorate().at(2))
                .filteredOn(copy -> copy.log().getLast().text().equals("a=2"))
                .extracting(RecordedWorker.ReplicaView::acks)
                .containsExactly(0);
    }

    @Test
    void aTermStopsALateMessage() throws BadLinkException {
        assertThat(play("term", "ok unknown ok a=3 a=3", "ok unknown ok a=2 a=3 WRONG")
                        .quorate()
                        .said())
                .anyMatch(text -> text.contains("is in term 2 and rejects"));
    }

    @Test
    void aDeposedLeaderRejectsReads() throws BadLinkException {
        assertThat(play("old-leader", "ok ok rejected", "ok ok a=1 WRONG")
                        .quorate()
                        .at(2))
                .filteredOn(RecordedWorker.ReplicaView::leads)
                .hasSize(2);
    }

    @Test
    void anElectionWaitsUntilTheLeaseExpires() throws BadLinkException {
        Played played = play("lease", "ok( a=1)+ ok rejected", "ok( a=1)+ ok a=1 WRONG");

        assertThat(played.quorate().at(2))
                .filteredOn(RecordedWorker.ReplicaView::holdsBack)
                .hasSize(2);
        assertThat(List.of(
                        played.quorate().hasLeaseAt(2),
                        played.quorate().hasLeaseAt(3),
                        played.beside().hasLeaseAt(3)))
                .containsExactly(true, false, true);
    }

    @Test
    void aStaleDiskLosesItsVote() throws BadLinkException {
        Played played = play("old-disk", "ok ok rejected a=2", "ok ok a=1 a=1 WRONG");

        assertThat(played.quorate().said()).anyMatch(text -> text.contains("its disk is stale"));
        assertThat(played.quorate().at(4))
                .extracting(RecordedWorker.ReplicaView::value)
                .containsExactly("2", "2", "2");
    }

    @Test
    void ofTwoUnknownWritesOneTakesEffect() throws BadLinkException {
        Played played = play("unknown", "ok unknown a=2 unknown a=2 a=2", "ok unknown a=2 unknown a=3 a=2 WRONG");

        assertThat(played.quorate().at(5))
                .flatMap(RecordedWorker.ReplicaView::log)
                .anyMatch(slot -> slot.text().equals("a=3") && slot.onDisk());
        assertThat(played.quorate().at(6))
                .flatMap(RecordedWorker.ReplicaView::log)
                .noneMatch(slot -> slot.text().equals("a=3"));
    }

    @Test
    void oneOfThreeReplicasRejectsReadsAndTwoServeAgain() throws BadLinkException {
        assertThat(play("two-lost", "ok ok rejected a=2", "ok ok a=1 a=1 WRONG")
                        .quorate()
                        .at(3))
                .hasSize(1);
    }

    @Test
    void aKeyStaysLockedUntilTheNextCoordinatorAbortsOrFinishesTheCommit() throws BadLinkException {
        String responses = "ok unknown z=1 a=1 ok z=3 a=3";
        Played played = play("transaction", responses, responses);
        Side coordinator = played.quorate();
        Side participant = played.beside();

        assertThat(participant.film().trace()).isEqualTo(coordinator.film().trace());
        assertThat(coordinator.at(3)).noneMatch(RecordedWorker.ReplicaView::leads);
        assertThat(participant.film().calls().get(2).until())
                .isGreaterThan(coordinator.stops().get(2).at());
        assertThat(coordinator.leaderAt(5).value()).isEqualTo("3");
        assertThat(IntStream.rangeClosed(1, 6).mapToObj(participant::leaderAt))
                .map(leader -> leader.value() + (leader.locked() ? " locked" : ""))
                .containsExactly("1", "1 locked", "1 locked", "1", "1 locked", "3");
    }

    @Test
    void bothStoresReplaceAStoppedWorkerWithinTenSeconds() throws BadLinkException {
        Played played = play("healing", "ok( a=1){4}", "ok( a=1){4}");

        for (Side side : List.of(played.quorate(), played.beside())) {
            assertThat(side.at(4)).extracting(RecordedWorker.ReplicaView::value).containsExactly("1", "1", "1");
            assertThat(side.stops().get(3).at() - side.stops().get(2).at()).isLessThan(10_000);
        }
    }

    @Test
    void writesAreFastAgainOnceTheSlowLeaderIsReplaced() throws BadLinkException {
        Played played = play("slow-disk", "(ok ){3,}(unknown )?(ok )*ok", "(ok )+ok");
        int sent = played.quorate().stops().get(2).at();

        assertThat(played.quorate().said()).anyMatch(text -> text.contains("is degraded"));
        assertThat(played.quorate().film().calls().getLast().until() - sent).isLessThan(400);
        assertThat(played.beside().film().calls().getLast().until() - sent).isGreaterThan(700);
    }
}
