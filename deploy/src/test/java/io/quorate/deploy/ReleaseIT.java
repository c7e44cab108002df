package io.quorate.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The release artifacts, used as documented. */
@SuppressWarnings("NullAway.Init")
class ReleaseIT {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

    /** The workflow's steps. The mock of docker pushes only what it has built, saved and loaded. */
    private static final String PUBLICATION = """
        mock() { printf '#!/bin/sh\\nset -e\\necho "${0##*/} $*"\\ncd "%s"\\n%s\\n' "$PWD" "$2" >"mocks/$1" && chmod +x "mocks/$1"; }
        mkdir mocks
        mock docker 'for last; do :; done; case $1 in
            build) echo "$7" >>built; cd "$last"; grep -q " AS $5$" Dockerfile
                for script in $(cd "$PROJECT" && ls deploy/image* deploy/redis/* deploy/bundle); do test -x "$script"; done ;;
            save) grep -xF -e "$4" -e "$5" built >"$3" ;;
            login) grep -qx token ;;
            load) cat "$last" >>loaded ;;
            push) grep -qxF "$2" loaded ;;
        esac'
        mock helm 'case $1 in
            package) [ -z "$HELM_HOME" ] || exec "$HELM_HOME/bin/helm" "$@"; tar -czf "$7/quorate-$3.tgz" -C "$7" chart ;;
            registry) grep -qx token ;;
            push) cp "$2" chart.tgz ;;
        esac'
        mock gh 'case $2 in view) test -d page ;; create) mkdir page ;; upload) shift 4; cp "$@" page ;; esac'
        export PATH="$PWD/mocks:$PATH" GITHUB_REPOSITORY=Acme/Quorate GITHUB_SERVER_URL=https://git.test GITHUB_ACTOR=ann
        export GITHUB_REF_NAME=v$VERSION CONTAINER_REGISTRY=registry.test GH_TOKEN=token
        release=$PROJECT/.ci/release
        GITHUB_REF_NAME=v9 "$release" check && exit 1
        CONTAINER_REGISTRY= "$release" check && exit 1

        cp -r "$RELEASE" amd64
        runtime=arm64/maven/io/quorate/quorate-runtime/$VERSION
        mkdir -p "$runtime" && cp "amd64/quorate-$VERSION.tar.gz" arm64
        echo other | tee "$runtime/quorate-runtime-$VERSION-linux-other.jar" >"arm64/quorate-$VERSION-linux-other.tar.gz"
        (cd arm64 && sha256sum quorate*other* >SHA256SUMS)
        for architecture in amd64 arm64; do "$release" images $architecture $architecture; done

        "$release" publish amd64 arm64 && exit 1
        [ -d page ] || echo no release page
        "$release" publish amd64 arm64
        tar -xOf chart.tgz --wildcards '*/values.yaml' | grep ^image:
        cd page && sha256sum -c SHA256SUMS
        """;

    @TempDir
    Path directory;

    private String shell(String script) throws IOException {
        Path output = directory.resolve("output.txt");
        ProcessBuilder builder = new ProcessBuilder("bash", "-ec", script)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("RELEASE", ROOT.resolve("target/release").toString());
        builder.environment().put("PROJECT", ROOT.toString());
        builder.environment().put("QUORATE_AOT_TRAINING", "no");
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

    /** BackgroundTrainingTest has the other cases, with mocks. This one needs free memory and an idle core. */
    @Test
    @Tag("long")
    void theArchiveCreatesItsAotCacheBesideItsFirstNode() throws IOException {
        assertThat(shell("""
            tar -xf "$RELEASE/quorate-$VERSION-$PLATFORM.tar.gz" --strip-components=1
            unset QUORATE_AOT_TRAINING
            trap 'kill $!; wait' EXIT
            ./quorate serve --port 4640 >first.txt 2>&1 &
            until [ -f lib/aot-*/quorate.aot ]; do sleep 1; done
            kill $!; wait
            ./quorate serve --port 4640 >second.txt 2>&1 &
            until grep -qsx ready second.txt; do sleep 0.2; done
            cat /proc/$!/maps
            """)).containsPattern("/lib/aot-.*/quorate.aot");
    }

    @Test
    void theWorkflowPublishesEverythingAndCanBeRepeatedAfterAFailure() throws IOException {
        Map<String, Integer> uploads = new ConcurrentHashMap<>();
        AtomicBoolean hasFailed = new AtomicBoolean();
        HttpServer maven = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        maven.createContext("/", exchange -> {
            String path = exchange.getRequestURI().getPath();
            long bytes = exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
            boolean isRefused =
                    !"Basic YW5uOnRva2Vu".equals(exchange.getRequestHeaders().getFirst("Authorization"))
                            || (path.contains("quorate-client") && !hasFailed.getAndSet(true));
            exchange.sendResponseHeaders(isRefused ? 403 : uploads.put(path, (int) bytes) == null ? 200 : 409, -1);
            exchange.close();
        });
        maven.start();
        String printed;
        try {
            printed = shell("export MAVEN_REPOSITORY=http://127.0.0.1:%d no_proxy=127.0.0.1\n"
                            .formatted(maven.getAddress().getPort())
                    + PUBLICATION);
        } finally {
            maven.stop(0);
        }

        assertThat(printed.replace(System.getenv("VERSION"), "V"))
                .containsSubsequence(
                        "The tag is 'v9', but the version is V.",
                        "Set the repository's variable CONTAINER_REGISTRY",
                        "build --platform linux/arm64 --target redis --tag registry.test/acme/quorate-redis:V-arm64",
                        "with status 403. The release is incomplete",
                        "no release page",
                        "create --tag registry.test/acme/quorate:V registry.test/acme/quorate:V-amd64 ",
                        "create --tag registry.test/acme/quorate-redis:V registry.test/acme/quorate-redis:V-amd64 ",
                        "oci://registry.test/acme/charts",
                        "quorate-api-V.jar is already published.",
                        "release edit vV --draft=false",
                        "image: registry.test/acme/quorate:V\n")
                .contains("quorate-V.tar.gz: OK", "-linux-other.tar.gz: OK", "quorate-chart-V.tgz: OK")
                .doesNotContain("token", "images-amd64.tar: OK");
        assertThat(uploads.keySet())
                .anyMatch(path -> path.endsWith("/quorate-client-" + System.getenv("VERSION") + ".pom"))
                .anyMatch(path -> path.endsWith("-" + System.getenv("PLATFORM") + ".jar"))
                .anyMatch(path -> path.endsWith("-linux-other.jar"));
        assertThat(uploads.values()).doesNotContain(0);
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
        String pom = block(0, "xml");
        write("pom.xml", pom);
        write("src/main/java/Hello.java", block(0, "java"));
        String maven = "mvn -B -ntp -Dmaven.repo.local=repository ";
        assertThat(shell("cp -r \"$RELEASE/maven\" . && " + maven
                        + "-q compile dependency:copy-dependencies; ls target/dependency"))
                .matches("(?s)[^q]*quorate-api\\S+\nquorate-client\\S+\n");

        write("pom.xml", pom.replace("\n  </dependencies>", block(1, "xml") + "</dependencies>"));
        write("src/test/java/VisitsTest.java", block(1, "java"));
        assertThat(shell(maven + "test")).contains("Tests run: 2, Failures: 0, Errors: 0");
    }

    private static String block(int index, String language) throws IOException {
        return Files.readString(ROOT.resolve("docs/java-client.md"))
                // A Java block without imports is a fragment, not a program.
                .split("```" + language + "\n(?=<|import )", -1)[index + 1]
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
