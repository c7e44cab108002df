package io.quorate.spec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Runs TLC in a separate process.
 *
 * <p>One worker thread searches breadth first, so counterexamples are shortest and reproducible.
 */
final class ModelChecker {
    private static final long MAX_MINUTES = 30;
    private static final String MAX_HEAP = "-Xmx2g";

    private final Path specifications;
    private final Path target;

    /**
     * @param specifications the directory of the modules
     * @param target the directory for TLC's files
     */
    ModelChecker(Path specifications, Path target) {
        this.specifications = specifications.toAbsolutePath();
        this.target = target.toAbsolutePath();
    }

    Run check(Model model) throws IOException, InterruptedException {
        Path directory = target.resolve("tlc").resolve(model.name());
        Path output = target.resolve("tlc").resolve(model.name() + ".out");
        delete(directory);
        Files.createDirectories(directory);
        Process process = new ProcessBuilder(command(model, directory))
                .directory(specifications.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            if (!process.waitFor(MAX_MINUTES, TimeUnit.MINUTES)) {
                throw new IllegalStateException(model.name() + " takes longer than " + MAX_MINUTES + " minutes");
            }
        } finally {
            process.destroyForcibly();
        }
        delete(directory);
        return new Run(output, Files.readString(output));
    }

    private static List<String> command(Model model, Path directory) {
        return List.of(
                // The tests of other modules run meanwhile, and some of them have deadlines.
                "nice",
                "-n",
                "19",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                MAX_HEAP,
                "-XX:+UseSerialGC",
                "-Djava.io.tmpdir=" + directory,
                "-cp",
                System.getProperty("java.class.path"),
                "tlc2.TLC",
                "-workers",
                "1",
                "-metadir",
                directory.toString(),
                "-config",
                model.file().toAbsolutePath().toString(),
                model.module() + ".tla");
    }

    private static void delete(Path directory) throws IOException {
        if (Files.exists(directory)) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }
}
