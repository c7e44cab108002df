package io.quorate.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.node.config.PropertiesFile;
import io.quorate.node.config.Role;
import io.quorate.node.config.Setting;
import io.quorate.node.config.Settings;
import io.quorate.platform.tls.PemFiles;
import io.quorate.platform.tls.Subject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files that {@code up --secure} creates before starting any node. */
class SecurityFilesTest {
    @TempDir
    Path root;

    private static ClusterPlan plan(Map<String, String> settings) throws Exception {
        return new ClusterRequest(
                        Optional.of(1),
                        Optional.of(2),
                        Optional.empty(),
                        Settings.of(Role.CLUSTER, Map.of(), settings, PropertiesFile.NONE),
                        true)
                .create();
    }

    private X509Certificate certificate(String node) throws Exception {
        return PemFiles.certificates(root.resolve(node).resolve("tls/tls.crt")).getFirst();
    }

    @Test
    void everyNodeGetsACertificateAndItsPath() throws Exception {
        ClusterPlan plan = plan(Map.of("HOST", "::1", "ALLOWED_HOSTS", "db.example.com"));
        new ClusterDirectory(root).securityFiles().issueCertificates(plan, false);

        assertThat(Subject.of(certificate("c1"))).contains(new Subject(Subject.Kind.CONTROLLER, "c1"));
        assertThat(Subject.of(certificate("w2"))).contains(new Subject(Subject.Kind.WORKER, "w2"));
        assertThat(certificate("w2").getSubjectAlternativeNames())
                .extracting(name -> String.valueOf(name.get(1)))
                .containsExactly("localhost", "127.0.0.1", "0:0:0:0:0:0:0:1", "db.example.com");
        assertThat(Files.getPosixFilePermissions(root.resolve("w2/tls/tls.key")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(plan.flags("w2", root.resolve("w2/data")))
                .containsEntry(Setting.TLS_DIR, root.resolve("w2/tls").toString())
                .containsEntry(Setting.CONTROLLER_ADDRESSES, "https://[::1]:8000");
    }

    @Test
    void certificatesAreReusedUntilTheyAgeOrTheHostNamesChange() throws Exception {
        SecurityFiles directory = new ClusterDirectory(root).securityFiles();
        directory.issueCertificates(plan(Map.of()), false);
        List<X509Certificate> first = List.of(certificate("w1"), certificate("w2"));

        Files.setLastModifiedTime(root.resolve("w2/tls/tls.crt"), FileTime.fromMillis(0));
        directory.issueCertificates(plan(Map.of()), false);
        assertThat(certificate("w1")).isEqualTo(first.getFirst());
        assertThat(certificate("w2")).isNotEqualTo(first.getLast());

        directory.issueCertificates(plan(Map.of()), true);
        assertThat(certificate("w1")).isNotEqualTo(first.getFirst());
    }

    @Test
    void tlsDirIsRejected() {
        assertThatThrownBy(() -> plan(Map.of("TLS_DIR", "tls"))).hasMessageContaining("Unset TLS_DIR");
    }
}
