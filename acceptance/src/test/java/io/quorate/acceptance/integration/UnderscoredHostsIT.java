package io.quorate.acceptance.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.quorate.acceptance.cluster.PortBlock;
import io.quorate.platform.tls.CertificateAuthority;
import io.quorate.platform.tls.PemDirectory;
import io.quorate.platform.tls.Subject;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cluster with TLS whose hosts are named as Compose and Swarm name them. */
@Tag("extended")
class UnderscoredHostsIT {
    private static final Duration DAY = Duration.ofDays(1);
    private static final String WORKER = "stack_worker.1.7fk2";
    private static final String JAVA_OPTIONS = "-XX:TieredStopAtLevel=1 -Djdk.net.hosts.file=hosts";

    private final Programs programs = new Programs();
    private final int port = PortBlock.free();

    @AfterEach
    void end() {
        programs.close();
    }

    @Test
    void nodesAndClientsReachEachOtherAndCertificatesAreStillChecked() throws Exception {
        Files.writeString(
                programs.directory.resolve("hosts"),
                "127.0.0.1 stack_c1 stack_c2 stack_c3 stack_other " + WORKER + "\n");
        CertificateAuthority ca = CertificateAuthority.create("Test", DAY);
        certify(ca, new Subject(Subject.Kind.CONTROLLER, "c1"), "stack_c1");
        certify(ca, new Subject(Subject.Kind.CONTROLLER, "c2"), "stack_c2");
        certify(ca, new Subject(Subject.Kind.WORKER, "w1"), "*.1.7fk2");
        new PemDirectory(programs.directory.resolve("other")).write(CertificateAuthority.create("Other", DAY));
        String group = "c1@stack_c1:%d:%d,c2@stack_c2:%d:%d,c3@stack_c3:%d:%d"
                .formatted(port, port + 1_000, port + 1, port + 1_001, port + 2, port + 1_002);
        Map<String, String> settings =
                Map.of("CONTROLLERS", group, "REPLICAS", "1", "WRITE_QUORUM", "1", "PARTITIONS", "1");
        start("controller", "c1", settings);
        Programs.eventually(() -> Programs.get("http://127.0.0.1:" + port + "/livez"));
        assertThatIOException()
                .as("without a majority it cannot catch up")
                .isThrownBy(() -> Programs.get("http://127.0.0.1:" + port + "/rolloutz"))
                .withMessageContaining("503");
        start("controller", "c2", settings);
        String controller = "https://stack_c1:" + port;
        start(
                "worker",
                "w1",
                Map.of(
                        "CONTROLLER",
                        controller + ",https://stack_c2:" + (port + 1),
                        "ADDRESS",
                        "http://" + WORKER + ":" + (port + 3)));

        Programs.eventually(() -> Programs.get("http://127.0.0.1:" + port + "/rolloutz"));
        Programs.eventually(() -> Programs.get("http://127.0.0.1:" + (port + 1) + "/rolloutz"));
        Programs.eventually(
                () -> assertThat(quorate("status", controller, "tls/c1")).contains("all healthy"));
        quorate("put k underscored", controller, "tls/c1");
        assertThat(quorate("get k", controller, "tls/c1")).startsWith("underscored");

        assertThat(quorate("status", "https://stack_other:" + port, "tls/c1"))
                .contains("name matching stack_other", "quorate cert");
        assertThat(quorate("status", controller, "other")).contains("is not signed by a trusted CA");
    }

    private void certify(CertificateAuthority ca, Subject whom, String host) throws Exception {
        new PemDirectory(programs.directory.resolve("tls/" + whom.name()))
                .write(ca, ca.issue(whom, List.of(host), DAY));
    }

    private void start(String role, String id, Map<String, String> settings) throws IOException {
        Map<String, String> all = new HashMap<>(settings);
        all.putAll(Map.of("ID", id, "DATA_DIR", id, "TLS_DIR", "tls", "QUORATE_JAVA_OPTS", JAVA_OPTIONS));
        programs.start(id, all, Programs.words("quorate " + role));
    }

    /** Returns the output of a command that trusts the CA in this directory. */
    private String quorate(String command, String controller, String caDirectory) throws IOException {
        Files.deleteIfExists(programs.directory.resolve("cli.txt"));
        Process process = programs.start(
                "cli",
                Map.of("QUORATE_JAVA_OPTS", JAVA_OPTIONS),
                Programs.words(
                        "quorate " + command + " --controller " + controller + " --ca " + caDirectory + "/ca.crt"));
        assertThat(process.onExit()).succeedsWithin(Programs.TIMEOUT);
        return programs.printed("cli");
    }
}
