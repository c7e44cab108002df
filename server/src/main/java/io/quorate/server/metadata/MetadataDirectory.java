package io.quorate.server.metadata;

import io.quorate.server.files.Directories;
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
final class MetadataDirectory implements AutoCloseable {
    /** Where Ratis keeps its files. */
    static final String STORAGE = "raft";

    /** What a recovery puts in its place; it is whole once the former is set aside. */
    static final String NEXT_STORAGE = "raft-next";

    /** A file that is there once the controller has heard that it is no member. */
    static final String REMOVED = "removed";

    /** A file that is there from the start on an empty folder until {@link VoteGuard} lets the controller vote. */
    static final String NO_VOTE = "no-vote";

    private final Path directory;
    private final FileChannel lockFile;
    private Membership membership;
    private volatile boolean mayVote;

    private MetadataDirectory(Path directory, FileChannel lockFile, Membership membership) {
        this.membership = membership;
        this.directory = directory;
        this.lockFile = lockFile;
        this.mayVote = !Files.exists(directory.resolve(NO_VOTE));
    }

    static MetadataDirectory open(MetadataLogSettings settings) throws IOException, MetadataLogException {
        Path directory = settings.directory();
        Directories.create(directory);
        FileChannel lockFile =
                FileChannel.open(directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            lock(directory, lockFile);
            finishRecovery(directory);
            return new MetadataDirectory(
                    directory, lockFile, check(directory, Membership.of(settings), settings.joins()));
        } catch (IOException | MetadataLogException | RuntimeException refused) {
            lockFile.close();
            throw refused;
        }
    }

    static void finishRecovery(Path directory) throws IOException {
        if (Files.exists(directory.resolve(NEXT_STORAGE)) && !Files.exists(directory.resolve(STORAGE))) {
            Files.move(directory.resolve(NEXT_STORAGE), directory.resolve(STORAGE));
            SnapshotFiles.syncDirectory(directory);
        }
    }

    private static void lock(Path directory, FileChannel lockFile) throws IOException, MetadataLogException {
        FileLock lock = null;
        try {
            lock = lockFile.tryLock();
        } catch (OverlappingFileLockException heldInThisProcess) {
            // Answered below like a lock that another process holds.
        }
        if (lock == null) {
            throw new MetadataLogException("Folder " + directory
                    + " is in use by another controller: stop that one first, or give this one a folder of its own");
        }
    }

    private static Membership check(Path directory, Membership configured, boolean joins)
            throws IOException, MetadataLogException {
        Optional<Membership> found = PeersFile.read(directory);
        if (found.isPresent() && !compatible(found.get(), configured)) {
            throw new MetadataLogException("Folder " + directory + " was created for " + describe(found.get())
                    + ", not for " + describe(configured)
                    + "; nothing was changed: start with the former, or with another folder; a group is"
                    + " changed with 'quorate controller add'");
        }
        if (Files.exists(directory.resolve(REMOVED))) {
            throw new MetadataLogException(notAMemberMessage(configured.controllerId()));
        }
        if (found.isEmpty() && Files.exists(directory.resolve(STORAGE))) {
            throw new MetadataLogException("Folder " + directory + " holds a metadata log but its file '"
                    + PeersFile.in(directory).getFileName() + "' is missing; nothing was changed: restore the folder");
        }
        Membership effective =
                found.map(Membership::isReconfigured).orElse(joins) ? configured.reconfigured() : configured;
        if (!Files.exists(directory.resolve(STORAGE)) && effective.peers().size() != 1) {
            Files.write(directory.resolve(NO_VOTE), new byte[0]);
            Directories.sync(directory);
        }
        if (!found.equals(Optional.of(effective))) {
            PeersFile.write(directory, effective);
        }
        return effective;
    }

    private static String notAMemberMessage(String id) {
        return "Controller " + id
                + " was removed from the group, or never added to it. To have it take part, start it on an"
                + " empty folder with JOIN=yes and run 'quorate controller add'.";
    }

    /** Whether the members are those that the log names, whatever the settings say. */
    synchronized boolean isReconfigured() {
        return membership.isReconfigured();
    }

    synchronized void markReconfigured() throws IOException {
        if (!isReconfigured()) {
            membership = membership.reconfigured();
            PeersFile.write(directory, membership);
        }
    }

    boolean mayVote() {
        return mayVote;
    }

    void allowVoting() throws IOException {
        Files.deleteIfExists(directory.resolve(NO_VOTE));
        Directories.sync(directory);
        mayVote = true;
    }

    /** Keeps the controller from starting on this folder again; answers the line that it ends with. */
    synchronized MetadataLogException markRemoved() throws IOException {
        Files.write(directory.resolve(REMOVED), new byte[0]);
        SnapshotFiles.syncDirectory(directory);
        return new MetadataLogException(notAMemberMessage(membership.controllerId()));
    }

    /** Controllers may move, but settings do not change who they are. */
    private static boolean compatible(Membership found, Membership configured) {
        return found.groupName().equals(configured.groupName())
                && found.controllerId().equals(configured.controllerId())
                && (found.isReconfigured() || found.ids().equals(configured.ids()));
    }

    private static String describe(Membership membership) {
        String peers = membership.peers().stream()
                .map(peer -> peer.id() + "=" + peer.address())
                .collect(Collectors.joining(","));
        String group =
                membership.isReconfigured() ? "" : " of " + membership.peers().size() + " (" + peers + ")";
        return "controller " + membership.controllerId() + group + " in cluster '" + membership.groupName() + "'";
    }

    /** The folder in which Ratis keeps its files. */
    Path storage() {
        return directory.resolve(STORAGE);
    }

    /** Releases the lock on the folder. */
    @Override
    public void close() throws IOException {
        lockFile.close();
    }
}
