package io.quorate.node.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.access.Declarations;
import io.quorate.core.controller.state.DeclarationV1;
import io.quorate.node.directory.NodeState.Section;
import io.quorate.node.startup.DirectoryStart;
import io.quorate.node.startup.NodeHome;
import io.quorate.transfer.load.RedisFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LegacyLayoutTest {
    private static final NodeIdentity IDENTITY =
            new NodeIdentity("n1", "n1.5c98dc", true, List.of("http://a:8000", "http://b:8000"));
    private static final String NODE =
            "format=1\nid=n1\ncontroller=n1.5c98dc\nfounder=true\ncontrollers=http://a:8000,http://b:8000\nchecksum=8266b05a\n";
    private static final String PARAMETERS =
            "format=1\nmaxmemory=2097152\nmaxmemory-policy=allkeys-lru\nnotify-keyspace-events=xE\nchecksum=4b17b577\n";
    private static final String LOAD = "format=1\ncomplete=true\ndigest=abc\nchecksum=9ba18c67\n";
    private static final byte[] USERS = DeclarationV1.encode(Declarations.EMPTY).toArray();

    @TempDir
    Path temporary;

    /** @param identityVersion 5 while a rollback is possible */
    private Path released(String name, int identityVersion) throws IOException {
        Path root = temporary.resolve(name);
        TestDirectories.files(root, """
                node.lock secret controller/.quorate/LOCK controller/.quorate/audit.log controller/.quorate/metadata/log
                worker/.quorate/LOCK worker/.quorate/audit.log worker/.quorate/log/1 worker/.quorate/loops/2/.quorate/log/1
                """);
        Files.writeString(root.resolve("node"), NODE);
        Files.writeString(root.resolve("parameters"), PARAMETERS);
        Files.writeString(root.resolve("redis-files"), LOAD);
        Files.write(root.resolve("users"), USERS);
        TestDirectories.register(LegacyLayout.paths(root), identityVersion);
        return root;
    }

    private static DirectoryStart.Prepared start(Path root) throws Exception {
        try (DirectoryStart start = DirectoryStart.lock(new NodeHome(root, RedisFiles.in(root), true))) {
            return start.prepare((_, state) -> NodeIdentity.of(state).orElseThrow());
        }
    }

    /** Maps each file that has its own former name as its content to that name. */
    private static Map<String, String> origins(Path root) throws IOException {
        Map<String, String> origins = new TreeMap<>();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (!file.toString().matches(".*/\\.quorate/(LOCK|node|identity|generation-\\d+)")) {
                    origins.put(root.relativize(file).toString(), Files.readString(file));
                }
            }
        }
        return origins;
    }

    @Test
    void whileARollbackIsPossibleANodeKeepsTheFilesThatTheReleaseReads() throws Exception {
        Path root = released("data", 5);

        NodeState state = start(root).state();
        assertThat(NodeIdentity.of(state)).contains(IDENTITY);
        for (Section section : List.of(Section.IDENTITY, Section.PARAMETERS, Section.USERS)) {
            Map<String, String> fields = state.get(section).orElseThrow();
            state.remove(section);
            state.put(section, fields);
        }

        assertThat(root.resolve(".quorate")).doesNotExist();
        assertThat(root.resolve("node")).hasContent(NODE);
        assertThat(root.resolve("parameters")).hasContent(PARAMETERS);
        assertThat(root.resolve("users")).hasBinaryContent(USERS);
        IDENTITY.withControllers(List.of("http://a:8007")).store(state);
        assertThat(root.resolve("node")).content().as("no leading zero").endsWith("\nchecksum=3a2c23b\n");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMigrationThatIsKilledAfterAnyStepIsCompletedByTheNextStart(boolean isJson) throws Exception {
        Map<String, String> expected = new TreeMap<>(Map.of(
                "secret", "secret",
                ".quorate/controller-audit.log", "controller/.quorate/audit.log",
                ".quorate/metadata/log", "controller/.quorate/metadata/log",
                ".quorate/audit.log", "worker/.quorate/audit.log",
                ".quorate/log/1", "worker/.quorate/log/1",
                ".quorate/loops/2/.quorate/log/1", "worker/.quorate/loops/2/.quorate/log/1"));
        List<String> store = isJson
                ? List.of("worker/secret", "worker/.quorate/store.format", "worker/.quorate/replicas/1")
                : List.of("worker/.quorate/rocksdb/CURRENT");
        store.forEach(
                name -> expected.put(name.replace(isJson ? "worker" : "worker/", isJson ? ".quorate/keys" : ""), name));
        int steps = 0;
        for (boolean wasKilled = true; wasKilled; steps++) {
            Path root = released("data" + steps, 6);
            TestDirectories.files(root, String.join(" ", store));
            wasKilled = killAfter(steps, root);
            assertThat(root.resolve(".quorate"))
                    .as("what makes 0.6.0 refuse it")
                    .exists();
            assertThat(Stream.of(Occupant.values()).filter(each -> each.isIn(root)))
                    .containsExactly(Occupant.NODE);

            DirectoryStart.Prepared start = start(root);

            assertThat(origins(root)).as("after %d steps", steps).isEqualTo(expected);
            assertThat(root.toFile().list()).containsExactlyInAnyOrder(".quorate", "secret");
            assertThat(start.identity()).isEqualTo(IDENTITY);
            assertThat(start.directory().identity()).exists();
            assertThat(start.state().get(Section.USERS)).isPresent();
            assertThat(start.state().get(Section.LOAD).orElseThrow()).containsEntry("digest", "abc");
            assertThat(start.state().get(Section.PARAMETERS).orElseThrow()).containsEntry("maxmemory", "2097152");
        }
        assertThat(steps).isGreaterThan(15);
    }

    /** Returns false if the migration has fewer steps. */
    private static boolean killAfter(int steps, Path root) throws Exception {
        TestDirectories.node(root);
        AtomicInteger left = new AtomicInteger(steps);
        Runnable afterStep = () -> {
            if (left.getAndDecrement() == 0) {
                throw new CancellationException();
            }
        };
        try {
            afterStep.run();
            LegacyLayout.migrate(root, afterStep);
            return false;
        } catch (CancellationException killed) {
            return true;
        }
    }

    @Test
    void aCopyOfTheOldLayoutOverTheNewOneStopsTheStart() throws Exception {
        start(released("data", 6));
        Path root = released("data", 5);

        assertThatThrownBy(() -> start(root)).hasMessageContainingAll("two nodes", "mv '.quorate'");
    }

    @Test
    void aWorkerBehindALinkStaysInPlace() throws Exception {
        Path root = released("data", 6);
        Files.createSymbolicLink(root.resolve("worker"), Files.move(root.resolve("worker"), temporary.resolve("disk")));

        assertThat(start(root).directory().log()).isNotEmptyDirectory();
        assertThat(root.resolve(".quorate")).doesNotExist();
    }

    @Test
    void onlyCorruptParametersCanBeDoneWithout() throws Exception {
        Path root = released("data", 5);
        Files.writeString(root.resolve("parameters"), PARAMETERS.replace("2097152", "2097153"));
        assertThat(start(root).state().get(Section.PARAMETERS).orElseThrow()).doesNotContainKey("maxmemory-policy");

        Files.writeString(root.resolve("redis-files"), LOAD.replace("true", "false"));
        assertThatThrownBy(() -> start(root)).hasMessageContaining("redis-files is corrupt");
        Files.writeString(root.resolve("users"), "other");
        assertThatThrownBy(() -> start(root)).hasMessageContaining("users cannot be read");
        Files.writeString(root.resolve("node"), NODE.replace("true", "false"));
        assertThatThrownBy(() -> start(root)).hasMessageContaining("node is corrupt");
    }
}
