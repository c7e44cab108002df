package io.quorate.node.metadata.disk;

import io.quorate.api.Bytes;
import io.quorate.core.Checksums;
import io.quorate.node.metadata.ControllerPeer;
import io.quorate.node.metadata.MetadataLogException;
import io.quorate.node.metadata.MetadataLogSettings;
import io.quorate.platform.files.Directories;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The text file that records which controller group a directory was created for.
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
    private static final String NAME = "peers";
    private static final String FORMAT = "quorate-controllers ";
    private static final String VERSION = "1";
    private static final String VERSION_RECONFIGURED = "2";
    private static final String CHECKSUM = "crc32c ";
    private static final int MAX_BYTES = 16 << 10;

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
        return directory.resolve(NAME);
    }

    public static String encode(Membership membership) {
        StringBuilder text = new StringBuilder();
        text.append(FORMAT)
                .append(membership.isReconfigured() ? VERSION_RECONFIGURED : VERSION)
                .append('\n');
        text.append("group ").append(membership.groupName()).append('\n');
        text.append("self ").append(membership.controllerId()).append('\n');
        for (ControllerPeer peer : membership.peers()) {
            text.append("controller ").append(peer.id()).append(' ');
            text.append(peer.host()).append(' ').append(peer.port()).append('\n');
        }
        String checksum = checksum(text.toString());
        return text.append(CHECKSUM).append(checksum).append('\n').toString();
    }

    public static void write(Path directory, Membership membership) throws IOException {
        SnapshotFiles.replace(in(directory), Bytes.utf8(encode(membership)));
        Directories.sync(directory);
    }

    /** Returns empty if the file does not exist. */
    public static Optional<Membership> read(Path directory) throws IOException, MetadataLogException {
        Path file = in(directory);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        if (Files.size(file) > MAX_BYTES) {
            throw corrupted(file);
        }
        return Optional.of(decode(file, Files.readString(file, StandardCharsets.UTF_8)));
    }

    private static Membership decode(Path file, String text) throws MetadataLogException {
        List<String> lines = text.lines().toList();
        if (!lines.isEmpty() && lines.getFirst().startsWith(FORMAT)) {
            String version = lines.getFirst().substring(FORMAT.length());
            if (!version.equals(VERSION) && !version.equals(VERSION_RECONFIGURED)) {
                throw new MetadataLogException(
                        "File " + file + " has format version " + version + ", but this release reads up to version "
                                + VERSION_RECONFIGURED + ". Start the release that wrote it.");
            }
        }
        int end = text.lastIndexOf(CHECKSUM);
        if (lines.size() < 4
                || end < 0
                || !text.substring(end).strip().equals(CHECKSUM + checksum(text.substring(0, end)))) {
            throw corrupted(file);
        }
        return parse(file, lines);
    }

    private static Membership parse(Path file, List<String> lines) throws MetadataLogException {
        List<ControllerPeer> peers = new ArrayList<>();
        try {
            for (String line : lines.subList(3, lines.size() - 1)) {
                List<String> fields = List.of(line.split(" ", -1));
                peers.add(new ControllerPeer(fields.get(1), fields.get(2), Integer.parseInt(fields.get(3))));
            }
            return new Membership(
                    lines.get(1).substring("group ".length()), lines.get(2).substring("self ".length()), peers);
        } catch (IllegalArgumentException | IndexOutOfBoundsException malformed) {
            throw corrupted(file);
        }
    }

    private static MetadataLogException corrupted(Path file) {
        return new MetadataLogException("File " + file
                + " is corrupt, so the controller group of this directory is unknown. Nothing was changed."
                + " Restore the directory from a copy.");
    }

    private static String checksum(String text) {
        return String.format("%08x", Checksums.crc32c(Bytes.utf8(text).asBuffer()));
    }
}
