package io.quorate.cli.command.backup;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.cli.CommandRefusedException;
import io.quorate.cli.client.AnswerRefusedException;
import io.quorate.cli.client.ClusterClient;
import io.quorate.cli.client.SignIn;
import io.quorate.cli.cluster.ClusterFolder;
import io.quorate.cli.cluster.ClusterPlan;
import io.quorate.cli.cluster.ClusterRequest;
import io.quorate.cli.cluster.RunningCluster;
import io.quorate.cli.cluster.SecureFolder;
import io.quorate.cli.command.OrderlyEnd;
import io.quorate.client.ListOptions;
import io.quorate.client.ListedKey;
import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateClientBuilder;
import io.quorate.client.http.Authority;
import io.quorate.client.http.Trust;
import io.quorate.server.access.Secrets;
import io.quorate.server.backup.BackupSecrets;
import io.quorate.server.backup.Catalog;
import io.quorate.server.backup.Moments;
import io.quorate.server.backup.Replay;
import io.quorate.server.config.PropertiesFile;
import io.quorate.server.config.Role;
import io.quorate.server.config.Setting;
import io.quorate.server.config.Settings;
import io.quorate.server.config.SettingsRefusedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A controller and a worker in this process, restored to a moment. They hold the decrypted backup, so they require TLS
 * and a token that exists only in their private folder. That folder is deleted when they are closed.
 */
public final class Drill implements AutoCloseable, RunningCluster.Events {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final int LEAST_PORT = 10_000;
    private static final int MOST_PORT = 18_000;
    private static final int PORT_ATTEMPTS = 20;

    /** Keys that expire sooner than this may do so while they are compared, and are left out on both sides. */
    private static final Duration SOON = Duration.ofHours(1);

    /** Of some keys, in any order. */
    private record Sum(long keys, long hashes) {
        Sum plus(ListedKey key, long soonMillis) {
            Value value = key.value().orElseThrow();
            long details = Objects.hash(key.revision(), key.expiresMillis(), value.contentType(), value.form());
            return key.expiresMillis().orElse(Record.NEVER) < soonMillis
                    ? this
                    : new Sum(keys + 1, hashes + value.bytes().hash(key.key().hash(details)));
        }
    }

    private final Moments.Moment moment;
    private final Path folder;
    private final OrderlyEnd interrupted;
    private volatile @Nullable RunningCluster cluster;

    public Drill(String target, BackupSecrets secrets, Moments.Moment moment)
            throws CommandRefusedException, SettingsRefusedException {
        this.moment = moment;
        try {
            this.folder = Files.createTempDirectory("quorate-drill");
        } catch (IOException e) {
            throw new CommandRefusedException("There is no temporary folder for the drill: " + e.getMessage());
        }
        this.interrupted = OrderlyEnd.telling(this::remove);
        boolean restored = false;
        try {
            restore(target, secrets);
            restored = true;
        } finally {
            if (!restored) {
                close();
            }
        }
    }

    private void restore(String target, BackupSecrets secrets)
            throws CommandRefusedException, SettingsRefusedException {
        Map<Setting, String> flags = new EnumMap<>(Map.of(
                Setting.REPLICAS,
                "1",
                Setting.WRITE_QUORUM,
                "1",
                Setting.REDIS_PORT,
                "off",
                Setting.REQUEST_TIMEOUT,
                "60"));
        flags.put(Setting.PARTITIONS, Integer.toString(moment.mark().ends().size()));
        secrets.keyFile().ifPresent(file -> flags.put(Setting.BACKUP_KEY_FILE, file.toString()));
        secrets.s3File().ifPresent(file -> flags.put(Setting.BACKUP_S3_FILE, file.toString()));
        RunningCluster started = onFreePorts(Settings.of(Role.CLUSTER, flags, Map.of(), PropertiesFile.NONE));
        cluster = started;
        started.start();
        List<String> missing = started.awaitReady(LIMIT);
        if (!missing.isEmpty()) {
            throw new CommandRefusedException(
                    "The drill's cluster did not start: " + started.failure().orElse(String.join("; ", missing)) + ".");
        }
        try (ClusterClient client = administrator()) {
            requireExclusive(client);
            new BackupCalls(client, _ -> {}).restore(target, moment.place());
        } catch (AnswerRefusedException refused) {
            throw new CommandRefusedException("The drill failed: " + refused.getMessage());
        }
    }

    ClusterClient administrator() throws CommandRefusedException {
        Trust trust = Trust.of(
                Optional.of(Authority.trusted(secrets().authority())),
                Optional.of(SignIn.in(secrets().credentials()).credentials()),
                List.of());
        return new ClusterClient(plan().controllerAddresses(), LIMIT, trust);
    }

    /** A new cluster is open until it has an administrator. Makes sure that nobody kept a way in from that time. */
    static void requireExclusive(ClusterClient client) throws AnswerRefusedException, CommandRefusedException {
        JsonNode access = client.change(
                "PUT", "/admin/users/" + SecureFolder.ADMINISTRATOR, Map.of("password", Secrets.newToken()));
        if (access.path("users").size() != 1
                || access.path("tokens").size() != 1
                || !access.path("security").asString("").equals("required")
                || client.controller(BackupCalls.PATH).has("backup")) {
            throw new CommandRefusedException(
                    "Another process changed the drill's cluster while it started. Nothing was restored.");
        }
    }

    private RunningCluster onFreePorts(Settings settings) throws CommandRefusedException {
        for (int attempt = 1; ; attempt++) {
            int port = ThreadLocalRandom.current().nextInt(LEAST_PORT, MOST_PORT);
            try {
                return RunningCluster.prepare(
                        new ClusterFolder(folder),
                        new ClusterRequest(Optional.of(1), Optional.of(1), Optional.of(port), settings, true),
                        false,
                        this);
            } catch (CommandRefusedException taken) {
                if (attempt == PORT_ATTEMPTS) {
                    throw taken;
                }
            }
        }
    }

    /** The nodes of the restored cluster and their ports. */
    ClusterPlan plan() {
        return Objects.requireNonNull(cluster).plan();
    }

    /** The cluster's CA certificate and its administrator's token. */
    SecureFolder secrets() {
        return new SecureFolder(folder);
    }

    /** Hands over every key as the restored cluster serves it. */
    public void list(Consumer<ListedKey> each) throws CommandRefusedException {
        QuorateClientBuilder builder = QuorateClient.builder()
                .address(plan().controllerAddresses().getFirst())
                .certificateAuthority(secrets().authority())
                .deadline(LIMIT)
                .attemptLimit(LIMIT);
        SignIn.in(secrets().credentials()).addTo(builder);
        try (QuorateClient client = builder.build()) {
            client.list(ListOptions.of(Bytes.EMPTY).withValues()).forEach(each);
        }
    }

    /** Compares keys, values, revisions and expiries with the backup's; returns how many keys there are. */
    long compare(Catalog catalog) throws CommandRefusedException {
        long soonMillis = Instant.now().plus(SOON).toEpochMilli();
        AtomicReference<Sum> served = new AtomicReference<>(new Sum(0, 0));
        list(key -> served.updateAndGet(sum -> sum.plus(key, soonMillis)));
        Sum stored = new Sum(0, 0);
        try (Replay replay = Replay.ofAll(catalog, moment.mark(), Bytes.EMPTY)) {
            for (Iterator<KeyedRecord> records = replay.records(); records.hasNext(); ) {
                stored = stored.plus(listed(records.next()), soonMillis);
            }
        }
        if (!stored.equals(served.get())) {
            throw new CommandRefusedException(
                    "The drill failed: the restored cluster differs from the backup's " + stored.keys() + " keys.");
        }
        return stored.keys();
    }

    private static ListedKey listed(KeyedRecord each) {
        Record record = each.record();
        return new ListedKey(
                each.key(),
                Optional.of(record.value()),
                record.revision(),
                record.expiresMillis() == Record.NEVER
                        ? OptionalLong.empty()
                        : OptionalLong.of(record.expiresMillis()));
    }

    @Override
    public void partEnded(String id, String line) {}

    @Override
    public void changed(String line) {}

    @Override
    public void close() {
        interrupted.cancel();
        remove();
    }

    private void remove() {
        Optional.ofNullable(cluster).ifPresent(RunningCluster::stopAll);
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.toList().reversed()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
