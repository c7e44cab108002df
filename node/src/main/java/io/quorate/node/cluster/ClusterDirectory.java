package io.quorate.node.cluster;

import io.quorate.api.Bytes;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.Role;
import io.quorate.node.directory.Occupant;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.files.Directories;
import io.quorate.platform.files.DurableFiles;
import io.quorate.platform.files.LockFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The data directory of a cluster started with {@code up}: {@code cluster.json} and one subdirectory per node. */
public record ClusterDirectory(Path root) {
    private static final int FORMAT = 1;
    private static final JsonMapper MAPPER =
            JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build();

    public ClusterDirectory {
        root = root.toAbsolutePath().normalize();
    }

    public NodeFiles node(String id) {
        return new NodeFiles(root.resolve(id), id);
    }

    List<NodeConfig> configs(ClusterPlan plan, List<String> ids) throws CommandFailedException {
        List<NodeConfig> configs = new ArrayList<>();
        for (String id : ids) {
            configs.add(plan.config(id, node(id).data()));
        }
        return List.copyOf(configs);
    }

    /** The file that holds the {@link ControlFile} of the running {@code up}. */
    public Path controlFile() {
        return root.resolve("control.json");
    }

    public SecurityFiles securityFiles() {
        return new SecurityFiles(root);
    }

    /** The log of {@code up} and of the nodes embedded in its process. */
    public Path logFile() {
        return root.resolve("log.txt");
    }

    /** Reads the stored plan; empty if the directory contains no cluster. */
    public Optional<ClusterPlan> plan() throws CommandFailedException {
        Path file = planFile();
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            JsonNode document = MAPPER.readTree(Files.readString(file));
            int format = document.path("format").asInt(0);
            if (format != FORMAT) {
                throw new CommandFailedException(file + " has format " + format + ", but this release supports format "
                        + FORMAT + ". Use the release that wrote it, or choose another directory with --data.");
            }
            ObjectNode members = MAPPER.createObjectNode().put("secure", false);
            members.setAll((ObjectNode) document);
            members.remove("format");
            return Optional.of(MAPPER.treeToValue(members, ClusterPlan.class));
        } catch (IOException | JacksonException | ClassCastException e) {
            throw new CommandFailedException(file + " cannot be read (" + e.getMessage()
                    + "). Restore it from a backup, or choose another directory with --data.");
        }
    }

    /** Reads the stored plan, and fails if there is none. */
    public ClusterPlan existingPlan() throws CommandFailedException {
        return plan().orElseThrow(() -> new CommandFailedException("There is no cluster in " + root
                + ". Start one with 'quorate up', or specify its directory with --data."));
    }

    void save(ClusterPlan plan) throws IOException {
        ObjectNode document = MAPPER.createObjectNode().put("format", FORMAT);
        document.setAll((ObjectNode) MAPPER.valueToTree(plan));
        write(planFile(), MAPPER.writeValueAsString(document) + "\n");
    }

    private Path planFile() {
        return root.resolve("cluster.json");
    }

    /** Replaces the file atomically and durably. */
    static void write(Path file, String content) throws IOException {
        DurableFiles.replaceDurably(file, Bytes.utf8(content));
    }

    /** Like {@link #write}, but only the owner can read the file. */
    static void writeSecret(Path file, String content) throws IOException {
        DurableFiles.replacePrivately(file, Bytes.utf8(content));
    }

    /** Locks the directory against a second {@code up}, in this or another process. */
    LockFile lock() throws CommandFailedException {
        try {
            Occupant.check(root, Role.CLUSTER);
            Directories.createPrivate(root);
            return LockFile.tryLock(root.resolve("up.lock")).orElseThrow(this::alreadyLocked);
        } catch (IOException e) {
            throw new CommandFailedException(
                    "Cannot use the directory " + root + " (" + e + "). Choose another with --data.");
        }
    }

    private CommandFailedException alreadyLocked() {
        return new CommandFailedException("A cluster is already running in " + root
                + ". Stop it with 'quorate down', or start a second one with --data and --port.");
    }
}
