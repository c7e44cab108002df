package io.quorate.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When {@code ./quorate test} leaves out the extended tests. It runs in a repository of its own, with a mock of Maven. */
@Tag("slow")
class ExtendedRecordTest {
    private static final String LEFT_OUT = "The extended tests were left out";

    /** The mocks of nice and chrt keep the normal priority, at which a busy machine does not starve the background build. */
    private static final String SETUP = """
        mkdir .ci && cp "$PROJECT/quorate" . && cp "$PROJECT/.ci/extended" .ci
        mock() { mkdir -p "${1%/*}" && printf '#!/bin/sh\\n%s\\n' "${2:-}" >"$1" && chmod +x "$1"; }
        for each in $(grep '^ *need_programs ' quorate) chromium python3 php; do mock "../bin/${each%:*}"; done
        for each in nice chrt; do mock "../bin/$each" 'shift 2; exec "$@"'; done
        mock ../bin/mvn "$MAVEN"
        mock ../bin/node "echo 26"
        mock "../.cache/quorate/$(sed -n 's/^LAST_RELEASE=//p' quorate)/bin/quorate"
        mkdir -p api lua docs acceptance/src/test/java/io
        touch pom.xml api/Api.java lua/Lua.java README.md docs/read.md docs/unread.md
        echo '@Tag("extended") "../docs/read.md"' >acceptance/src/test/java/io/DeepIT.java
        echo target/ >.gitignore
        git init --quiet && git add --all && git -c user.name=a -c user.email=a commit --quiet --message=a
        """;

    private static final String MAVEN = """
        case $* in *background-tests*) exit "${BACKGROUND:-0}" ;; esac
        echo "mvn $*"
        eval "${DURING:-}"
        mkdir -p acceptance/target/failsafe-reports
        echo "Tests run: ${RUN:-2}, Failures: ${FAILURES:-0}, Errors: ${ERRORS:-0}, Skipped: ${SKIPPED:-0}, Time elapsed: 1 s" \\
            >acceptance/target/failsafe-reports/io.DeepIT.txt
        exit "${STATUS:-0}"
        """;

    @TempDir
    Path home;

    @BeforeEach
    void passOnce() throws IOException {
        assertThat(shell(SETUP + "./quorate test --extended"))
                .contains("-Dquorate.omitted=!extended", "The extended tests have passed");
    }

    @Test
    void theSlowTierLeavesThemOutUntilItIsForced() throws IOException {
        assertThat(shell("echo new | tee README.md docs/unread.md; git add --all; ./quorate test --slow"))
                .contains("-Dquorate.omitted=extended", LEFT_OUT);
        assertThat(shell("./quorate test --slow --all")).doesNotContain("quorate.omitted", LEFT_OUT);
        assertThat(shell("./quorate test --slow")).contains(LEFT_OUT);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "echo new >pom.xml",
                "echo new >api/Api.java",
                "echo new >lua/Lua.java",
                "echo new >docs/read.md",
                "mv api/Api.java api/Renamed.java",
                "chmod +x pom.xml",
                "touch lua/Untracked.java",
                "rm lua/Lua.java"
            })
    void aChangeBringsThemBackForOneRun(String change) throws IOException {
        assertThat(shell(change + "; ./quorate test --slow")).doesNotContain("quorate.omitted", LEFT_OUT);
        assertThat(shell(".ci/extended passed && echo matches")).contains("matches");
    }

    @ParameterizedTest
    @CsvSource({
        "STATUS=1, --extended, 1",
        "STATUS=1, --slow --all, 1",
        "BACKGROUND=1, --slow --all, 1",
        "FAILURES=1, --extended, 0",
        "ERRORS=1, --extended, 0",
        "SKIPPED=1, --extended, 0",
        "RUN=0, --extended, 0",
        "DURING=exit, --extended, 0",
        "DURING='echo new >pom.xml', --extended, 0",
        "RUN=1, --extended -Dit.test=DeepIT#one, 0",
        "RUN=1, --slow --all -Dgroups=alone, 0"
    })
    void anIncompleteOrFailedRunClearsTheRecord(String variable, String arguments, int exitCode) throws IOException {
        assertThat(shell("%s ./quorate test %s || status=$?; echo status ${status:-0}".formatted(variable, arguments)))
                .contains("mvn ", "status " + exitCode);
        assertThat(home.resolve("repository/.ci/passed.txt")).isEmptyFile();
    }

    /** Without the variable CI and a terminal, the script installs nothing. */
    private String shell(String script) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-ec", script)
                .directory(Files.createDirectories(home.resolve("repository")).toFile());
        builder.environment().clear();
        builder.environment()
                .putAll(Map.of(
                        "PATH",
                        home.resolve("bin") + ":" + System.getenv("PATH"),
                        "HOME",
                        home.toString(),
                        "PROJECT",
                        Path.of("..").toAbsolutePath().toString(),
                        "MAVEN",
                        MAVEN));
        try (var shell = new ChildProcess("sh", builder, Files.createTempFile(home, "output", ".txt"))) {
            shell.awaitSuccess(Duration.ofMinutes(1));
            return shell.output();
        }
    }
}
