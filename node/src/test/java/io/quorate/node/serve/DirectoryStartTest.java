package io.quorate.node.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.redis.Reply;
import io.quorate.node.config.PropertiesFile;
import io.quorate.node.config.Role;
import io.quorate.node.config.Settings;
import io.quorate.node.wiring.DataDirectory;
import io.quorate.platform.failure.StartupException;
import io.quorate.transfer.load.RedisFiles;
import io.quorate.transfer.load.SizeCheck;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Starts a node, without its parts, on what earlier starts and operators have left. Its data is one word in a file. */
class DirectoryStartTest {
    private static final SizeCheck NO_LIMIT = new SizeCheck(() -> Optional.of(RedisConfig.NONE), Optional::empty);

    @TempDir
    private Path root = Path.of("");

    private Path home = Path.of("");
    private @Nullable DirectoryStart running;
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
    private ServePlan plan(List<String> words) throws Exception {
        Map<String, String> given = new HashMap<>(Map.of("JOIN", words.contains("join") ? "http://127.0.0.1:1" : "no"));
        words.stream()
                .filter(word -> word.startsWith("@"))
                .forEach(word ->
                        given.put("DATA_DIR", root.resolve(word.substring(1)).toString()));
        Settings settings = Settings.of(Role.NODE, Map.of(), given, PropertiesFile.NONE);
        RedisFiles usual = RedisFiles.in(home);
        RedisFiles files = new RedisFiles(
                home,
                words.contains("x.rdb") ? "x.rdb" : usual.dbFilename(),
                Optional.of(words.contains("aof")),
                usual.appendFilename(),
                usual.appendDirname(),
                true);
        return words.contains("serve")
                ? ServePlan.of(settings, home)
                : ServePlan.of(settings, files.dataDirectory()).with(files);
    }

    /** With {@code fails}, the worker never registers; with {@code dies}, the load never ends. */
    private void start(List<String> words) throws Exception {
        ServePlan plan = plan(words);
        DirectoryOwner.check(plan);
        Path directory = Files.createDirectories(plan.directory());
        if (Files.notExists(directory.resolve("node.lock"))) {
            Files.createFile(directory.resolve("node.lock"));
        }
        DirectoryStart start = DirectoryStart.of(DirectoryOwner.claim(plan));
        running = start;
        Files.createDirectories(plan.controllerDirectory());
        data = Files.createDirectories(DataDirectory.internal(plan.workerDirectory(), ""))
                .resolve("data");
        if (!words.contains("fails") && Files.notExists(data)) {
            String identity = "format=1\nworker=w\ndisk=%1$s\nincarnation=1\ncluster=%1$s\nstorage=rocksdb\n"
                    .formatted(UUID.randomUUID());
            CRC32C crc = new CRC32C();
            crc.update(identity.getBytes(StandardCharsets.UTF_8));
            Files.writeString(data.resolveSibling("identity"), identity + "checksum=%08x\n".formatted(crc.getValue()));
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
        serve; redis                                                                          | Start it with 'quorate serve'
        serve; write new; redis @d                                                            | serves new.
        redis aof; redis aof x.rdb                                                            | Set dbfilename as before
        redis; write new; redis x.rdb; redis                                                  | serves new.
        redis @e; write new; save; write newer; redis                                         | serves newer.
        redis @e; write new; save; redis @f; write second; save; redis @e                     | serves new.
        mkdir d/.quorate; redis                                                               | 'quorate up'
        mkdir d/worker; serve                                                                 | no file 'node'
        """)
    void aStartAfterAFailedOrDifferentOneServesTheDataOrGivesTheReason(String steps, String outcome) throws Exception {
        assertThat(run(steps)).contains(outcome);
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

    @Test
    void aNewControllerOrWorkerDoesNotStartEmptyBesideFilesOfRedis() throws Exception {
        DataDirectory.open(root.resolve("used")).close();
        shell("cp old.rdb d/dump.rdb; cp old.rdb used/dump.rdb");

        assertThatThrownBy(() -> DataDirectory.open(home)).hasMessageContainingAll("dump.rdb", "quorate serve");
        DataDirectory.open(root.resolve("used")).close();
    }

    @Test
    void aRestoreKeepsWhatItReplaces() throws Exception {
        run("redis; write new; save; stop; cp other.rdb d/dump.rdb; redis");

        shell("grep new d/quorate/replaced-*/worker/.quorate/data; cmp other.rdb d/redis-files-*/dump.rdb");
    }

    @Test
    void aNewClusterGetsTheSettingsThatAnEarlierOneHad() throws Exception {
        run("serve; touch d/parameters d/users; rm -r d/node d/controller d/worker; serve");

        assertThat(Stream.of("parameters", "users").map(home::resolve)).noneMatch(Files::exists);
    }

    @Test
    void aControllerOrWorkerRefusesTheDirectoryOfANode() throws Exception {
        run("redis");

        assertThatThrownBy(() -> DataDirectory.open(home)).hasMessageContaining("'quorate redis-server'");
        assertThatThrownBy(() -> DataDirectory.open(home.resolve("quorate"))).hasMessageContaining("would not use");
    }
}
