package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The launcher script {@code bin/quorate}. */
class LauncherTest {
    @TempDir
    Path directory;

    /** Prints how the JVM decoded its first argument and an environment variable. */
    static final class Echo {
        private Echo() {}

        public static void main(String[] arguments) {
            System.out.println(arguments[0].equals("schl\u00FCssel") + " " + "gr\u00FCn".equals(System.getenv("ZONE")));
        }
    }

    /** Installs the launcher with a different main class. */
    private void install(Class<?> main) throws IOException {
        String script = Files.readString(Path.of("src/main/dist/bin/quorate"))
                .replace("${maven.compiler.release}", "25")
                .replace("${quorate.jvm.flags}", "-XX:TieredStopAtLevel=1")
                .replace("$home/lib/${project.build.finalName}.jar", System.getProperty("java.class.path"))
                .replace("io.quorate.cli.Main", "'" + main.getName() + "'");
        Files.createDirectories(directory.resolve("bin"));
        executable(directory.resolve("bin/quorate"), script);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "C", "POSIX", "de_DE.ISO-8859-1", "there_IS.none"})
    void argumentsAndVariablesAreUtf8WhateverTheLocaleIs(String locale) throws IOException, InterruptedException {
        install(Echo.class);

        assertThat(run("schl\\303\\274ssel", Map.of("LC_ALL", locale))).isEqualTo("true true\n");
    }

    /** A node tells a full disk from corruption by the message, which the C library translates into LANGUAGE. */
    @ParameterizedTest
    @CsvSource({"serve, C", "redis-server, C", "up, C", "controller, C", "worker, C", "lock, de"})
    void aNodeGetsUntranslatedErrors(String name, String language) throws IOException, InterruptedException {
        install(Echo.class);
        executable(directory.resolve("bin/java"), "#!/bin/sh\nprintf %s \"$LANGUAGE\"\n");

        assertThat(run(name, Map.of("JAVA_HOME", directory.toString(), "LANGUAGE", "de")))
                .isEqualTo(language);
    }

    @Test
    void invalidUtf8IsRejected() throws IOException, InterruptedException {
        install(Main.class);

        assertThat(run("schl\\374ssel", Map.of())).startsWith("An argument is not valid UTF-8");
    }

    @Test
    void anOlderJavaIsReported() throws IOException, InterruptedException {
        install(Echo.class);
        executable(directory.resolve("bin/java"), "#!/bin/sh\necho started\n");
        Files.writeString(directory.resolve("release"), "JAVA_VERSION=\"17.0.15\"\n");

        assertThat(run("", Map.of("JAVA_HOME", directory.toString()))).contains("needs Java 25 or newer", "is Java 17");
    }

    @ParameterizedTest
    @CsvSource({"get, '', verbs.aot", "worker, '', quorate.aot", "get, -Xmn48m, ''", "worker, -Xms64m, ''"})
    void eachCommandUsesItsAotCache(String name, String options, String cache)
            throws IOException, InterruptedException {
        install(Echo.class);
        executable(directory.resolve("bin/java"), "#!/bin/sh\necho \"$@\"\n");
        Files.createDirectory(directory.resolve("lib"));
        Files.createFile(directory.resolve("lib/verbs.aot"));
        Files.createFile(directory.resolve("lib/quorate.aot"));

        String command = run(name, Map.of("JAVA_HOME", directory.toString(), "QUORATE_JAVA_OPTS", options));

        assertThat(Stream.of(command.split("\\s+"))
                        .filter(word -> word.startsWith("-XX:AOTCache="))
                        .map(word -> word.substring(word.lastIndexOf('/') + 1)))
                .containsExactlyElementsOf(cache.isEmpty() ? List.of() : List.of(cache));
    }

    @ParameterizedTest
    @CsvSource({
        "get, '', true",
        "worker, '', false",
        "up, -Xmx2048m, false",
        "worker, -Xmx256m, true",
        "get, -XX:+UseZGC, false"
    })
    void theSerialCollectorIsForSmallHeapsUnlessAnotherIsChosen(String name, String options, boolean isSerial)
            throws IOException, InterruptedException {
        install(Echo.class);
        executable(directory.resolve("bin/java"), "#!/bin/sh\necho \"$@\"\n");

        String command = run(name, Map.of("JAVA_HOME", directory.toString(), "QUORATE_JAVA_OPTS", options));

        assertThat(command.contains("+UseSerialGC")).as(command).isEqualTo(isSerial);
    }

    @ParameterizedTest
    @CsvSource({
        "get, JAVA_TOOL_OPTIONS, -XX:+UseG1GC",
        "get, JDK_JAVA_OPTIONS, -XX:+UseParallelGC",
        "get, _JAVA_OPTIONS, -XX:+UseG1GC",
        "worker, QUORATE_JAVA_OPTS, -Xshare:off",
        "worker, JAVA_TOOL_OPTIONS, -XX:SharedArchiveFile=absent.jsa",
        "worker, QUORATE_JAVA_OPTS, -XX:MinHeapFreeRatio=65",
        "worker, QUORATE_JAVA_OPTS, -XX:+UnlockExperimentalVMOptions -XX:G1NewSizePercent=40"
    })
    void theLaunchersOptionsYieldToTheUsers(String name, String variable, String options)
            throws IOException, InterruptedException {
        install(Echo.class);
        Files.createDirectory(directory.resolve("lib"));
        Files.createFile(directory.resolve("lib/quorate.aot"));

        assertThat(run(name, Map.of(variable, options))).endsWith("false true\n");
    }

    @ParameterizedTest
    @CsvSource({
        "serve, '', true",
        "redis-server, '', true",
        "worker, '', true",
        "up, '', false",
        "serve, -XX:MaxRAM=256m, false",
        "serve, -XX:TieredStopAtLevel=1, false"
    })
    void aNodeCompilesAheadIfItHasBothCompilers(String name, String options, boolean isEager)
            throws IOException, InterruptedException {
        install(Echo.class);
        executable(directory.resolve("bin/java"), "#!/bin/sh\necho \"$@\"\n");

        String command = run(name, Map.of("JAVA_HOME", directory.toString(), "QUORATE_JAVA_OPTS", options));

        assertThat(command.contains("+AOTCompileEagerly")).as(command).isEqualTo(isEager);
    }

    /** The JVM ignores a name that matches nothing. */
    @Test
    void theMethodsThatAreNotInlinedExist() throws IOException, InterruptedException, ClassNotFoundException {
        install(Echo.class);
        executable(directory.resolve("bin/java"), "#!/bin/sh\necho \"$@\"\n");

        List<MatchResult> methods = Pattern.compile("dontinline,(\\S+)::(\\w+)")
                .matcher(run("serve", Map.of("JAVA_HOME", directory.toString())))
                .results()
                .toList();

        assertThat(methods).isNotEmpty();
        for (MatchResult method : methods) {
            assertThat(Class.forName(method.group(1)).getDeclaredMethods())
                    .extracting(Method::getName)
                    .contains(method.group(2));
        }
    }

    @ParameterizedTest
    @CsvSource({"25.0.3, Unrecognized VM option", "27, false true"})
    void anOptionThatALaterJavaHasRemovedIsIgnored(String version, String printed)
            throws IOException, InterruptedException {
        install(Echo.class);
        executable(
                directory.resolve("bin/java"),
                "#!/bin/sh\nexec '%s/bin/java' -XX:+Removed \"$@\"\n".formatted(System.getProperty("java.home")));
        Files.writeString(directory.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");

        assertThat(run("worker", Map.of("JAVA_HOME", directory.toString()))).contains(printed);
    }

    /**
     * Runs the launcher with one argument.
     *
     * @param argument a printf format, because this JVM's locale may not support non-ASCII characters
     */
    private String run(String argument, Map<String, String> environment) throws IOException, InterruptedException {
        String line = "ZONE=$(printf 'gr\\303\\274n') exec \"$0\" \"$(printf '" + argument + "')\"";
        ProcessBuilder builder = new ProcessBuilder(List.of(
                        "sh", "-c", line, directory.resolve("bin/quorate").toString()))
                .redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().putAll(environment);
        Process process = builder.start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return printed;
    }

    private static void executable(Path file, String content) throws IOException {
        Files.writeString(file, content);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
