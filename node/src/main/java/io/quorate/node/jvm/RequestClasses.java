package io.quorate.node.jvm;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URL;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.jar.JarEntry;

/**
 * Initializes the classes that serve requests, before a worker starts (ADR 94). A follower uses few of them, and would
 * otherwise load the others while clients wait for it to take over.
 */
public final class RequestClasses {
    private static final List<String> PACKAGES = List.of(
            "core/collection",
            "core/message",
            "core/redis",
            "core/replica",
            "core/wire",
            "core/worker",
            "lua",
            "redis",
            "resp");

    private static final String SUFFIX = ".class";

    private RequestClasses() {}

    /** @param thread the one that uses them, if any does yet: two that initialize classes in different orders can deadlock */
    public static void initialize(Executor thread) {
        for (String name : PACKAGES) {
            classesUnder("io/quorate/" + name + "/").forEach(each -> thread.execute(() -> initializeClass(each)));
        }
    }

    /** Returns none if they are not in a jar, as in an IDE. */
    private static List<String> classesUnder(String directory) {
        URL location = Objects.requireNonNull(RequestClasses.class.getResource("/" + directory), directory);
        try {
            if (!(location.openConnection() instanceof JarURLConnection jar)) {
                return List.of();
            }
            return jar.getJarFile().stream()
                    .map(JarEntry::getName)
                    .filter(file -> file.startsWith(directory) && file.endsWith(SUFFIX))
                    .map(file ->
                            file.substring(0, file.length() - SUFFIX.length()).replace('/', '.'))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void initializeClass(String name) {
        try {
            Class.forName(name);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("A jar is damaged or was replaced during the start", e);
        }
    }
}
