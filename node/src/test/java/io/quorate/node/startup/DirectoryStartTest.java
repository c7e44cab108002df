package io.quorate.node.startup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.redis.Reply;
import io.quorate.node.config.Role;
import io.quorate.node.directory.DataDirectory;
import io.quorate.node.directory.LegacyLayout;
import io.quorate.node.directory.NodeIdentity;
import io.quorate.node.directory.NodeState;
import io.quorate.node.directory.NodeState.Section;
import io.quorate.node.directory.TestDirectories;
import io.quorate.platform.failure.StartupException;
import io.quorate.transfer.load.RedisFiles;
import io.quorate.transfer.load.SizeCheck;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts a node, without its parts, on what earlier starts and operators have left. Its data is one word in a file. */
class DirectoryStartTest {
    private static final SizeCheck NO_LIMIT = new SizeCheck(() -> Optional.of(RedisConfig.NONE), Optional::empty);

    @TempDir
    private Path root = Path.of("");

    private Path home = Path.of("");
    private DirectoryStart.@Nullable Prepared running;
    private Path data = Path.of("");

    @BeforeEach
    void createFiles() throws IOException {
        home = Files.createDirectory(root.resolve("d"));
        for (String word : List.of("old", "other")) {
            Files.write(root.resolve(word + ".rdb"), snapshot(word));
        }
        // It was begun in September 2017.
        String dated = new String(snapshot("dated"), StandardCharsets.ISO_8859_1)
                .replace("REDIS0009", "REDIS0009\u00fa\5ctime\u00c2\0\0\u00b0Y");
        Files.writeString(root.resolve("dated.rdb"), dated, StandardCharsets.ISO_8859_1);
        // What a graceful shutdown leaves for a Redis with appendonly yes.
        Path left = Files.createDirectory(root.resolve("appendonlydir"));
        Files.write(left.resolve("quorate-snapshot.appendonly.aof.rdb"), snapshot("left"));
        Files.writeString(
                left.resolve("appendonly.aof.manifest"),
                "# Quorate has the data\nfile quorate-snapshot.appendonly.aof.rdb seq 1 type b\n");
        Files.writeString(root.resolve("newer.rdb"), "REDIS0018");
        Files.writeString(root.resolve("log.aof"), "*3\r\n$3\r\nSET\r\n$3\r\nlog\r\n$1\r\nv\r\n");
    }

    private static byte[] snapshot(String key) {
        return ("REDIS0009\0" + (char) key.length() + key + "\1v\u00ff" + "\0".repeat(8))
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    /** @param words {@code serve} or {@code redis}, and its options */
    private NodeHome home(List<String> words) {
        Optional<Path> chosen = words.stream()
                .filter(word -> word.startsWith("@"))
                .map(word -> root.resolve(word.substring(1)))
                .findFirst();
        RedisFiles usual = RedisFiles.in(home);
        RedisFiles files = new RedisFiles(
                home,
                words.contains("x.rdb") ? "x.rdb" : usual.dbFilename(),
                Optional.of(words.contains("aof")),
                usual.appendFilename(),
                usual.appendDirname(),
                true);
        return words.contains("serve")
                ? new NodeHome(chosen.orElse(home), RedisFiles.in(chosen.orElse(home)), chosen.isPresent())
                : new NodeHome(chosen.orElse(files.dataDirectory()), files, chosen.isPresent());
    }

    /** Like a node that has only waited so far, one without data decides again whether it creates a cluster. */
    private static NodeIdentity identify(DataDirectory directory, NodeState state, boolean joins) throws IOException {
        NodeIdentity node = NodeIdentity.of(state)
                .filter(stored -> stored.isFounder() || Files.exists(directory.identity()))
                .orElseGet(() -> NodeIdentity.create(Optional.empty(), !joins));
        node.store(state);
        return node;
    }

    /** Leaves what release 0.6.0 has after serving the data "released". */
    private void release(Path directory) throws Exception {
        TestDirectories.register(LegacyLayout.paths(directory), 5);
        NodeIdentity.create(Optional.empty(), true).store(NodeState.read(LegacyLayout.paths(directory)));
        data = Files.writeString(directory.resolve("worker/.quorate/data"), "released");
    }

    /** With {@code fails}, the worker never registers; with {@code dies}, the load never ends. */
    private void start(List<String> words) throws Exception {
        DirectoryStart.Prepared start;
        try (DirectoryStart locked = DirectoryStart.lock(home(words))) {
            start = locked.prepare((directory, state) -> identify(directory, state, words.contains("join")));
        }
        running = start;
        Files.createDirectories(start.directory().metadata());
        data = start.directory().worker().resolve("data");
        if (!words.contains("fails") && Files.notExists(data)) {
            TestDirectories.register(start.directory(), 6);
            Files.writeString(data, words.contains("dies") ? "partial" : "empty");
        }
        if (start.load().isPresent() && !words.contains("fails") && !words.contains("dies")) {
            List<String> keys = new ArrayList<>();
            start.load()
                    .get()
                    .run(
                            batch -> CompletableFuture.completedFuture(batch.stream()
                                    .map(command -> {
                                        if (command.argv().getFirst().toString().equals("SET")) {
                                            keys.add(command.argv().get(1).toString());
                                        }
                                        return Reply.OK;
                                    })
                                    .toList()),
                            Optional.empty(),
                            NO_LIMIT,
                            false);
            Files.writeString(data, Files.readString(data).replace("empty", "") + String.join("+", keys));
        }
        if (!words.contains("fails") && !words.contains("dies")) {
            start.snapshot().record(false);
        }
    }

    private void shell(String script) throws Exception {
        String tick = "touch t0; until touch t1; [ -n \"$(find t1 -newer t0)\" ]; do :; done; ";
        Process shell = new ProcessBuilder("sh", "-ec", tick + script)
                .directory(root.toFile())
                .start();
        assertThat(shell.waitFor()).as(script).isZero();
    }

    /** Returns the node's data after the steps, or why the last of them has failed. */
    private String run(String steps) throws Exception {
        String refusal = "";
        for (String step : steps.split("; ", -1)) {
            List<String> words = List.of(step.split(" ", -1));
            assertThat(refusal.isEmpty() || words.contains("follow") || words.contains("refused"))
                    .as(refusal)
                    .isTrue();
            String earlier = refusal;
            refusal = "";
            switch (words.getFirst()) {
                case "serve", "redis" -> {
                    try {
                        start(words);
                    } catch (StartupException refused) {
                        refusal = String.valueOf(refused.getMessage());
                    }
                }
                case "released" -> release(root.resolve(words.get(1)));
                case "level8" ->
                    TestDirectories.register(
                            Optional.ofNullable(running).orElseThrow().directory(), 6);
                case "write" -> Files.writeString(data, words.get(1));
                case "save" -> {
                    var file = Optional.ofNullable(running).orElseThrow().snapshot();
                    file.install(
                            Files.write(file.path().resolveSibling("temp"), snapshot(Files.readString(data))), true);
                }
                case "stop" ->
                    Optional.ofNullable(running).orElseThrow().snapshot().record(true);
                case "refused" -> assertThat(earlier).isNotEmpty();
                case "follow" -> shell(earlier.lines().skip(1).findFirst().orElseThrow());
                default -> shell(step);
            }
        }
        return refusal.isEmpty() ? "serves " + Files.readString(data) + "." : refusal;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        redis; write new; save; write newer; redis                                            | serves newer.
        redis; write new; save; write newer; mv d e && cp -r e d; redis                       | serves newer.
        redis; write new; save; write newer; chown -R $(id -u) d; redis                       | serves newer.
        cp old.rdb d/dump.rdb; redis; write new; test ! -e d/dump.rdb; redis                  | serves new.
        cp old.rdb d/dump.rdb; cp log.aof d/appendonly.aof; redis aof; redis aof              | serves log.
        cp old.rdb d/dump.rdb; cp log.aof d/appendonly.aof; redis; redis aof                  | serves old.
        cp log.aof d/appendonly.aof; touch -d 2016-01-01 d/*; cp dated.rdb d/dump.rdb; serve  | serves dated.
        cp log.aof d/appendonly.aof; touch -d 2018-01-01 d/*; cp dated.rdb d/dump.rdb; serve  | serves log.
        cp log.aof d/appendonly.aof; touch -d 2016-01-01 d/*; cp dated.rdb d/dump.rdb; redis aof | serves log.
        printf 'VCS\\1' > d/appendonly.aof; redis aof                                          | Valkey has compressed it
        cp log.aof d/appendonly.aof; redis x.rdb; test -e d/appendonly.aof                    | serves empty.
        redis aof; write new; echo Quorate has the data > d/appendonly.aof; redis aof         | serves new.
        redis; write new; save; stop; cp other.rdb d/dump.rdb; redis                          | serves other.
        redis aof; write new; save; stop; cp other.rdb d/dump.rdb; redis aof; write b; redis  | serves b.
        redis; write new; cp other.rdb d/dump.rdb; stop; redis                                | did not write
        redis; write new; cp other.rdb d/dump.rdb; redis; follow; redis                       | serves other.
        redis; write new; cp other.rdb d/dump.rdb; redis; follow; redis; write b; redis       | serves b.
        redis; write new; cp other.rdb d/dump.rdb; redis; refused; rm d/dump.rdb; redis       | serves new.
        redis; write a; save; cp -p d/dump.rdb c; write b; cp -p c d/dump.rdb; redis; follow; redis | serves a.
        cp old.rdb d/dump.rdb; serve; write new; cp -p d/redis-files-*/* d; serve; follow; serve | serves old.
        redis; write new; save; stop; cp log.aof d/appendonly.aof; redis; follow; redis       | serves log.
        redis; save; cp log.aof d/appendonly.aof; redis; follow; redis; test ! -e d/dump.rdb  | serves log.
        redis; write new; save; stop; cp old.rdb d/dump.rdb; redis dies; redis                | serves old.
        redis; write new; save; stop; cp old.rdb d/dump.rdb; redis dies; rm d/dump.rdb; redis | serves new.
        redis; write new; touch d/quorate/restore.signal; redis; follow; redis                | serves new.
        redis; write a; save; tar cf t d; write b; save; stop; tar xf t; redis                | serves a.
        redis; write a; save; tar cf t d; write b; stop; tar xf t; redis dies; redis          | serves a.
        redis; write a; save; tar cf t d; write b; tar xf t; redis; follow; redis             | serves a.
        redis aof; write a; save; tar cf t d; write b; stop; tar xf t; redis aof; follow; redis aof | serves a.
        redis; write a; tar cf t d; stop; tar xf t; redis                                     | files of two states
        redis; write a; save; tar cf t d; write b; rm -r d; tar xf t; redis                   | serves a.
        """)
    void aStartServesTheNewestDataOrGivesTheReason(String steps, String outcome) throws Exception {
        assertThat(run(steps)).contains(outcome);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        redis fails; cp old.rdb d/dump.rdb; redis                                             | serves old.
        redis fails; redis join                                                               | serves empty.
        redis fails; cp old.rdb d/dump.rdb; serve                                             | serves old.
        redis join fails; cp old.rdb d/dump.rdb; redis                                        | serves old.
        cp old.rdb d/dump.rdb; redis dies; redis                                              | serves old.
        cp old.rdb d/dump.rdb; redis dies; rm d/dump.rdb; redis                               | no longer has them
        cp old.rdb d/dump.rdb; redis join                                                     | quorate import
        redis join; write new; cp old.rdb d/dump.rdb; redis join; follow; redis join          | serves new.
        redis join; write new; tar cf t d; stop; tar xf t; redis join; follow; redis join     | serves empty.
        redis; serve                                                                          | Start it with 'quorate redis-server'
        redis x.rdb; serve                                                                    | quorate-x
        redis; serve @d/quorate                                                               | users and limits
        redis; write new; mv d/quorate e; touch e/serve.signal; serve @e; serve @e            | serves new.
        serve fails; redis                                                                    | serves empty.
        serve; rm d/.quorate/node; serve                                                      | no file '.quorate/node'
        serve; redis                                                                          | Start it with 'quorate serve'
        serve; write new; redis @d                                                            | serves new.
        redis aof; redis aof x.rdb                                                            | Set dbfilename as before
        redis; write new; redis x.rdb; redis                                                  | serves new.
        redis @e; write new; save; write newer; redis                                         | serves newer.
        redis @e; write new; save; redis @f; write second; save; redis @e                     | serves new.
        touch d/cluster.json; redis                                                           | 'quorate up'
        mkdir -p d/worker/.quorate; serve                                                     | no file 'node'
        """)
    void aStartAfterAFailedOrDifferentOneServesTheDataOrGivesTheReason(String steps, String outcome) throws Exception {
        assertThat(run(steps)).contains(outcome);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        released d; serve; serve; test ! -e d/.quorate                                        | serves released.
        released d; serve; save; level8; serve; test ! -e d/node; serve                       | serves released.
        released d/quorate; redis; save; level8; write new; stop; redis; test ! -e d/*/node   | serves new.
        released d; serve; save; level8; cp -p d/dump.rdb c; cp -p c d/dump.rdb; serve        | did not write
        released d; cp old.rdb d/dump.rdb; serve; refused; test ! -e d/.quorate               | serves released.
        released d; cp old.rdb d/dump.rdb; serve; follow; serve; test ! -e d/node             | serves old.
        released d; cp old.rdb d/dump.rdb; serve; follow; serve dies; rm d/d*b d/*l; serve    | serves released.
        released d; cp newer.rdb d/dump.rdb; serve; follow; serve; refused; test -e d/node    | serves released.
        released d; rm -r d/worker/.quorate; cp old.rdb d/dump.rdb; serve                     | serves old.
        released d; tar cf t d; serve; level8; write new; serve; tar xf t; serve; follow; serve | serves released.
        released d; serve; tar cf t d; stop; level8; tar xf t; serve                          | files of two states
        released d; redis                                                                     | Start it with 'quorate serve'
        released d/quorate; serve                                                             | Start it with 'quorate redis-server'
        released d/quorate; cp old.rdb d/dump.rdb; serve @d/quorate                           | users and limits
        """)
    void aDirectoryOfTheLastReleaseMovesOnlyWhenNoRollbackNeedsIt(String steps, String outcome) throws Exception {
        assertThat(run(steps)).contains(outcome);
    }

    /** The rows undo the last steps of an interrupted restore by hand, as if it had been killed earlier, or during its undo. */
    @ParameterizedTest
    @ValueSource(strings = {"", "node", "node metadata", "node metadata identity", "node metadata identity data"})
    void aRestoreThatIsKilledWhileItMovesTheFormerNodeIsTakenBack(String unmoved) throws Exception {
        run("serve; write new; save; stop; cp old.rdb d/dump.rdb; serve dies");
        shell("cd d; rm dump.rdb; cd .quorate; rm -r node metadata identity data; for f in " + unmoved
                + "; do mv ../replacing/.quorate/$f .; done");

        assertThat(run("serve; test ! -e d/replacing")).isEqualTo("serves new.");
    }

    /** {@code leave} copies what a shutdown leaves for the data "left". */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        leave; redis aof                                                                      | serves left.
        leave; cp old.rdb d/dump.rdb; redis aof                                               | serves old.
        redis aof; write new; save; stop; leave; redis aof; follow; redis aof                 | serves left.
        redis aof; write left; save; stop; leave; redis aof fails; redis aof                  | serves left.
        redis aof; write left; save; stop; leave; cp old.rdb d/dump.rdb; redis aof            | serves old.
        redis aof; write left; save; write b; leave; redis aof; follow; redis aof             | serves left.
        redis aof; save; stop; leave; cp d/a*/*.rdb d/dump.rdb; redis aof                     | serves left.
        redis aof; save; stop; leave; cp old.rdb d/dump.rdb; redis aof; follow; redis aof     | serves left.
        leave; rm d/a*/*.rdb; sed -i '$d' d/a*/*; redis aof; refused; redis aof               | none of its data
        leave; rm d/a*/*.rdb; sed -i '$d' d/a*/*; redis aof; follow; redis aof                | serves empty.
        leave; rm d/a*/*.rdb; sed -i '$d' d/a*/*; redis aof join                              | serves empty.
        leave; touch d/appendonlydir/b-appendonly.aof.manifest; redis aof; test -e d/a*/b-*   | serves left.
        leave; touch d/appendonlydir/b.manifest; redis aof; test ! -e d/a*/appendonly.aof.*   | serves left.
        """)
    void appendOnlyFilesThatANodeHasLeftAreRestoredLikeThoseOfRedis(String steps, String outcome) throws Exception {
        assertThat(run(steps.replace("leave", "cp -r appendonlydir d"))).contains(outcome);
    }

    @Test
    void aSnapshotOfALaterReleaseStopsTheStartBeforeAnythingIsChanged() throws Exception {
        assertThat(run("redis; write new; save; stop; cp newer.rdb d/dump.rdb; redis"))
                .contains("RDB version 18");

        assertThat(data).hasContent("new");
    }

    private static Closeable lockForWorker(Path directory) throws StartupException {
        return DataDirectory.of(directory, Role.WORKER).lockForOneRole();
    }

    @Test
    void aNewControllerOrWorkerDoesNotStartEmptyBesideFilesOfRedis() throws Exception {
        shell("mkdir -p used/.quorate/log; cp old.rdb d/dump.rdb; cp old.rdb used/dump.rdb");

        assertThatThrownBy(() -> lockForWorker(home)).hasMessageContainingAll("dump.rdb", "quorate serve");
        lockForWorker(root.resolve("used")).close();
    }

    @Test
    void aRestoreKeepsWhatItReplaces() throws Exception {
        run("redis; write new; save; stop; cp other.rdb d/dump.rdb; redis");

        shell("grep new d/quorate/replaced-*/.quorate/data; cmp other.rdb d/redis-files-*/dump.rdb");
        assertThat(run("mv d/quorate/replaced-* former; serve @former")).isEqualTo("serves new.");
    }

    @Test
    void aNewClusterGetsTheSettingsThatAnEarlierOneHad() throws Exception {
        start(List.of("serve", "fails"));
        TestDirectories.state(home).put(Section.PARAMETERS, Map.of("maxmemory", 1));
        TestDirectories.state(home).put(Section.USERS, Map.of("declaration", "AA=="));
        run("serve");

        assertThat(TestDirectories.state(home).get(Section.PARAMETERS)).isEmpty();
        assertThat(TestDirectories.state(home).get(Section.USERS)).isEmpty();
    }

    @Test
    void aControllerOrWorkerRefusesTheDirectoryOfANode() throws Exception {
        run("redis");

        assertThatThrownBy(() -> lockForWorker(home)).hasMessageContaining("'quorate redis-server'");
        assertThatThrownBy(() -> lockForWorker(home.resolve("quorate"))).hasMessageContaining("would not use");
    }
}
