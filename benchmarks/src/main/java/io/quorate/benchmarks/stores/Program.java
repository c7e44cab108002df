package io.quorate.benchmarks.stores;

import io.quorate.acceptance.harness.SystemCommand;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A third-party program that must be installed.
 *
 * @param title the product name
 * @param name the executable's name on the PATH
 * @param debianPackage the package that provides it
 */
record Program(String title, String name, String debianPackage) {
    private static final Pattern VERSION = Pattern.compile("\\d+\\.\\d+[.\\d]*");

    /**
     * Returns the path of the executable.
     *
     * @throws IllegalStateException with installation instructions, if it is not installed
     */
    Path path() {
        return found().orElseThrow(
                        () -> new IllegalStateException(("The program '%s' is not installed. On Debian and Ubuntu:"
                                        + " sudo apt-get update && sudo apt-get install -y %s. Or leave out what needs it.")
                                .formatted(name, debianPackage)));
    }

    Optional<Path> found() {
        return SystemCommand.find(name)
                .or(() -> Optional.of(Path.of("/usr/sbin", name)).filter(Files::isExecutable));
    }

    /** Returns the version, or empty if the program is not installed. */
    Optional<Version> version() {
        return found().map(program -> VERSION.matcher(
                        SystemCommand.run(program.toString(), "--version").output()))
                .filter(Matcher::find)
                .map(number -> Version.parse(number.group()));
    }

    String text() {
        return title + version().map(number -> " " + number).orElse("");
    }
}
