package io.quorate.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The release artifacts, used as documented. */
@SuppressWarnings("NullAway.Init")
class ReleaseIT {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

    @TempDir
    Path directory;

    private String shell(String script) throws IOException {
        Path output = directory.resolve("output.txt");
        ProcessBuilder builder = new ProcessBuilder("bash", "-ec", script)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("RELEASE", ROOT.resolve("target/release").toString());
        Process shell = builder.start();
        try {
            assertThat(shell.onExit()).succeedsWithin(Duration.ofMinutes(5));
        } finally {
            shell.descendants().forEach(ProcessHandle::destroyForcibly);
        }
        assertThat(shell.exitValue()).as(Files.readString(output)).isZero();
        return Files.readString(output);
    }

    @Test
    void theArchiveRunsASecureClusterWithoutAJdk() throws IOException {
        assertThat(shell("""
            (cd "$RELEASE" && sha256sum --quiet -c SHA256SUMS)
            mkdir 'with space' && cd 'with space'
            tar -xf "$RELEASE/quorate-$VERSION-$PLATFORM.tar.gz" --strip-components=1
            export JAVA_HOME=/nowhere QUORATE_JAVA_OPTS=-XX:TieredStopAtLevel=1
            ./quorate --version
            ./quorate up --secure --workers 2 --partitions 2 --port 4600 --until-ready
            . share/bash-completion/completions/quorate
            cat licenses/README share/man/man1/quorate-backup-start.1
            """))
                .contains(
                        "quorate " + System.getenv("VERSION") + " (commit ",
                        "\nready\n",
                        "rocksdbjni",
                        "OpenJDK",
                        "TARGET");
    }

    @Test
    void theBomAndTheManualHaveThisVersion() {
        assertThat(List.of("bom/pom.xml", "docs/java-client.md"))
                .allSatisfy(file -> assertThat(ROOT.resolve(file))
                        .content()
                        .contains("<version>" + System.getenv("VERSION") + "</version>"));
    }

    @Test
    @Tag("long")
    void theProjectsOfTheManualWork() throws IOException {
        String pom = block("java-client.md", "xml");
        write("pom.xml", pom);
        write("src/main/java/Hello.java", block("java-client.md", "java"));
        String maven = "mvn -B -ntp -Dmaven.repo.local=repository ";
        assertThat(shell("cp -r \"$RELEASE/maven\" . && " + maven
                        + "-q compile dependency:copy-dependencies; ls target/dependency"))
                .matches("(?s)[^q]*quorate-api\\S+\nquorate-client\\S+\n");

        write("pom.xml", pom.replace("\n  </dependencies>", block("junit.md", "xml") + "</dependencies>"));
        write("src/test/java/VisitsTest.java", block("junit.md", "java"));
        assertThat(shell(maven + "test")).contains("Tests run: 2, Failures: 0, Errors: 0");
    }

    private static String block(String page, String language) throws IOException {
        return Files.readString(ROOT.resolve("docs").resolve(page))
                // A Java block without imports is a fragment, not a program.
                .split("```" + language + "\n(?=<|import )", 2)[1]
                .split("```", 2)[0];
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(directory.resolve(file).resolveSibling(""));
        Files.writeString(directory.resolve(file), text);
    }

    @Test
    void theRuntimeTrustsTheCasOfTheSystemAndNotThoseOfTheBuild() throws IOException {
        assertThat(shell("""
            tar -xf "$RELEASE/quorate-$VERSION-$PLATFORM.tar.gz" --strip-components=1
            test ! -e runtime/lib/security/cacerts
            export QUORATE_JAVA_OPTS=-XX:TieredStopAtLevel=1
            ./quorate up --secure --data secure --workers 1 --replicas 1 --write-quorum 1 --partitions 1 --port 4620 >up.txt 2>&1 &
            trap "kill $!; wait" EXIT
            for _ in $(seq 600); do grep -qsx ready up.txt && break; sleep 0.2; done
            status='./quorate status --controller https://localhost:4620 --credentials secure/credentials'
            $status || true
            SSL_CERT_FILE=secure/ca.crt $status
            """)).containsSubsequence("is not signed by a trusted CA", "1 of 1 workers up");
    }
}
