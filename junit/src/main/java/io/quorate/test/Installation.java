package io.quorate.test;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The Quorate runtime that tests start, and their temporary directory, which is deleted when the JVM exits. */
final class Installation {
    private static final String ARCHIVE = "/quorate-runtime.tar.gz";

    private static @Nullable Path directory;
    private static @Nullable Path home;

    private Installation() {}

    static synchronized Path directory() throws IOException {
        if (directory == null) {
            Path created = Files.createTempDirectory("quorate-test-");
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                Host.killAll();
                delete(created);
            }));
            directory = created;
        }
        return directory;
    }

    static synchronized Path program() throws IOException {
        if (home == null) {
            String given = System.getProperty("quorate.home", System.getenv("QUORATE_HOME"));
            home = given == null ? unpack() : Path.of(given);
        }
        return home.resolve("bin/quorate");
    }

    private static Path unpack() throws IOException {
        try (InputStream archive = Installation.class.getResourceAsStream(ARCHIVE)) {
            if (archive == null) {
                throw new IllegalStateException(
                        "No Quorate runtime was found. Add the dependency io.quorate:quorate-runtime"
                                + " with the classifier linux-x64, or set QUORATE_HOME to an unpacked archive.");
            }
            Path target = Files.createTempDirectory(directory(), "runtime-");
            Path packed = target.resolve("packed");
            Files.copy(archive, packed);
            run("tar", "-xzf", packed.toString(), "--strip-components=1", "-C", target.toString());
            return target;
        }
    }

    static void delete(Path tree) {
        run("rm", "-rf", tree.toString());
    }

    static void run(String... command) {
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.onExit().join().exitValue() != 0) {
                throw new IllegalStateException(String.join(" ", command) + " failed: " + output);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
