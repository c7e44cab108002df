package io.quorate.client.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.client.Refusal;
import io.quorate.client.WatchEndedException;
import io.quorate.client.WatchOptions;
import io.quorate.client.call.ClientSettings;
import io.quorate.client.http.Address;
import io.quorate.client.http.LineStream.Line;
import io.quorate.client.http.StreamTransport;
import io.quorate.client.http.WireReply;
import io.quorate.client.http.WireRequest;
import io.quorate.client.http.WorkerReplies;
import io.quorate.client.protocol.Scope;
import io.quorate.client.routing.KnownWorker;
import io.quorate.client.routing.RouteTable;
import io.quorate.client.routing.Router;
import io.quorate.client.timing.Deadline;
import io.quorate.client.timing.VirtualTiming;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Watch reconnection under virtual time. */
class ResumingWatchTest {
    private static final Bytes PREFIX = Bytes.utf8("p/");
    private static final StreamTransport.OpenResult NOT_SENT = not(new WireReply.NotSent("refused"));
    private static final Line CUT = new Line.Ended("cut");

    /** One attempt to connect, and when. */
    private record Request(String worker, String target, long atMillis) {}

    private final VirtualTiming timing = new VirtualTiming();
    private final long beginNanos = timing.nanoTime();
    private final List<Request> requests = new ArrayList<>();
    private final List<Long> silences = new ArrayList<>();
    private final Deque<StreamTransport.OpenResult> script = new ArrayDeque<>();
    private int invalidations;
    private int streamsClosed;
    private int timesClosed;
    private Router.Routes known = RouteTable.of(List.of(worker("w1"), worker("w2"), worker("w3")));

    private static KnownWorker worker(String id) {
        return new KnownWorker(
                Optional.of(id), Address.parse("http://" + id + ":1").orElseThrow(), "");
    }

    /** Returns the next scripted result, repeating the last one. */
    private StreamTransport.OpenResult open(Address address, WireRequest request) {
        assertThat(request.headers()).containsEntry("Accept", "application/x-ndjson");
        requests.add(new Request(
                address.uri().getHost(),
                request.target(),
                TimeUnit.NANOSECONDS.toMillis(timing.nanoTime() - beginNanos)));
        return script.size() > 1 ? script.removeFirst() : script.getFirst();
    }

    private final class ThreeWorkers implements Router {
        @Override
        public Routes routes(Deadline deadline) {
            return known;
        }

        @Override
        public void invalidate() {
            invalidations++;
        }
    }

    private ResumingWatchTest opens(Line... lines) {
        script.add(new StreamTransport.OpenResult.Lines(
                new ScriptedLines(List.of(lines), silences::add, () -> streamsClosed++)));
        return this;
    }

    private ResumingWatchTest responses(StreamTransport.OpenResult... openings) {
        script.addAll(List.of(openings));
        return this;
    }

    private static StreamTransport.OpenResult not(WireReply reply) {
        return new StreamTransport.OpenResult.Failed(reply);
    }

    private static Line line(String json) {
        return new Line.Complete(Bytes.utf8(json));
    }

    private static Line alive(int position) {
        return line("{\"event\":\"heartbeat\",\"position\":\"at-" + position + "\"}");
    }

    private static Line deleted(int position) {
        return line(("{\"event\":\"delete\",\"key\":\"p/k\",\"revision\":\"1-%d\",\"timeMillis\":5,\"partition\":0,"
                        + "\"position\":\"at-%d\"}")
                .formatted(position, position));
    }

    private ResumingWatch run(WatchOptions options) {
        ClientSettings settings = new ClientSettings(
                Duration.ofSeconds(5), Duration.ZERO, Duration.ofMillis(2_500), 8, 10, 1_000, "", Optional.empty());
        StreamTransport transport = (address, request, timeoutMillis, maxBody, maxLine) -> {
            assertThat(timeoutMillis).isBetween(1L, 2_500L);
            assertThat(maxLine).isEqualTo(8_000);
            return open(address, request);
        };
        return new ResumingWatch(
                new ResumingWatch.Context(new ThreeWorkers(), transport, settings),
                timing,
                Scope.DEFAULT,
                options,
                _ -> timesClosed++);
    }

    private ResumingWatch run() {
        return run(WatchOptions.of(PREFIX));
    }

    private static List<String> positions(ResumingWatch run, int events) throws InterruptedException {
        List<String> positions = new ArrayList<>();
        for (int i = 0; i < events; i++) {
            positions.add(run.take().orElseThrow().position());
        }
        return positions;
    }

    private static WatchEndedException end(ResumingWatch run) {
        return catchThrowableOfType(WatchEndedException.class, run::take);
    }

    private List<String> workersContacted() {
        return requests.stream().map(Request::worker).toList();
    }

    @Test
    void aBrokenConnectionResumesOnTheNextWorkerFromTheLastPosition() throws InterruptedException {
        opens(alive(0), deleted(1), deleted(2), CUT).opens(alive(2), CUT).opens(alive(2), deleted(3), deleted(4));

        assertThat(positions(run(), 7)).containsExactly("at-0", "at-1", "at-2", "at-2", "at-2", "at-3", "at-4");
        assertThat(requests)
                .extracting(Request::target)
                .containsExactly(
                        "/watch?prefix=p%2F&values=true",
                        "/watch?prefix=p%2F&values=true&from=at-2", "/watch?prefix=p%2F&values=true&from=at-2");
        assertThat(workersContacted()).containsExactly("w1", "w2", "w3");
        assertThat(streamsClosed).isEqualTo(2);
        assertThat(invalidations).isEqualTo(2);
    }

    @Test
    void theStartPositionAndValuesOptionAreSent() throws InterruptedException {
        opens(alive(7));
        run(WatchOptions.of(Bytes.EMPTY).from("a+b").withoutValues()).take();
        assertThat(requests).extracting(Request::target).containsExactly("/watch?prefix=&values=false&from=a%2Bb");
    }

    @Test
    void aConnectionIdleForFifteenSecondsIsClosed() throws InterruptedException {
        opens(alive(0), new Line.Ended("nothing came")).opens(alive(0));

        assertThat(positions(run(), 2)).hasSize(2);
        assertThat(silences).containsOnly(15_000L);
        assertThat(workersContacted()).containsExactly("w1", "w2");
    }

    @Test
    void backoffGrowsUntilAConnectionDeliversASecondLine() throws InterruptedException {
        opens(alive(0), CUT).opens(alive(0), CUT).opens(alive(0), CUT).opens(alive(0), deleted(1), CUT);
        opens(alive(1));

        positions(run(), 6);
        assertThat(requests).extracting(Request::atMillis).containsExactly(0L, 10L, 30L, 70L, 80L);
    }

    @Test
    void aStartedWatchRetriesIndefinitely() throws InterruptedException {
        opens(alive(0), CUT);
        for (int i = 0; i < 300; i++) {
            responses(i % 2 == 0 ? NOT_SENT : not(WorkerReplies.problem(Problem.NO_LEADER)));
        }
        opens(alive(0), deleted(1));

        assertThat(positions(run(), 3)).containsExactly("at-0", "at-0", "at-1");
        assertThat(requests).hasSize(302);
    }

    @Test
    void retryAfterIsHonored() throws InterruptedException {
        responses(not(WorkerReplies.problem(Problem.OVERLOADED, "not_applied", Map.of("Retry-After", "2"))))
                .opens(alive(0));

        run().take();
        assertThat(requests).extracting(Request::atMillis).containsExactly(0L, 2_010L);
    }

    @ParameterizedTest
    @EnumSource(names = {"POSITION_GONE", "BAD_REQUEST"})
    void aNonRetryableErrorEndsTheWatch(Problem problem) {
        responses(not(WorkerReplies.problem(problem)));

        WatchEndedException end = end(run(WatchOptions.of(PREFIX).from("old")));
        assertThat(end.why()).isEqualTo(WorkerReplies.refusal(problem));
        assertThat(end.position()).contains("old");
        assertThat(requests).hasSize(1);
    }

    @Test
    void aProblemEventEndsTheWatchOrCausesAReconnect() throws InterruptedException {
        opens(alive(0), problem(Problem.OVERLOADED)).opens(alive(0), deleted(1), problem(Problem.POSITION_GONE));
        ResumingWatch run = run();

        positions(run, 3);
        WatchEndedException end = end(run);
        assertThat(end.why().is(Problem.POSITION_GONE)).isTrue();
        assertThat(end.position()).contains("at-1");
        assertThat(run.take()).isEmpty();
        assertThat(timesClosed).isPositive();
        assertThat(streamsClosed).isEqualTo(2);
    }

    private static Line problem(Problem problem) {
        return line("{\"event\":\"problem\","
                + WorkerReplies.problemBody(problem, "not_applied").substring(1));
    }

    @Test
    void anUnreachableClusterFailsAfterOneRound() {
        responses(NOT_SENT);
        assertThat(end(run()).why()).isEqualTo(Refusal.unreached("refused"));
        assertThat(workersContacted()).containsExactly("w1", "w2", "w3");
    }

    @Test
    void havingNoWorkersFailsImmediatelyUnlessThatMayChange() {
        known = new Router.Unavailable("no map", false);
        assertThat(end(run()).why()).isEqualTo(Refusal.unreached("no map"));
        assertThat(timing.nanoTime()).isEqualTo(beginNanos);
    }

    @Test
    void aWatchThatDoesNotStartByTheDeadlineFails() {
        responses(not(WorkerReplies.problem(Problem.NO_LEADER)));
        ResumingWatch run = run();
        timing.pass(60_000);

        assertThat(end(run).why()).isEqualTo(WorkerReplies.refusal(Problem.NO_LEADER));
        assertThat(requests.getFirst().atMillis()).isEqualTo(60_000);
        assertThat(requests.getLast().atMillis()).isBetween(63_000L, 65_000L);
    }

    @Test
    void anOversizedLineEndsTheWatchAndAnUnknownEventIsSkipped() throws InterruptedException {
        opens(alive(0), line("{\"event\":\"later\",\"position\":\"at-1\"}"), new Line.TooLong(8_000));
        ResumingWatch run = run();
        positions(run, 1);
        WatchEndedException end = end(run);
        assertThat(end.why().is(Problem.VALUE_TOO_LARGE)).isTrue();
        assertThat(end.position()).contains("at-0");
    }

    @Test
    void aMalformedLineEndsTheWatch() {
        opens(line("<html>"));
        assertThat(end(run()).why().is(Problem.INTERNAL)).isTrue();
    }

    @Test
    void aClosedWatchReleasesItsConnectionAndHasNoMoreEvents() throws InterruptedException {
        opens(alive(0), deleted(1));
        ResumingWatch run = run();
        positions(run, 1);
        run.close();

        assertThat(run.take()).isEmpty();
        assertThat(streamsClosed).isEqualTo(1);
        assertThat(timesClosed).isEqualTo(1);
    }

    @Test
    void aWorkersErrorIsRetainedAfterConnectionFailures() {
        responses(not(WorkerReplies.problem(Problem.NO_LEADER, "not_applied", Map.of())), NOT_SENT);

        assertThat(end(run()).why().problem()).contains(Problem.NO_LEADER);
    }
}
