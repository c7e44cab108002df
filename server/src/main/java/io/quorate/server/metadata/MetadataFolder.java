package io.quorate.server.metadata;

import io.quorate.server.files.Folders;
import io.quorate.server.metadata.PeersFile.Membership;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.stream.Collectors;

/** One controller's folder, held against other processes and checked to belong to the group that it is opened for. */
final class MetadataFolder implements AutoCloseable {
    /** Where Ratis keeps its files. */
    static final String STORAGE = "raft";

    /** What a recovery puts in its place; it is whole once the former is set aside. */
    static final String NEXT_STORAGE = "raft-next";

    /** A file that is there once the controller has heard that it is no member. */
    static final String REMOVED = "removed";

    /** A file that is there from the start on an empty folder until {@link VoteGuard} lets the controller vote. */
    static final String NO_VOTE = "no-vote";

    private final Path folder;
    private final FileChannel lockFile;
    private Membership membership;
    private volatile boolean mayVote;

    private MetadataFolder(Path folder, FileChannel lockFile, Membership membership) {
        this.membership = membership;
        this.folder = folder;
        this.lockFile = lockFile;
        this.mayVote = !Files.exists(folder.resolve(NO_VOTE));
    }

    static MetadataFolder open(MetadataLogSettings settings) throws IOException, MetadataLogRefused {
        Path folder = settings.folder();
        Folders.create(folder);
        FileChannel lockFile =
                FileChannel.open(folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            lock(folder, lockFile);
            finishRecovery(folder);
            return new MetadataFolder(folder, lockFile, check(folder, Membership.of(settings), settings.joins()));
        } catch (IOException | MetadataLogRefused | RuntimeException refused) {
            lockFile.close();
            throw refused;
        }
    }

    static void finishRecovery(Path folder) throws IOException {
        if (Files.exists(folder.resolve(NEXT_STORAGE)) && !Files.exists(folder.resolve(STORAGE))) {
            Files.move(folder.resolve(NEXT_STORAGE), folder.resolve(STORAGE));
            SnapshotFiles.syncFolder(folder);
        }
    }

    private static void lock(Path folder, FileChannel lockFile) throws IOException, MetadataLogRefused {
        FileLock lock = null;
        try {
            lock = lockFile.tryLock();
        } catch (OverlappingFileLockException heldInThisProcess) {
            // Answered below like a lock that another process holds.
        }
        if (lock == null) {
            throw new MetadataLogRefused("Folder " + folder
                    + " is in use by another controller: stop that one first, or give this one a folder of its own");
        }
    }

    private static Membership check(Path folder, Membership wanted, boolean joins)
            throws IOException, MetadataLogRefused {
        Optional<Membership> found = PeersFile.read(folder);
        if (found.isPresent() && !compatible(found.get(), wanted)) {
            throw new MetadataLogRefused(
                    "Folder " + folder + " was created for " + describe(found.get()) + ", not for " + describe(wanted)
                            + "; nothing was changed: start with the former, or with another folder; a group is"
                            + " changed with 'quorate controller add'");
        }
        if (Files.exists(folder.resolve(REMOVED))) {
            throw new MetadataLogRefused(noMember(wanted.controllerId()));
        }
        if (found.isEmpty() && Files.exists(folder.resolve(STORAGE))) {
            throw new MetadataLogRefused("Folder " + folder + " holds a metadata log but its file '"
                    + PeersFile.in(folder).getFileName() + "' is missing; nothing was changed: restore the folder");
        }
        Membership kept = found.map(Membership::hasChanged).orElse(joins) ? wanted.changed() : wanted;
        if (!Files.exists(folder.resolve(STORAGE)) && kept.peers().size() != 1) {
            Files.write(folder.resolve(NO_VOTE), new byte[0]);
            Folders.sync(folder);
        }
        if (!found.equals(Optional.of(kept))) {
            PeersFile.write(folder, kept);
        }
        return kept;
    }

    private static String noMember(String id) {
        return "Controller " + id
                + " was removed from the group, or never added to it. To have it take part, start it on an"
                + " empty folder with JOIN=yes and run 'quorate controller add'.";
    }

    /** Whether the members are those that the log names, whatever the settings say. */
    synchronized boolean hasChanged() {
        return membership.hasChanged();
    }

    synchronized void noteChanged() throws IOException {
        if (!hasChanged()) {
            membership = membership.changed();
            PeersFile.write(folder, membership);
        }
    }

    boolean mayVote() {
        return mayVote;
    }

    void allowVoting() throws IOException {
        Files.deleteIfExists(folder.resolve(NO_VOTE));
        Folders.sync(folder);
        mayVote = true;
    }

    /** Keeps the controller from starting on this folder again; answers the line that it ends with. */
    synchronized MetadataLogRefused noteRemoved() throws IOException {
        Files.write(folder.resolve(REMOVED), new byte[0]);
        SnapshotFiles.syncFolder(folder);
        return new MetadataLogRefused(noMember(membership.controllerId()));
    }

    /** Controllers may move, but settings do not change who they are. */
    private static boolean compatible(Membership found, Membership wanted) {
        return found.groupName().equals(wanted.groupName())
                && found.controllerId().equals(wanted.controllerId())
                && (found.hasChanged() || found.ids().equals(wanted.ids()));
    }

    private static String describe(Membership membership) {
        String peers = membership.peers().stream()
                .map(peer -> peer.id() + "=" + peer.address())
                .collect(Collectors.joining(","));
        String group =
                membership.hasChanged() ? "" : " of " + membership.peers().size() + " (" + peers + ")";
        return "controller " + membership.controllerId() + group + " in cluster '" + membership.groupName() + "'";
    }

    /** The folder in which Ratis keeps its files. */
    Path storage() {
        return folder.resolve(STORAGE);
    }

    /** Releases the lock on the folder. */
    @Override
    public void close() throws IOException {
        lockFile.close();
    }
}
