package io.quorate.node.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.node.access.DeclaredUser;
import io.quorate.node.config.Role;
import io.quorate.node.config.TestConfigs;
import io.quorate.node.directory.NodeIdentity;
import io.quorate.node.directory.SecretFile;
import io.quorate.platform.tls.CertificateAuthority;
import io.quorate.platform.tls.ClusterSecret;
import io.quorate.platform.tls.PemDirectory;
import io.quorate.platform.tls.Subject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeSecurityTest {
    private static final NodeIdentity ALONE = NodeIdentity.create(Optional.of("n1"), true);
    private static final String SECRET = ClusterSecret.generate().text();

    @TempDir
    Path directory;

    private NodeSecurity read(Map<String, String> environment) throws Exception {
        return NodeSecurity.read(TestConfigs.of(Role.NODE, directory, environment));
    }

    private String certificate(Subject.Kind kind) throws Exception {
        CertificateAuthority ca = CertificateAuthority.create("Test", Duration.ofDays(90));
        Path tls = directory.resolve(kind.unit());
        new PemDirectory(tls).write(ca, ca.issue(new Subject(kind, "n1"), List.of("localhost"), Duration.ofDays(90)));
        return tls.toString();
    }

    @Test
    void aNodeWithoutAnyOfTheSettingsIsOpen() throws Exception {
        assertThat(read(Map.of()).store(ALONE).tls("n1")).isEmpty();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aPasswordGeneratesAPrivateSecretThatOutlivesIt() throws Exception {
        Optional<ClusterSecret> secret =
                read(Map.of("PASSWORD", "pw")).store(ALONE).secret();

        assertThat(Files.getPosixFilePermissions(directory.resolve("secret")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(read(Map.of()).secret()).isPresent().isEqualTo(secret);
    }

    @Test
    void aGivenSecretReplacesTheStoredOne() throws Exception {
        var _ = read(Map.of("PASSWORD", "pw")).store(ALONE);
        Path file = Files.writeString(directory.resolve("given"), SECRET + "\r\n");
        var _ = read(Map.of("SECRET_FILE", file.toString())).store(ALONE);

        assertThat(SecretFile.read(directory)).hasValue(ClusterSecret.parse(SECRET));
    }

    @Test
    void aNodeThatHasOthersNeverGeneratesASecret() {
        NodeIdentity member = ALONE.withControllers(List.of("http://127.0.0.1:8000", "http://127.0.0.1:8100"));

        assertThatThrownBy(() -> read(Map.of("PASSWORD", "pw", "JOIN", "http://127.0.0.1:8100")))
                .hasMessageContaining("Set SECRET");
        assertThatThrownBy(() -> read(Map.of("PASSWORD", "pw")).store(member)).hasMessageContaining("Set SECRET");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aWeakSecretOrOneThatClientsKnowIsRefusedWithoutQuotingIt() {
        assertThatThrownBy(() -> read(Map.of("SECRET", "hunter2")))
                .hasMessageContaining("fewer than 32")
                .hasMessageNotContaining("hunter2");
        assertThatThrownBy(() -> read(Map.of("SECRET", SECRET, "PASSWORD", SECRET)))
                .hasMessageContaining("also a password");
    }

    @Test
    void aPasswordFileHasExactlyOneLine() throws Exception {
        Path file = directory.resolve("password");
        Map<String, String> environment = Map.of("PASSWORD_FILE", file.toString());

        assertThatThrownBy(() -> read(environment)).hasMessageContaining("Cannot read PASSWORD_FILE");
        Files.writeString(file, "\n");
        assertThatThrownBy(() -> read(environment)).hasMessageContaining("one line");
        Files.writeString(file, "\uFEFFpass word\n");
        assertThat(read(environment).users()).containsExactly(DeclaredUser.withPassword("pass word"));
    }

    @Test
    void aNodeCertificateReplacesTheSecretIfItHasTheNodesId() throws Exception {
        String tls = certificate(Subject.Kind.NODE);
        NodeSecurity security =
                read(Map.of("TLS_DIR", tls, "ID", "n1", "PASSWORD", "pw")).store(ALONE);

        assertThat(security.secret()).isEmpty();
        assertThat(security.tls("n1").orElseThrow().ready()).isTrue();
        assertThatThrownBy(() -> read(Map.of("TLS_DIR", tls))).hasMessageContaining("Set ID=n1");
        assertThatThrownBy(() -> read(Map.of("TLS_DIR", certificate(Subject.Kind.WORKER), "ID", "n1")))
                .hasMessageContaining("quorate cert node");
    }
}
