package io.quorate.node.serve;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.node.config.Setting;
import io.quorate.node.config.Settings;
import io.quorate.node.wiring.worker.RedisParameters.Values;
import io.quorate.platform.files.Directories;
import io.quorate.platform.files.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies MAXMEMORY, MAXMEMORY_POLICY and NOTIFY_KEYSPACE_EVENTS, which hold for the whole cluster (ADR 115).
 *
 * <p>The latest change wins, whether it is a CONFIG SET or an edit of a node's settings. To recognize an edit, the node keeps
 * the settings of its last start in the file {@code parameters}. A node that joins has made no edit yet.
 */
final class ClusterParameters {
    /** Changes the cluster, and returns all its values. */
    interface Cluster {
        Values apply(Values change) throws IOException;
    }

    /** The settings of a node, with the defaults of Redis for those that it lacks. */
    private record Configured(long maxBytes, SizeLimit.Policy policy, String eventFlags) {
        static final Configured DEFAULT = new Configured(0, SizeLimit.Policy.NOEVICTION, "");

        String encode() {
            String lines = "format=1\nmaxmemory=" + maxBytes + "\nmaxmemory-policy=" + policy.label()
                    + "\nnotify-keyspace-events=" + eventFlags + "\n";
            CRC32C crc = new CRC32C();
            crc.update(lines.getBytes(StandardCharsets.UTF_8));
            return lines + "checksum=" + Long.toHexString(crc.getValue()) + "\n";
        }
    }

    static final String FILE = "parameters";

    private static final Logger LOG = LoggerFactory.getLogger(ClusterParameters.class);
    private static final Pattern FORMAT_V1 = Pattern.compile(
            "format=1\nmaxmemory=(\\d{1,18})\nmaxmemory-policy=(.*)\nnotify-keyspace-events=(.*)\nchecksum=.*\n");

    private final Settings settings;
    private final Configured configured;
    private final Path file;
    private final boolean isFounder;

    ClusterParameters(Settings settings, Path directory, boolean isFounder) {
        this.settings = settings;
        this.configured = new Configured(
                settings.isGiven(Setting.MAXMEMORY) ? SizeLimit.supported(settings.bytes(Setting.MAXMEMORY)) : 0,
                SizeLimit.Policy.parse(settings.text(Setting.MAXMEMORY_POLICY)).orElse(SizeLimit.Policy.NOEVICTION),
                KeyspaceEvents.parse(settings.text(Setting.NOTIFY_KEYSPACE_EVENTS))
                        .orElseThrow());
        this.file = directory.resolve(FILE);
        this.isFounder = isFounder;
    }

    /** Applies the edits since the last start. After a failure or a crash, it may be repeated. */
    void applyTo(Cluster cluster) throws IOException {
        Optional<Configured> stored = Files.exists(file)
                ? read(file)
                : Optional.of(Configured.DEFAULT).filter(_ -> isFounder);
        Configured before = stored.orElse(configured);
        if (!configured.equals(Configured.DEFAULT) || !before.equals(configured)) {
            Values current = cluster.apply(new Values(
                    ifEdited(before.maxBytes(), configured.maxBytes()),
                    ifEdited(before.policy(), configured.policy()),
                    ifEdited(before.eventFlags(), configured.eventFlags())));
            warnIfOverridden(Setting.MAXMEMORY, configured.maxBytes(), current.maxBytes());
            warnIfOverridden(
                    Setting.MAXMEMORY_POLICY,
                    configured.policy().label(),
                    current.policy().map(SizeLimit.Policy::label));
            warnIfOverridden(Setting.NOTIFY_KEYSPACE_EVENTS, configured.eventFlags(), current.eventFlags());
        }
        if (!stored.equals(Optional.of(configured))) {
            DurableFiles.replace(file, Bytes.utf8(configured.encode()));
            Directories.sync(file.resolveSibling("."));
        }
    }

    /** Makes the next start apply NOTIFY_KEYSPACE_EVENTS again, which a cluster stores with its data. */
    static void forgetEvents(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        Optional<Configured> stored = Files.exists(file) ? read(file) : Optional.empty();
        if (stored.isPresent()) {
            DurableFiles.replace(
                    file,
                    Bytes.utf8(
                            new Configured(stored.get().maxBytes(), stored.get().policy(), "").encode()));
            Directories.sync(directory);
        }
    }

    private static <T> Optional<T> ifEdited(T before, T now) {
        return before.equals(now) ? Optional.empty() : Optional.of(now);
    }

    private <T> void warnIfOverridden(Setting setting, T own, Optional<T> ofCluster) {
        if (settings.isGiven(setting) && !ofCluster.equals(Optional.of(own))) {
            LOG.warn(
                    "{} is '{}' on this node but '{}' in the cluster, whose value applies. Change that with CONFIG SET.",
                    setting,
                    own,
                    ofCluster.orElseThrow());
        }
    }

    private static Optional<Configured> read(Path file) throws IOException {
        String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        Matcher lines = FORMAT_V1.matcher(text);
        Optional<Configured> stored = Optional.of(lines)
                .filter(Matcher::matches)
                .flatMap(_ -> SizeLimit.Policy.parse(lines.group(2)))
                .map(policy -> new Configured(Long.parseLong(lines.group(1)), policy, lines.group(3)))
                .filter(read -> read.encode().equals(text));
        if (stored.isEmpty()) {
            LOG.warn("File {} is unreadable and will be replaced. The cluster keeps its Redis parameters.", file);
        }
        return stored;
    }
}
