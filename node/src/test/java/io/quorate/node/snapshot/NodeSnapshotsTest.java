package io.quorate.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Consistency;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Problem;
import io.quorate.api.ReadOutcome;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.ScanOutcome;
import io.quorate.api.Value;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.WorkerAddress;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.port.WorkerService;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.core.wire.CopyCommandsV1;
import io.quorate.node.directory.TestDirectories;
import io.quorate.platform.failure.StartupException;
import io.quorate.resp.execution.SnapshotLink;
import io.quorate.resp.execution.Snapshots.AtShutdown;
import io.quorate.transfer.load.FoundFiles;
import io.quorate.transfer.load.RedisFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The cluster has one key, whose value names the number of its changes. */
@Timeout(60)
class NodeSnapshotsTest {
    private static final ReadOutcome.Served SERVED =
            new ReadOutcome.Served("", "leader", Consistency.LINEARIZABLE, Revision.NONE);

    @TempDir
    Path directory;

    private final AtomicLong changes = new AtomicLong();
    private final SnapshotLink link = new SnapshotLink();

    /** Whether the file had its name while each snapshot was read. */
    private final List<Boolean> hadFile = new CopyOnWriteArrayList<>();

    private volatile Optional<Problem> problem = Optional.empty();
    private volatile CompletableFuture<Boolean> leader = CompletableFuture.completedFuture(true);
    private Path dump;
    private NodeSnapshots snapshots;

    @BeforeEach
    void start() throws Exception {
        dump = directory.resolve("dump.rdb");
        WorkerService service = (WorkerService) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {WorkerService.class},
                (self, method, arguments) -> switch (method.getName()) {
                    case "as" -> self;
                    case "knowsRedisConfig" -> true;
                    case "map" ->
                        new ClusterMap(
                                1, Optional.empty(), 1, 3, 1, Map.of(), Map.of("w1", new WorkerAddress("a", "b")));
                    default -> leader.thenRun(() -> send((ClientRequest) arguments[0], arguments[2]));
                });
        link.add("w1", new SnapshotLink.Loop(Runnable::run, service, () -> RedisConfig.NONE, changes::get, () -> {}));
        snapshots = open(0);
    }

    private SnapshotFile file() throws IOException, StartupException {
        Path data = directory.resolve("quorate");
        return new SnapshotFile(RedisFiles.in(directory), TestDirectories.node(data), TestDirectories.state(data));
    }

    private NodeSnapshots open(long reserveBytes) throws IOException, StartupException {
        NodeSnapshots opened = new NodeSnapshots(link, file(), directory.resolve("quorate"), reserveBytes);
        opened.open();
        return opened;
    }

    @SuppressWarnings("unchecked")
    private void send(ClientRequest request, Object callback) {
        ((Consumer<ClientReply>) callback).accept(reply(request));
    }

    private ClientReply reply(ClientRequest request) {
        if (!(request instanceof ClientRequest.Redis(RedisBatch batch))) {
            return new ClientReply.Read(new ReadOutcome.Missing(SERVED));
        }
        Reply reply = Reply.OK;
        if (batch.command().keyword(0).equals(CopyCommandsV1.AT)) {
            hadFile.add(Files.exists(dump));
            if (problem.isPresent()) {
                return request.rejected(problem.get(), "the leader has failed");
            }
            Value value = Value.raw(Bytes.utf8("version " + changes), Value.OCTET_STREAM);
            var key = new KeyedRecord(Bytes.utf8("key"), Record.of(value, Revision.NONE, 0, Record.NEVER));
            reply = CopyCommandsV1.encode(new ScanOutcome.Page(List.of(key), 1, Optional.empty(), SERVED));
        }
        return new ClientReply.Executed(new RedisOutcome.Done(List.of(reply), 0, 0, false));
    }

    private void saveAndWrite() {
        assertThat(snapshots.save().join()).isEmpty();
        changes.incrementAndGet();
    }

    private void stop() {
        snapshots.beforeStop(true);
        snapshots.afterStop();
    }

    private String content() throws Exception {
        return Files.readString(dump, StandardCharsets.ISO_8859_1);
    }

    @Test
    void aShutdownRenamesAnOutdatedFileBeforeItSaves() throws Exception {
        saveAndWrite();
        stop();

        assertThat(content()).contains("version 1");
        assertThat(hadFile).containsExactly(false, false);
        assertThat(directory).isDirectoryNotContaining("glob:**.{outdated,tmp}*");
    }

    @Test
    void aShutdownKeepsACurrentFileWithoutSaving() {
        assertThat(snapshots.save().join()).isEmpty();
        stop();

        assertThat(dump).exists();
        assertThat(hadFile).hasSize(1);
    }

    @Test
    void aShutdownWithoutASaveLeavesNoOutdatedFile() {
        saveAndWrite();
        snapshots.atShutdown(AtShutdown.NOSAVE);
        stop();

        assertThat(dump).doesNotExist();
    }

    @Test
    void aWriteAfterTheLastSaveTakesItsNameAway() throws Exception {
        Path manifest = takeOver();
        saveAndWrite();
        snapshots.beforeStop(true);
        changes.incrementAndGet();
        snapshots.afterStop();

        assertThat(dump).doesNotExist();
        assertThat(manifest).content().doesNotContain(FoundFiles.GUARD_BASE);
    }

    /** {@code redis-cli shutdown} returns when the worker closes its connections. */
    @Test
    void theDirectoryIsReadyForRedisOrARestoreBeforeTheWorkerStops() throws Exception {
        Path manifest = takeOver();
        saveAndWrite();
        snapshots.beforeStop(true);
        assertThat(manifest).content().contains(FoundFiles.GUARD_BASE);

        Files.writeString(dump, "restored");
        snapshots.afterStop();
        assertThat(file().wasCurrent()).isTrue();
    }

    @Test
    void theFirstSnapshotOfANewNodeKeepsRedisFromStartingUntilTheShutdown() {
        Path manifest = RedisFiles.in(directory).manifest();
        saveAndWrite();
        assertThat(manifest).content().startsWith(FoundFiles.GUARD);

        stop();
        assertThat(manifest).content().contains(FoundFiles.GUARD_BASE);
    }

    @Test
    void appendOnlyFilesThatWerePutBackSurviveASaveAndTheShutdown() throws Exception {
        RedisFiles files = RedisFiles.in(directory);
        Files.writeString(takeOver(), "# " + FoundFiles.GUARD + "\n" + files.guardBaseLine());
        Files.writeString(files.guardBase(), "restored");
        saveAndWrite();
        stop();

        assertThat(files.guardBase()).hasContent("restored");
    }

    @Test
    void aStartEndsTheRecordedShutdownWhenItServes() throws Exception {
        saveAndWrite();
        stop();
        open(0);

        assertThat(file().wasCurrent()).isFalse();
    }

    @Test
    void instancesThatShareADirectoryLeaveDifferentBaseFiles() throws Exception {
        for (String name : List.of("a", "b")) {
            RedisDirectory instance = new RedisDirectory(
                    new RedisFiles(directory, name + ".rdb", Optional.of(true), name + ".aof", "appendonlydir", true));
            instance.refuseRedis(false);
            instance.admitRedis(Files.writeString(directory.resolve(name + ".rdb"), name));
        }

        Path manifest = directory.resolve("appendonlydir/a.aof.manifest");
        String base = Files.readAllLines(manifest).getLast().split(" ", -1)[1];
        assertThat(manifest.resolveSibling(base)).hasContent("a");
    }

    /** Returns the manifest that keeps a Redis from starting. */
    private Path takeOver() throws Exception {
        Files.createFile(
                Files.createDirectory(directory.resolve("redis-files-1")).resolve("dump.rdb"));
        snapshots = open(0);
        return directory.resolve("appendonlydir/appendonly.aof.manifest");
    }

    @Test
    void aShutdownLeavesAFileThatSomebodyHasPutBack() throws Exception {
        saveAndWrite();
        Files.writeString(dump, "restored");
        stop();

        assertThat(dump).hasContent("restored");
    }

    @Test
    void aFailureShowsInTheStatusAndLeavesNoOutdatedFile() {
        saveAndWrite();
        Instant saved = snapshots.status().lastSave();
        problem = Optional.of(Problem.POSITION_GONE);

        assertThat(snapshots.save().join().orElseThrow()).contains("lost its snapshot");
        assertThat(hadFile).as("attempts").hasSizeGreaterThan(16);
        assertThat(snapshots.status().hasFailed()).isTrue();
        assertThat(snapshots.status().lastSave()).isEqualTo(saved);
        assertThat(directory.toFile().list())
                .containsExactlyInAnyOrder("dump.rdb.outdated", "quorate", "appendonly.aof", "appendonlydir");
    }

    @Test
    void aSaveLeavesTheReserveOfTheDiskWithoutWaitingForTheWorker() throws Exception {
        leader = new CompletableFuture<>();

        assertThat(open(directory.toFile().getTotalSpace()).save().join().orElseThrow())
                .contains("DISK_RESERVE");
        assertThat(directory.toFile().list()).containsExactly("quorate");
    }

    @Test
    void aBackgroundSaveIsInProgressAtOnceAndEndsInALaterSecond() {
        saveAndWrite();
        long before = snapshots.status().lastSave().getEpochSecond();
        leader = new CompletableFuture<>();

        assertThat(snapshots.saveInBackground()).isTrue();
        assertThat(snapshots.status().running()).isPresent();
        assertThat(snapshots.saveInBackground()).isFalse();

        leader.complete(true);
        // It waits for the same thread.
        snapshots.afterStop();
        assertThat(snapshots.status().lastSave().getEpochSecond()).isGreaterThan(before);
        assertThat(snapshots.status().running()).isEmpty();
    }

    @Test
    void aTransferHasItsLengthFirstAndLeavesNoFile() {
        ByteArrayOutputStream socket = new ByteArrayOutputStream();

        assertThat(snapshots.send(false, bytes -> socket.write(bytes.toArray())).join())
                .isEmpty();

        String[] reply = socket.toString(StandardCharsets.ISO_8859_1).split("\r\n", 2);
        assertThat(reply[0].strip()).isEqualTo("$" + reply[1].length());
        assertThat(reply[1]).startsWith("REDIS").contains("version 0");
        assertThat(directory.toFile().list()).containsExactly("quorate");
    }
}
