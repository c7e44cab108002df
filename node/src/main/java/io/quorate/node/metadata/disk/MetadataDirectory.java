package io.quorate.node.metadata.disk;

import io.quorate.node.metadata.MetadataLogException;
import io.quorate.node.metadata.MetadataLogSettings;
import io.quorate.node.metadata.disk.PeersFile.Membership;
import io.quorate.platform.files.Directories;
import io.quorate.platform.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;

/** A controller's metadata directory, checked against the configured group. The caller has locked the data directory. */
public final class MetadataDirectory {
    /** The Ratis storage directory. */
    public static final String STORAGE = "raft";

    /** The replacement storage written by a recovery. It is complete once the old storage has been moved away. */
    public static final String NEXT_STORAGE = "raft-next";

    /** Marker file: this controller was removed from the group. */
    public static final String REMOVED = "removed";

    /** The storage from before the latest {@link #resetIfRemoved}. */
    static final String FORMER_STORAGE = "raft-removed";

    /** Marker file: the controller started empty, and {@code VoteGuard} has not allowed it to vote yet. */
    public static final String NO_VOTE = "no-vote";

    private final Path directory;
    private Membership membership;
    private volatile boolean mayVote;

    private MetadataDirectory(Path directory, Membership membership) {
        this.membership = membership;
        this.directory = directory;
        this.mayVote = !Files.exists(directory.resolve(NO_VOTE));
    }

    public static MetadataDirectory open(MetadataLogSettings settings) throws IOException, MetadataLogException {
        Path directory = settings.directory();
        Directories.create(directory);
        finishRecovery(directory);
        return new MetadataDirectory(directory, check(directory, Membership.of(settings), settings.joins()));
    }

    public static void finishRecovery(Path directory) throws IOException {
        if (Files.exists(directory.resolve(NEXT_STORAGE)) && !Files.exists(directory.resolve(STORAGE))) {
            Files.move(directory.resolve(NEXT_STORAGE), directory.resolve(STORAGE));
            Directories.sync(directory);
        }
    }

    /**
     * Turns the directory of a removed controller into that of one which waits to be added. The caller has locked it. After
     * a crash, the marker is still there, and the next call continues.
     */
    public static void resetIfRemoved(Path directory) throws IOException, MetadataLogException {
        if (!Files.exists(directory.resolve(REMOVED))) {
            return;
        }
        Optional<Membership> found = PeersFile.read(directory);
        if (found.isPresent()) {
            // Otherwise the first node of a cluster would create another.
            PeersFile.write(directory, found.get().reconfigured());
        }
        if (Files.exists(directory.resolve(STORAGE))) {
            DurableFiles.deleteTree(directory.resolve(FORMER_STORAGE));
            Files.move(directory.resolve(STORAGE), directory.resolve(FORMER_STORAGE));
        }
        Directories.sync(directory);
        Files.delete(directory.resolve(REMOVED));
        Directories.sync(directory);
    }

    private static Membership check(Path directory, Membership configured, boolean joins)
            throws IOException, MetadataLogException {
        Optional<Membership> found = PeersFile.read(directory);
        if (found.isPresent() && !compatible(found.get(), configured)) {
            throw new MetadataLogException("Directory " + directory + " was created for " + describe(found.get())
                    + ", not for " + describe(configured)
                    + ". Nothing was changed. Restore the original settings or use a different directory. To"
                    + " change the membership, run 'quorate controller add'.");
        }
        if (Files.exists(directory.resolve(REMOVED))) {
            throw new MetadataLogException(notAMemberMessage(configured.controllerId()));
        }
        if (found.isEmpty() && Files.exists(directory.resolve(STORAGE))) {
            throw new MetadataLogException("Directory " + directory + " contains a metadata log, but its '"
                    + PeersFile.in(directory).getFileName()
                    + "' file is missing. Nothing was changed. Restore the directory from a copy.");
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
                + " was removed from the group or never added to it. To add it, start it with an empty data"
                + " directory and JOIN=yes, then run 'quorate controller add'.";
    }

    /** Whether the membership has changed, so that the log defines it instead of the settings. */
    public synchronized boolean isReconfigured() {
        return membership.isReconfigured();
    }

    public synchronized void markReconfigured() throws IOException {
        if (!isReconfigured()) {
            membership = membership.reconfigured();
            PeersFile.write(directory, membership);
        }
    }

    public boolean mayVote() {
        return mayVote;
    }

    public void allowVoting() throws IOException {
        Files.deleteIfExists(directory.resolve(NO_VOTE));
        Directories.sync(directory);
        mayVote = true;
    }

    /** Prevents further startups from this directory and returns the error to exit with. */
    public synchronized MetadataLogException markRemoved() throws IOException {
        Files.write(directory.resolve(REMOVED), new byte[0]);
        Directories.sync(directory);
        return new MetadataLogException(notAMemberMessage(membership.controllerId()));
    }

    /** Settings may change the controllers' addresses, but not their IDs. */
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

    public Path storage() {
        return directory.resolve(STORAGE);
    }
}
