package io.quorate.node.wiring.worker;

import io.quorate.core.cluster.FeatureLevel;
import io.quorate.node.config.StorageKind;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.files.IoErrors;
import io.quorate.platform.files.StateFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Stores an {@link Identity} in a {@link StateFile}, with one field for each component. All versions have the same. */
final class IdentityFile {
    private static final int VERSION = Identity.formatAt(FeatureLevel.CURRENT);

    private static final String REMEDY =
            "Move the data directory away; the worker will then start empty and copy its data from other replicas.";

    private final StateFile file;

    IdentityFile(Path file) {
        this.file = new StateFile(file, VERSION, REMEDY);
    }

    /** Returns empty if the file does not exist. */
    Optional<Identity> read() throws StartupException {
        try {
            return file.read().map(content -> parse(content.version(), content.fields()));
        } catch (StateFile.UnreadableException unreadable) {
            throw new StartupException(String.valueOf(unreadable.getMessage()), unreadable);
        } catch (IOException | IllegalArgumentException e) {
            throw corrupted(e);
        }
    }

    private static Identity parse(int version, Map<String, String> values) {
        return new Identity(
                required(values, "worker"),
                UUID.fromString(required(values, "disk")),
                Long.parseLong(required(values, "incarnation")),
                Optional.ofNullable(values.get("cluster")).map(UUID::fromString),
                StorageKind.valueOf(required(values, "storage").toUpperCase(Locale.ROOT)),
                Long.parseLong(values.getOrDefault("stopped", "0")),
                // Earlier releases ignore this line and drop it. Their last incarnation counts as confirmed.
                Long.parseLong(values.getOrDefault("confirmed", required(values, "incarnation"))),
                version);
    }

    private static String required(Map<String, String> values, String name) {
        String value = values.get(name);
        if (value == null) {
            throw new IllegalArgumentException("missing " + name);
        }
        return value;
    }

    StartupException corrupted(Exception cause) {
        return new StartupException(
                IoErrors.isEnvironmental(cause)
                        ? "Cannot read " + file.path() + " (" + cause + "). Nothing was changed."
                        : "File " + file.path() + " is corrupt (" + cause.getMessage() + "). " + REMEDY,
                cause);
    }

    /** Replaces the file atomically and durably. */
    void write(Identity identity) throws IOException {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("worker", identity.worker());
        fields.put("disk", identity.disk());
        fields.put("incarnation", identity.incarnation());
        identity.cluster().ifPresent(cluster -> fields.put("cluster", cluster));
        fields.put("storage", identity.storage().name().toLowerCase(Locale.ROOT));
        fields.put("stopped", identity.stopped());
        fields.put("confirmed", identity.confirmed());
        file.write(identity.format(), fields);
    }
}
