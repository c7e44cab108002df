package io.quorate.node.metadata.disk;

import io.quorate.node.metadata.ControllerPeer;
import io.quorate.node.metadata.MetadataLogException;
import io.quorate.node.metadata.MetadataLogSettings;
import io.quorate.platform.files.StateFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The {@link StateFile} that records which controller group a directory was created for.
 * <pre>
 * quorate-controllers VERSION
 * group NAME
 * self ID
 * controller ID HOST PORT     (one line for each controller)
 * crc32c CHECKSUM             (8 hex digits, over all preceding lines)
 * </pre>
 *
 * <p>Version 1 lists the initial members. Version 2 lists none: the membership has changed, and the log defines it.
 */
public final class PeersFile {
    private static final int VERSION = 1;
    private static final int VERSION_RECONFIGURED = 2;

    private PeersFile() {}

    /** The content of the file. */
    public record Membership(String groupName, String controllerId, List<ControllerPeer> peers) {
        public Membership {
            peers = peers.stream()
                    .map(peer -> new ControllerPeer(peer.id(), peer.host(), peer.port()))
                    .toList();
        }

        static Membership of(MetadataLogSettings settings) {
            return new Membership(settings.groupName(), settings.controllerId(), settings.peers());
        }

        /** Returns this membership without its peers, which the log now defines. */
        public Membership reconfigured() {
            return new Membership(groupName, controllerId, List.of());
        }

        public boolean isReconfigured() {
            return peers.isEmpty();
        }

        Set<String> ids() {
            return peers.stream().map(ControllerPeer::id).collect(Collectors.toSet());
        }
    }

    public static Path in(Path directory) {
        return directory.resolve("peers");
    }

    private static StateFile file(Path directory) {
        return new StateFile(
                in(directory),
                "quorate-controllers ",
                VERSION_RECONFIGURED,
                "crc32c %08x",
                "The controller group of this directory is unknown. Nothing was changed. Restore the directory from a copy.");
    }

    public static void write(Path directory, Membership membership) throws IOException {
        List<String> lines =
                new ArrayList<>(List.of("group " + membership.groupName(), "self " + membership.controllerId()));
        membership
                .peers()
                .forEach(peer -> lines.add("controller " + peer.id() + " " + peer.host() + " " + peer.port()));
        file(directory).write(membership.isReconfigured() ? VERSION_RECONFIGURED : VERSION, lines);
    }

    /** Returns empty if the file does not exist. */
    public static Optional<Membership> read(Path directory) throws IOException, MetadataLogException {
        try {
            return file(directory).read().map(content -> parse(content.lines()));
        } catch (StateFile.UnreadableException unreadable) {
            throw new MetadataLogException(String.valueOf(unreadable.getMessage()));
        }
    }

    private static Membership parse(List<String> lines) {
        return new Membership(
                lines.get(0).substring("group ".length()),
                lines.get(1).substring("self ".length()),
                lines.stream()
                        .skip(2)
                        .map(line -> line.split(" ", -1))
                        .map(words -> new ControllerPeer(words[1], words[2], Integer.parseInt(words[3])))
                        .toList());
    }
}
