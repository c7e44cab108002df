package io.quorate.node.serve;

import io.quorate.api.Bytes;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.files.Directories;
import io.quorate.platform.files.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * What a node remembers about itself, in the file {@code node} of its data directory.
 *
 * @param id the ID of the node and of its worker
 * @param controllerId the ID with a random suffix, so that a node with a new disk never has its predecessor's vote
 * @param isFounder whether the node has created its cluster. Any other node waits to be given a vote.
 * @param controllers the URLs at which it last knew the cluster's controllers
 */
public record NodeFile(String id, String controllerId, boolean isFounder, List<String> controllers) {
    private static final String NAME = "node";
    private static final int VERSION = 1;
    private static final int RANDOM_DIGITS = 6;

    /** Leaves room for the suffix in an ID of 64 characters. */
    private static final int MAX_PREFIX_LENGTH = 57;

    private static final Pattern FORMAT = Pattern.compile("format=(\\d+)\n.*", Pattern.DOTALL);
    private static final Pattern FORMAT_V1 = Pattern.compile(
            "format=1\nid=(.+)\ncontroller=(.+)\nfounder=(true|false)\ncontrollers=(.*)\nchecksum=.*\n");

    public NodeFile {
        controllers = List.copyOf(controllers);
    }

    static NodeFile create(Optional<String> givenId, boolean isFounder) {
        String id = givenId.orElseGet(() -> "n-" + random());
        String prefix = id.substring(0, Math.min(id.length(), MAX_PREFIX_LENGTH));
        return new NodeFile(id, prefix + "." + random(), isFounder, List.of());
    }

    private static String random() {
        return UUID.randomUUID().toString().substring(0, RANDOM_DIGITS);
    }

    /** Whether the node has created its cluster, and knows no other node. */
    boolean isAlone() {
        return isFounder && controllers.size() <= 1;
    }

    NodeFile withControllers(List<String> addresses) {
        return new NodeFile(id, controllerId, isFounder, addresses);
    }

    /** Returns empty if the directory has no node. */
    static Optional<NodeFile> read(Path directory) throws IOException, StartupException {
        Path file = directory.resolve(NAME);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        Matcher format = FORMAT.matcher(text);
        if (format.matches() && !format.group(1).equals(Integer.toString(VERSION))) {
            throw new StartupException("File " + file + " has format version " + format.group(1)
                    + ", but this release reads version " + VERSION + ". Start the release that wrote it.");
        }
        Matcher lines = FORMAT_V1.matcher(text);
        if (lines.matches()) {
            List<String> controllers = lines.group(4).isEmpty()
                    ? List.of()
                    : List.of(lines.group(4).split(","));
            NodeFile node =
                    new NodeFile(lines.group(1), lines.group(2), Boolean.parseBoolean(lines.group(3)), controllers);
            if (node.encode().equals(text)) {
                return Optional.of(node);
            }
        }
        throw new StartupException("File " + file + " is corrupt. If the cluster has other nodes, move the data"
                + " directory away and start with --join. Otherwise restore the directory or a backup.");
    }

    /** Replaces the file atomically and durably. */
    void write(Path directory) throws IOException {
        DurableFiles.replace(directory.resolve(NAME), Bytes.utf8(encode()));
        Directories.sync(directory);
    }

    private String encode() {
        String lines = "format=" + VERSION + "\nid=" + id + "\ncontroller=" + controllerId + "\nfounder=" + isFounder
                + "\ncontrollers=" + String.join(",", controllers) + "\n";
        CRC32C crc = new CRC32C();
        crc.update(lines.getBytes(StandardCharsets.UTF_8));
        return lines + "checksum=" + Long.toHexString(crc.getValue()) + "\n";
    }
}
