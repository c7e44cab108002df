package io.quorate.node.wiring.worker;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.files.Directories;
import io.quorate.platform.files.DurableFiles;
import io.quorate.platform.files.IoErrors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;

/**
 * Stores an {@link Identity} as {@code name=value} lines: {@code format}, one line for each component, and finally
 * {@code checksum}, the CRC32C of all preceding lines in 8 hex digits.
 *
 * <p>All formats have the same lines.
 */
final class IdentityFile {
    private static final int VERSION = Identity.formatAt(FeatureLevel.CURRENT);

    private final Path file;

    IdentityFile(Path file) {
        this.file = file;
    }

    /** Returns empty if the file does not exist. */
    Optional<Identity> read() throws StartupException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(parse(Files.readAllLines(file)));
        } catch (IOException | IllegalArgumentException e) {
            throw corrupted(e);
        }
    }

    private Identity parse(List<String> lines) throws StartupException {
        Map<String, String> values = new TreeMap<>();
        for (String line : lines) {
            int equals = line.indexOf('=');
            if (equals > 0) {
                values.put(line.substring(0, equals), line.substring(equals + 1));
            }
        }
        String version = values.getOrDefault("format", "");
        if (IntStream.rangeClosed(1, VERSION).mapToObj(Integer::toString).noneMatch(version::equals)) {
            throw new StartupException("File " + file + " has format version " + version
                    + ", but this release reads version " + VERSION + ". Start the release that wrote it.");
        }
        if (!checksum(lines.subList(0, lines.size() - 1)).equals(values.get("checksum"))) {
            throw new IllegalArgumentException("checksum mismatch");
        }
        return new Identity(
                required(values, "worker"),
                UUID.fromString(required(values, "disk")),
                Long.parseLong(required(values, "incarnation")),
                Optional.ofNullable(values.get("cluster")).map(UUID::fromString),
                StorageKind.valueOf(required(values, "storage").toUpperCase(Locale.ROOT)),
                Long.parseLong(values.getOrDefault("stopped", "0")),
                // Earlier releases ignore this line and drop it. Their last incarnation counts as confirmed.
                Long.parseLong(values.getOrDefault("confirmed", required(values, "incarnation"))),
                Integer.parseInt(version));
    }

    private static String required(Map<String, String> values, String name) {
        String value = values.get(name);
        if (value == null) {
            throw new IllegalArgumentException("missing " + name);
        }
        return value;
    }

    StartupException corrupted(Exception cause) {
        if (IoErrors.isEnvironmental(cause)) {
            return new StartupException("Cannot read " + file + " (" + cause + "). Nothing was changed.", cause);
        }
        return new StartupException(
                "File " + file + " is corrupt (" + cause.getMessage()
                        + "). Move the data directory away; the worker will then start empty and copy its data"
                        + " from other replicas.",
                cause);
    }

    /** Replaces the file atomically and durably. */
    void write(Identity identity) throws IOException {
        List<String> lines = new ArrayList<>();
        lines.add("format=" + identity.format());
        lines.add("worker=" + identity.worker());
        lines.add("disk=" + identity.disk());
        lines.add("incarnation=" + identity.incarnation());
        identity.cluster().ifPresent(cluster -> lines.add("cluster=" + cluster));
        lines.add("storage=" + identity.storage().name().toLowerCase(Locale.ROOT));
        lines.add("stopped=" + identity.stopped());
        lines.add("confirmed=" + identity.confirmed());
        lines.add("checksum=" + checksum(lines));
        DurableFiles.replace(file, Bytes.utf8(String.join("\n", lines) + "\n"));
        Directories.sync(file.resolveSibling("."));
    }

    private static String checksum(List<String> lines) {
        CRC32C crc = new CRC32C();
        lines.forEach(line -> crc.update((line + "\n").getBytes(StandardCharsets.UTF_8)));
        return "%08x".formatted(crc.getValue());
    }
}
