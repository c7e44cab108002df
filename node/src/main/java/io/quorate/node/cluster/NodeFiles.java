package io.quorate.node.cluster;

import io.quorate.platform.files.Directories;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** The directory of one node, with its data, its log and the identity of its process. */
public record NodeFiles(Path root, String id) {
    private static final int TAIL_BYTES = 8_192;

    public Path data() {
        return root.resolve("data");
    }

    /** Returns the certificate directory that belongs to a data directory. */
    static Path tls(Path data) {
        return data.resolveSibling("tls");
    }

    /** The output of the node's process. */
    public Path log() {
        return root.resolve("log.txt");
    }

    private Path processFile() {
        return root.resolve("process.json");
    }

    private Path pidFile() {
        return root.resolve("pid");
    }

    void create() throws IOException {
        Directories.ensurePrivate(root);
    }

    /** Records the node's current process. */
    void record(NodeProcess process) throws IOException {
        ClusterDirectory.write(processFile(), JsonMapper.shared().writeValueAsString(process) + "\n");
        ClusterDirectory.write(pidFile(), process.pid() + "\n");
    }

    void removeProcessFiles() throws IOException {
        Files.deleteIfExists(pidFile());
        Files.deleteIfExists(processFile());
    }

    /** Returns the recorded process, if it is still alive. */
    public Optional<NodeProcess> liveProcess() {
        try {
            return Optional.of(JsonMapper.shared().readValue(Files.readString(processFile()), NodeProcess.class))
                    .filter(NodeProcess::isAlive);
        } catch (IOException | JacksonException missingOrUnreadable) {
            return Optional.empty();
        }
    }

    /** Returns the last non-blank line of the log, or an empty string. */
    String lastLine() {
        try (RandomAccessFile file = new RandomAccessFile(log().toFile(), "r")) {
            long from = Math.max(0, file.length() - TAIL_BYTES);
            file.seek(from);
            byte[] tail = new byte[(int) (file.length() - from)];
            file.readFully(tail);
            List<String> lines = new String(tail, StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank())
                    .toList();
            return lines.isEmpty() ? "" : lines.getLast();
        } catch (IOException none) {
            return "";
        }
    }
}
