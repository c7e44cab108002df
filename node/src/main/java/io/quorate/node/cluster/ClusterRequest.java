package io.quorate.node.cluster;

import static io.quorate.platform.failure.CommandFailedException.usage;

import io.quorate.node.config.Network;
import io.quorate.node.config.Role;
import io.quorate.node.config.Setting;
import io.quorate.node.config.Settings;
import io.quorate.platform.failure.CommandFailedException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The options of {@code up}. An omitted option retains its stored value, or takes the default in a new cluster.
 *
 * @param port the HTTP port of the first controller
 * @param secure whether to require authentication and TLS; once enabled, it stays enabled
 */
public record ClusterRequest(
        Optional<Integer> controllers,
        Optional<Integer> workers,
        Optional<Integer> port,
        Settings settings,
        boolean secure) {

    private static final int DEFAULT_WORKERS = 4;
    private static final Set<Setting> FIXED_AT_CREATION = Set.of(Setting.PARTITIONS, Setting.STORAGE);

    /** Returns the plan of a new cluster. */
    ClusterPlan create() throws CommandFailedException {
        return validated(new ClusterPlan(
                controllers.orElse(1),
                workers.orElse(DEFAULT_WORKERS),
                port.orElse(Network.DEFAULT_PORT),
                settings.number(Setting.PARTITIONS),
                settings.number(Setting.REPLICAS),
                settings.number(Setting.WRITE_QUORUM),
                settings.lowerCase(Setting.STORAGE),
                false,
                explicitSettings(),
                secure));
    }

    /** Returns the plan for restarting an existing cluster, and fails if an immutable option differs. */
    ClusterPlan reopen(ClusterPlan existing, Path directory) throws CommandFailedException {
        requireUnchanged(directory, "--controllers", existing.controllers(), controllers);
        requireUnchanged(directory, "--partitions", existing.partitions(), settings.givenNumber(Setting.PARTITIONS));
        requireUnchanged(
                directory,
                "--storage",
                existing.storage(),
                settings.given(Setting.STORAGE).map(ClusterRequest::lowerCase));
        requireUnchanged(
                directory,
                "--partitioner",
                lowerCase(existing.setting(Setting.PARTITIONER)),
                settings.given(Setting.PARTITIONER).map(ClusterRequest::lowerCase));
        // Without REDIS_DATABASE, the keys of Redis clients would seem to be lost.
        Map<String, String> retained = new TreeMap<>(existing.settings());
        retained.keySet()
                .retainAll(Set.of(
                        Setting.PARTITIONER.variable(),
                        Setting.REDIS_DATABASE.variable(),
                        Setting.REDIS_PROFILE.variable()));
        retained.putAll(explicitSettings());
        if (!existing.created()) {
            requireUnchanged(directory, "--replicas", existing.replicas(), settings.givenNumber(Setting.REPLICAS));
            requireUnchanged(
                    directory, "--write-quorum", existing.writeQuorum(), settings.givenNumber(Setting.WRITE_QUORUM));
        }
        return validated(new ClusterPlan(
                existing.controllers(),
                workers.orElse(existing.workers()),
                port.orElse(existing.port()),
                existing.partitions(),
                existing.replicas(),
                existing.writeQuorum(),
                existing.storage(),
                existing.created(),
                retained,
                secure || existing.secure()));
    }

    private static String lowerCase(String text) {
        return text.toLowerCase(Locale.ROOT);
    }

    private static <T> void requireUnchanged(Path directory, String flag, T existing, Optional<T> requested)
            throws CommandFailedException {
        if (requested.isPresent() && !requested.get().equals(existing)) {
            throw new CommandFailedException("The cluster in " + directory + " was created with " + flag + " "
                    + existing + ", not " + requested.get()
                    + ". Omit the option, or create a new cluster in another directory with --data.");
        }
    }

    private Map<String, String> explicitSettings() {
        TreeMap<String, String> explicit = new TreeMap<>();
        for (Setting setting : Setting.of(Role.CLUSTER)) {
            if (!FIXED_AT_CREATION.contains(setting)) {
                settings.given(setting).ifPresent(value -> explicit.put(setting.variable(), value));
            }
        }
        return explicit;
    }

    private ClusterPlan validated(ClusterPlan plan) throws CommandFailedException {
        int count = plan.controllers();
        if (count != 1 && count != 3 && count != 5) {
            throw usage("--controllers must be 1, 3 or 5, not " + count + ".");
        }
        if (plan.workers() < 1 || plan.workers() > ClusterPlan.MAX_WORKERS) {
            throw usage("--workers must be from 1 to " + ClusterPlan.MAX_WORKERS + ", not " + plan.workers() + ".");
        }
        if (plan.port() < 1 || plan.port() > Network.MAX_FIRST_PORT) {
            throw usage("--port must be from 1 to " + Network.MAX_FIRST_PORT + ", not " + plan.port() + ".");
        }
        Optional<Setting> tooHigh = plan.tooHighPort();
        if (tooHigh.isPresent()) {
            throw usage(tooHigh.get() + " is too high: the workers use consecutive ports, and the highest is "
                    + Network.MAX_PORT + ".");
        }
        if (plan.secure() && settings.isGiven(Setting.TLS_DIR)) {
            throw usage("A cluster started with --secure creates its own certificates. Unset TLS_DIR.");
        }
        if (plan.workers() < plan.writeQuorum() && !plan.created()) {
            throw usage("--workers is " + plan.workers() + ", too few for a write quorum of " + plan.writeQuorum()
                    + ". Start more workers, or use --write-quorum " + plan.workers() + ".");
        }
        return plan;
    }
}
