package io.quorate.storage.store.json;

import io.quorate.api.Bytes;
import io.quorate.core.port.ReplicaMeta;
import io.quorate.core.wire.MalformedException;
import io.quorate.platform.files.Directories;
import io.quorate.platform.files.DurableFiles;
import io.quorate.storage.store.ReplicaState;
import io.quorate.storage.store.ReplicaStateV3;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

/**
 * Installs a staged snapshot as the state of a replica.
 *
 * <p>The commit point is the rename of the staging directory into {@code installing}. All later steps are idempotent
 * and are repeated at startup after a crash.
 */
final class JsonInstall {
    /** Stored next to the key files: the meta record, the key journal and the idempotency journal. */
    static final String META = ".meta";

    static final String KEYS = ".keys";
    static final String IDEMPOTENCY = ".remembered";

    private static final Set<String> METADATA_FILES = Set.of(META, KEYS, IDEMPOTENCY);

    private final JsonLayout layout;
    private final int partition;
    private final Path directory;

    JsonInstall(JsonLayout layout, int partition) {
        this.layout = layout;
        this.partition = partition;
        this.directory = layout.installing(partition);
    }

    /** Commits the staged directory, whose files must be durable, as the replica's state. */
    static JsonInstall commit(JsonLayout layout, Path staged, ReplicaMeta meta) throws IOException {
        JsonInstall install = new JsonInstall(layout, meta.partition());
        DurableFiles.replaceDurably(staged.resolve(META), ReplicaStateV3.encode(new ReplicaState(meta, 0)));
        DurableFiles.move(staged, install.directory);
        Directories.sync(layout.installing());
        return install;
    }

    /** Moves the remaining files into place and returns the new meta. */
    ReplicaMeta finish() throws IOException {
        ReplicaMeta meta = readMeta(directory.resolve(META), partition);
        for (Path file : DurableFiles.list(directory)) {
            String name = file.getFileName().toString();
            if (!METADATA_FILES.contains(name)) {
                DurableFiles.move(file, layout.root().resolve(name));
            }
        }
        finishKeys();
        finishIdempotency();
        writeMeta(layout, meta);
        DurableFiles.deleteTree(directory);
        Directories.sync(layout.installing());
        return meta;
    }

    /** Deletes obsolete key files, then replaces the key journal. */
    private void finishKeys() throws IOException {
        Path replacement = directory.resolve(KEYS);
        if (Files.exists(replacement)) {
            Set<Bytes> removed = layout.journal(partition).load().entries.keySet();
            removed.removeAll(
                    new Journal<>(directory, KEYS, Journal.KEYS).load().entries.keySet());
            for (Bytes key : removed) {
                Files.deleteIfExists(layout.root().resolve(JsonNames.of(key)));
            }
            Directories.sync(layout.root());
            DurableFiles.move(replacement, layout.journals().resolve(Integer.toString(partition)));
            Directories.sync(layout.journals());
        }
    }

    private void finishIdempotency() throws IOException {
        Path replacement = directory.resolve(IDEMPOTENCY);
        if (Files.exists(replacement)) {
            DurableFiles.move(replacement, layout.idempotency().resolve(Integer.toString(partition)));
            Directories.sync(layout.idempotency());
        }
    }

    /** Completes the installs that a crash interrupted. Called at startup. */
    static void finishAll(JsonLayout layout) throws IOException {
        for (Map.Entry<Integer, Path> each :
                JsonLayout.numbered(layout.installing()).entrySet()) {
            if (Files.exists(each.getValue().resolve(META))) {
                new JsonInstall(layout, each.getKey()).finish();
            } else {
                // The meta file is deleted only after the install is complete.
                DurableFiles.deleteTree(each.getValue());
            }
        }
    }

    /** Throws {@link MalformedException} if the file is corrupt or belongs to another partition. */
    static ReplicaMeta readMeta(Path file, int partition) throws IOException {
        ReplicaMeta meta =
                ReplicaStateV3.decode(Bytes.wrap(Files.readAllBytes(file))).meta();
        if (meta.partition() != partition) {
            throw new MalformedException(file + " belongs to partition " + meta.partition());
        }
        return meta;
    }

    static void writeMeta(JsonLayout layout, ReplicaMeta meta) throws IOException {
        DurableFiles.replaceDurably(layout.replica(meta.partition()), ReplicaStateV3.encode(new ReplicaState(meta, 0)));
    }
}
