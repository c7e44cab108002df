package io.quorate.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.KeyChange;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.api.WatchOutcome;
import io.quorate.api.WatchRequest;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.key.Database;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.key.Numbering;
import io.quorate.platform.threads.Waiting;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Watches over real connections. */
class WatchHttpTest {
    private static final int PARTITIONS = 2;

    private final HttpFixture fixture = new HttpFixture();
    private final FakeWorkerService worker = new FakeWorkerService("w1");
    private final int port = fixture.worker(worker);
    private final HttpClient client = HttpClient.newHttpClient();
    private final List<String> lines = new CopyOnWriteArrayList<>();

    WatchHttpTest() {
        worker.map = new ClusterMap(3, Optional.empty(), PARTITIONS, 3, 2, Map.of(), Map.of());
    }

    @AfterEach
    void close() {
        client.shutdownNow();
        fixture.close();
    }

    private HttpRequest request(String target, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://localhost:" + port + target));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return request.build();
    }

    private CompletableFuture<HttpResponse<Stream<String>>> watch(String target, String... headers) {
        return client.sendAsync(request(target, headers), BodyHandlers.ofLines());
    }

    private void collect(CompletableFuture<HttpResponse<Stream<String>>> answer) {
        var _ = answer.thenAcceptAsync(response -> response.body().forEach(lines::add));
    }

    private static void done(FakeWorkerService.Watch watch, List<KeyChange> changes, long upTo) {
        watch.callback().accept(new WatchOutcome.Changes(changes, new Revision(3, upTo), "w1"));
    }

    /** Completes the partition's pending watch request on the event loop. */
    private void response(int partition, List<KeyChange> changes, long upTo) {
        Waiting.until(() -> waits(partition).isPresent());
        FakeWorkerService.Watch watch = waits(partition).orElseThrow();
        worker.watches.remove(watch);
        onLoop(() -> done(watch, changes, upTo));
    }

    private void refuse(int partition, Problem problem) {
        Waiting.until(() -> waits(partition).isPresent());
        FakeWorkerService.Watch watch = waits(partition).orElseThrow();
        worker.watches.remove(watch);
        onLoop(() -> watch.callback().accept(new WatchOutcome.NotServed(problem, "so it is")));
    }

    private Optional<FakeWorkerService.Watch> waits(int partition) {
        return List.copyOf(worker.watches).stream()
                .filter(watch -> watch.request().partition() == partition)
                .findFirst();
    }

    /** Waits until the open watch has polled every partition, so that no late poll is taken for the next watch's. */
    private void discardPolls() {
        Waiting.until(() -> worker.watches.size() == PARTITIONS);
        worker.watches.clear();
    }

    private void onLoop(Runnable step) {
        fixture.onWorkerLoop(step);
    }

    private void begin() {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            response(partition, List.of(), 10);
        }
    }

    private static KeyChange put(String key, long index, int item) {
        Record record = Record.of(Value.json("v" + index), new Revision(3, index), 0, Record.NEVER);
        return new KeyChange.Put(Bytes.utf8(key), record, item, 1_000);
    }

    private String line(int number) {
        Waiting.until(() -> lines.size() > number);
        return lines.get(number);
    }

    @Test
    void theHeadersAreSentOnceEveryPartitionHasReportedItsPosition() {
        var answer = watch("/watch");
        response(0, List.of(), 10);
        Waiting.until(() -> waits(1).isPresent());
        assertThat(answer).isNotDone();
        response(1, List.of(), 10);
        HttpResponse<Stream<String>> response = answer.join();
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.headers().firstValue("Content-Type")).contains("text/event-stream");
        assertThat(response.headers().firstValue("Cache-Control")).contains("no-store");
        assertThat(response.headers().firstValue("Vary")).contains("accept");
        assertThat(response.headers().firstValue("X-Accel-Buffering")).contains("no");
    }

    private static KeyChange deleted(int database, String name, int item) {
        Bytes key = Numbering.DEFAULT.database(database).stored(Bytes.utf8(name));
        return new KeyChange.Deleted(key, new Revision(3, 11), item, 1_000);
    }

    @Test
    void aWatchPassesOverTheChangesOfOtherDatabases() {
        collect(watch("/watch", "Accept", "application/x-ndjson"));
        begin();
        response(0, List.of(deleted(1, "other", 0)), 11);
        response(0, List.of(deleted(2, "other", 0), deleted(0, "", 1)), 12);

        assertThat(line(1)).startsWith("{\"event\":\"delete\",\"key\":\"\",");
        assertThat(worker.watches)
                .isNotEmpty()
                .allMatch(each -> each.request()
                        .prefix()
                        .equals(KeyPrefix.of(Database.SHARDED).encode()));
    }

    @Test
    void aWatchOfOneDatabasePollsItsPartitionAndShowsNames() {
        int partition = Numbering.DEFAULT.database(1).partition(worker.map.partitioning());
        collect(watch("/watch?db=1&prefix=k", "Accept", "application/x-ndjson"));
        response(partition, List.of(), 10);
        response(partition, List.of(deleted(1, "k", 0)), 11);

        assertThat(line(1)).startsWith("{\"event\":\"delete\",\"key\":\"k\",");
        assertThat(waits(1 - partition)).isEmpty();
    }

    @Test
    void aWatchOfAllDatabasesSaysWhereEachChangeIs() {
        collect(watch("/watch?db=all", "Accept", "application/x-ndjson"));
        begin();
        response(0, List.of(deleted(7, "k", 0), deleted(0, "k", 1)), 11);

        assertThat(line(1)).contains("\"db\":7,\"key\":\"k\"");
        assertThat(line(2)).contains("\"db\":0,\"key\":\"k\"");
    }

    @Test
    void changesAreEventsWithThePositionAsTheirId() {
        collect(watch("/watch?prefix=k"));
        begin();
        assertThat(line(0)).isEqualTo(": heartbeat");
        assertThat(line(1)).startsWith("id: ");
        assertThat(line(2)).isEmpty();
        response(
                1,
                List.of(
                        put("k1", 11, 0),
                        new KeyChange.Deleted(Bytes.utf8("k2"), new Revision(3, 12), 0, 1_001),
                        new KeyChange.Expired(Bytes.utf8("k3"), new Revision(3, 12), 1, 1_001)),
                12);
        assertThat(line(3)).startsWith("id: ").isNotEqualTo(line(1));
        assertThat(line(4)).isEqualTo("event: put");
        assertThat(line(5))
                .isEqualTo("data: {\"key\":\"k1\",\"value\":\"v11\",\"revision\":\"3-11\",\"timeMillis\":1000,"
                        + "\"partition\":1}");
        assertThat(line(8)).isEqualTo("event: delete");
        assertThat(line(9))
                .isEqualTo("data: {\"key\":\"k2\",\"revision\":\"3-12\",\"timeMillis\":1001,\"partition\":1}");
        assertThat(line(12)).isEqualTo("event: expire");
        Waiting.until(() -> waits(1).isPresent());
        assertThat(waits(1).orElseThrow().request())
                .returns(Optional.of(new Revision(3, 12)), WatchRequest::after)
                .returns(Bytes.utf8("k"), WatchRequest::prefix);
    }

    @Test
    void aWatchResumesFromTheParameterOrLastEventId() {
        collect(watch("/watch?values=false", "Accept", "application/x-ndjson"));
        begin();
        response(0, List.of(put("a", 11, 0), put("b", 11, 1)), 11);
        String first = line(1);
        assertThat(first).startsWith("{\"event\":\"put\",\"key\":\"a\",\"revision\":\"3-11\"");
        String position = first.replaceAll(".*\"position\":\"([^\"]*)\".*", "$1");
        discardPolls();

        collect(watch("/watch?from=" + position));
        Waiting.until(() -> waits(0).isPresent());
        assertThat(waits(0).orElseThrow().request())
                .returns(Optional.of(new Revision(3, 11)), WatchRequest::after)
                .returns(1, WatchRequest::items);
        discardPolls();

        collect(watch("/watch", "Last-Event-ID", position));
        Waiting.until(() -> waits(0).isPresent());
        assertThat(waits(0).orElseThrow().request().items()).isEqualTo(1);
    }

    @Test
    void aLostPositionIsAnErrorResponseBeforeTheStreamAndAnEventAfterwards() {
        var answer = watch("/watch");
        refuse(0, Problem.POSITION_GONE);
        HttpResponse<Stream<String>> response = answer.join();
        assertThat(response.statusCode()).isEqualTo(410);
        assertThat(response.body().findFirst().orElseThrow()).contains("urn:quorate:problem:position-gone");
        Waiting.until(() -> waits(1).isPresent());
        worker.watches.clear();

        collect(watch("/watch", "Accept", "application/x-ndjson"));
        begin();
        refuse(1, Problem.POSITION_GONE);
        assertThat(line(1)).startsWith("{\"event\":\"problem\"").contains("position-gone", "\"status\":410");
    }

    @Test
    void aFailedPollIsRetriedTransparently() {
        collect(watch("/watch", "Accept", "application/x-ndjson"));
        begin();
        refuse(1, Problem.NO_LEADER);
        response(1, List.of(put("a", 11, 0)), 11);
        assertThat(line(1)).contains("\"event\":\"put\"");
    }

    @Test
    void endsAfterItsDuration() throws IOException, InterruptedException {
        var response = watch("/watch?duration=1ms", "Accept", "application/x-ndjson");
        begin();
        List<String> all = response.join().body().toList();
        assertThat(all).hasSize(2).allMatch(line -> line.startsWith("{\"event\":\"heartbeat\""));
    }

    @Test
    void aSlowClientBlocksOnlyItsOwnWatch() throws IOException, InterruptedException {
        HttpResponse<InputStream> slow =
                startedAfter(client.sendAsync(request("/watch"), BodyHandlers.ofInputStream()));
        String large = "v".repeat(1_000_000);
        Record record = Record.of(Value.json(large), new Revision(3, 11), 0, Record.NEVER);
        int taken = 0;
        for (long index = 11; index < 60 && (taken == 0 || held(0)); index++, taken++) {
            response(0, List.of(new KeyChange.Put(Bytes.utf8("k"), record, 0, 1)), index);
        }
        assertThat(taken)
                .as("MB buffered by the connection, the kernel and the watch")
                .isBetween(1, 15);
        assertThat(HttpFixture.send(port, "GET", "/health").status()).isEqualTo(200);
        slow.body().close();
    }

    private HttpResponse<InputStream> startedAfter(CompletableFuture<HttpResponse<InputStream>> response) {
        begin();
        return response.join();
    }

    /** Watches briefly for another poll of the partition. */
    private boolean held(int partition) {
        long end = System.nanoTime() + 1_000_000_000L;
        while (System.nanoTime() < end) {
            if (waits(partition).isPresent()) {
                return true;
            }
            Thread.onSpinWait();
        }
        return false;
    }

    @Test
    void invalidRequestsAreExplained() throws IOException {
        assertThat(HttpFixture.send(port, "GET", "/watch?from=nowhere").status())
                .isEqualTo(400);
        assertThat(HttpFixture.send(port, "GET", "/watch?values=perhaps").status())
                .isEqualTo(400);
        assertThat(HttpFixture.send(port, "GET", "/watch?duration=soon").status())
                .isEqualTo(400);
        assertThat(HttpFixture.send(port, "GET", "/watch?to=x").status()).isEqualTo(400);
        assertThat(HttpFixture.send(port, "POST", "/watch").header("Allow")).contains("GET");
        worker.map = ClusterMap.EMPTY;
        assertThat(HttpFixture.send(port, "GET", "/watch").status()).isEqualTo(503);
    }

    @Test
    void aClusterWithTooManyPartitionsIsWatchedByTag() throws IOException {
        worker.map = new ClusterMap(3, Optional.empty(), 4_096, 3, 2, Map.of(), Map.of());
        assertThat(HttpFixture.send(port, "GET", "/watch").json().path("detail").asString(""))
                .contains("at most 1024");
        var _ = watch("/watch?prefix=%7Ba%7D/");
        Waiting.until(() -> worker.watches.size() == 1);
    }
}
