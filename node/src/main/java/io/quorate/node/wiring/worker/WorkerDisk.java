package io.quorate.node.wiring.worker;

import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.Incarnation;
import io.quorate.core.cluster.LoopId;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.ProcessId;
import io.quorate.core.port.KeyValueStore;
import io.quorate.core.replica.state.Recovery;
import io.quorate.core.wire.LogRecordCodecV1;
import io.quorate.node.directory.DataDirectory;
import io.quorate.node.jvm.SpareMemory;
import io.quorate.node.wiring.SettingsCopy;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.files.Closing;
import io.quorate.platform.files.DurableFiles;
import io.quorate.platform.heap.HeapLimits;
import io.quorate.platform.net.DescriptorBudget;
import io.quorate.platform.threads.BackgroundThreads;
import io.quorate.search.LuceneSearch;
import io.quorate.storage.log.LogListener;
import io.quorate.storage.log.LogOpener;
import io.quorate.storage.log.LogSettings;
import io.quorate.storage.log.RecoveredLog;
import io.quorate.storage.log.SharedLog;
import io.quorate.storage.store.CorruptStoreException;
import io.quorate.storage.store.StoreOpenException;
import io.quorate.storage.store.json.JsonStore;
import io.quorate.storage.store.rocksdb.RocksStore;
import io.quorate.storage.store.rocksdb.shared.RocksMemory;
import io.quorate.storage.store.rocksdb.shared.RocksSettings;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A worker's open data directory: identity, store, log and recovered state.
 *
 * <p>If the log or the store's metadata is corrupt, the files are quarantined and the worker starts empty with a new
 * disk UUID. It is then a new member, so its lost data never counts towards a quorum. A node that is alone stops
 * instead.
 */
public final class WorkerDisk {
    private static final Logger LOG = LoggerFactory.getLogger(WorkerDisk.class);

    private static final int MAX_ATTEMPTS = 2;

    private final DataDirectory directory;
    private final Closeable lock;
    private final IdentityFile identityFile;
    final KeyValueStore store;
    final LuceneSearch search;
    final SharedLog log;
    final Recovery recovery;
    final long lastSequence;
    private Identity identity;

    private WorkerDisk(
            Closeable lock,
            IdentityFile identityFile,
            Identity identity,
            KeyValueStore store,
            RecoveredLog.Clean log,
            Recovery recovery,
            WorkerOptions options) {
        this.directory = options.directory();
        this.search = new LuceneSearch(
                internal("search"),
                new LuceneSearch.Settings(
                        HeapLimits.MAX_ARGUMENT_BYTES,
                        HeapLimits.SEARCH_BYTES,
                        options.config().diskReserveBytes()),
                BackgroundThreads.named(identity.worker() + "-index"));
        this.lock = lock;
        this.identityFile = identityFile;
        this.identity = identity;
        this.store = store;
        this.log = log.log();
        this.lastSequence = log.lastSequence();
        this.recovery = recovery;
    }

    /** Locks the directory, durably increments the incarnation, opens the store and replays the log. */
    static WorkerDisk open(WorkerOptions options, LogListener listener) throws StartupException {
        Closeable lock = options.directory().lockForOneRole();
        try {
            for (int attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
                Optional<WorkerDisk> disk = attempt(lock, options, listener);
                if (disk.isPresent()) {
                    return disk.get();
                }
            }
            throw new StartupException(
                    "The log in " + options.directory().root() + " is corrupt and could not be quarantined.");
        } catch (IOException | StoreOpenException e) {
            Closing.quietly(lock);
            throw new StartupException(String.valueOf(e.getMessage()), e);
        } catch (StartupException e) {
            Closing.quietly(lock);
            throw e;
        }
    }

    /** Returns the ID of the worker to which any loop in the data directory belongs, or else a generated one. */
    public static ProcessId storedOrNewId(DataDirectory directory) throws StartupException {
        for (int number = 1; number <= LoopId.MAX_LOOPS; number++) {
            Optional<Identity> stored = stored(directory.loop(number));
            if (stored.isPresent()) {
                return LoopId.processOf(stored.get().worker());
            }
        }
        return new ProcessId("w-" + UUID.randomUUID().toString().substring(0, 8));
    }

    private static Optional<Identity> stored(DataDirectory directory) throws StartupException {
        return new IdentityFile(directory.identity()).read();
    }

    /** Whether a cluster has ever accepted the worker in this directory. */
    public static boolean hasJoined(DataDirectory directory) throws StartupException {
        return stored(directory).flatMap(Identity::cluster).isPresent();
    }

    /** Whether the worker has seen a feature level at which release 0.6.0 no longer starts. */
    public static boolean excludesPreviousRelease(DataDirectory directory) throws StartupException {
        return stored(directory)
                .filter(found -> found.format() >= Identity.formatAt(FeatureLevel.V0_7))
                .isPresent();
    }

    /** Whether the directory may have data: a cluster has accepted the worker, with this disk or a quarantined one. */
    public static boolean hasBeenUsed(DataDirectory directory) throws StartupException, IOException {
        return hasJoined(directory)
                || (Files.isDirectory(directory.worker())
                        && DurableFiles.names(directory.worker()).stream()
                                .anyMatch(name -> name.matches("aside-(?!metadata).*")));
    }

    /** Recovers the directory of a loop that is not running, and returns whether it stores any replica. */
    public static boolean holdsReplicas(WorkerOptions options) throws StartupException {
        WorkerDisk disk = open(options, new LogRelay());
        try {
            disk.close();
        } catch (IOException e) {
            throw new StartupException(
                    "Cannot close the data directory " + options.directory().root() + ": " + e, e);
        }
        return !disk.recovery.held().isEmpty();
    }

    private static Optional<WorkerDisk> attempt(Closeable lock, WorkerOptions options, LogListener listener)
            throws StartupException, IOException, StoreOpenException {
        DataDirectory directory = options.directory();
        IdentityFile file = new IdentityFile(directory.identity());
        Identity identity = identify(file, options).nextIncarnation(new SecureRandom().nextInt(Incarnation.NONCES));
        file.write(identity);
        Files.createDirectories(directory.log());
        KeyValueStore store;
        try {
            store = openStore(directory, options);
        } catch (CorruptStoreException corrupted) {
            startEmpty(options, directory, identity, String.valueOf(corrupted.getMessage()));
            return Optional.empty();
        }
        Recovery recovery = new Recovery();
        store.replicas().values().forEach(recovery::stored);
        RecoveredLog opened = LogOpener.open(
                directory.log(),
                LogSettings.standard(),
                (sequence, record) -> recovery.read(sequence, LogRecordCodecV1.decode(record)),
                listener);
        return switch (opened) {
            case RecoveredLog.Clean clean ->
                Optional.of(new WorkerDisk(lock, file, identity, store, clean, recovery, options));
            case RecoveredLog.UnsupportedVersion unsupported -> {
                store.close();
                throw new StartupException(unsupported.reason());
            }
            case RecoveredLog.Corrupt corrupt -> {
                store.close();
                startEmpty(options, directory, identity, corrupt.reason());
                yield Optional.empty();
            }
        };
    }

    private static void startEmpty(WorkerOptions options, DataDirectory directory, Identity identity, String reason)
            throws IOException, StartupException {
        boolean isOnlyCopy = identity.cluster().isPresent()
                && options.node().hasBothRoles()
                && !new SettingsCopy(options.node().directory()).exists();
        if (isOnlyCopy) {
            throw new StartupException(
                    reason + " The data is corrupt, and stays in place, because no other node has a copy.");
        }
        LOG.error(
                "{} Quarantining the files in .quorate/aside-* and starting empty; the replicas will be rebuilt"
                        + " from other workers.",
                reason);
        quarantine(directory, identity);
    }

    private static Identity identify(IdentityFile file, WorkerOptions options) throws StartupException {
        Optional<Identity> stored = file.read();
        if (stored.isEmpty()) {
            return new Identity(
                    options.id().toString(),
                    UUID.randomUUID(),
                    0,
                    Optional.empty(),
                    options.config().storage());
        }
        Identity identity = stored.get();
        if (!options.id().toString().equals(identity.worker())) {
            throw new StartupException(
                    "The data directory " + options.directory().root() + " belongs to worker "
                            + identity.worker() + ", not " + options.id()
                            + ". Correct ID, or choose another directory with --data-dir or DATA_DIR.");
        }
        if (identity.storage() != options.config().storage()) {
            throw new StartupException(
                    "The data directory " + options.directory().root() + " was created with STORAGE="
                            + identity.storage().name().toLowerCase(java.util.Locale.ROOT)
                            + ". Use that setting, or choose another directory with --data-dir or DATA_DIR.");
        }
        return identity;
    }

    private static KeyValueStore openStore(DataDirectory directory, WorkerOptions options) throws StoreOpenException {
        return switch (options.config().storage()) {
            case ROCKSDB -> {
                RocksSettings settings = RocksSettings.within(options.memory().storeBytes())
                        .borrowingUpTo(options.memory().maxRecordCacheBytes())
                        .withDescriptors(DescriptorBudget.PROCESS.storeFiles());
                RocksStore store =
                        RocksStore.open(directory.worker().resolve("rocksdb"), RocksMemory.allocate(settings));
                store.startCaching(SpareMemory.PROCESS::bytes);
                yield store;
            }
            case JSON -> JsonStore.open(directory.keys());
        };
    }

    /**
     * Moves all data into a quarantine directory, so that the next attempt starts empty.
     *
     * <p>The identity file moves first: any data that a crash leaves behind then belongs to a new disk UUID, which is
     * not a member of any partition.
     */
    private static void quarantine(DataDirectory directory, Identity identity) throws IOException {
        Path target = directory.worker().resolve("aside-" + identity.disk() + "-" + identity.incarnation());
        DurableFiles.moveDurably(
                directory.identity(), Files.createDirectories(target).resolve("identity"));
        moveAll(directory.worker(), target, DataDirectory::isWorkerData);
        if (Files.exists(directory.keys())) {
            moveAll(
                    directory.keys(),
                    Files.createDirectories(target.resolve("keys")),
                    key -> !key.endsWith(DataDirectory.INTERNAL));
        }
    }

    private static void moveAll(Path from, Path to, Predicate<Path> isMoved) throws IOException {
        for (Path entry : DurableFiles.list(from).stream().filter(isMoved).toList()) {
            Files.move(entry, to.resolve(entry.getFileName()));
        }
    }

    /** Quarantines a stale disk that has been closed. */
    void quarantine() throws StartupException {
        try (var _ = directory.lockForOneRole()) {
            quarantine(directory, identity);
        } catch (IOException e) {
            throw new StartupException(
                    "Could not quarantine the stale data in " + directory.root() + " (" + e.getMessage()
                            + "). Move the directory away and restart the worker.",
                    e);
        }
    }

    Identity identity() {
        return identity;
    }

    Member member() {
        return new Member(identity.worker(), identity.disk());
    }

    /** Resolves a name under {@code .quorate}. */
    Path internal(String name) {
        return directory.worker().resolve(name);
    }

    /** Durably records that the cluster has registered this incarnation. */
    void registered(UUID cluster, int level) throws IOException {
        Identity registered = identity.registered(cluster, level);
        identityFile.write(registered);
        identity = registered;
    }

    /** Durably records a graceful shutdown. */
    void stopped() throws IOException {
        identity = identity.stoppedCleanly();
        identityFile.write(identity);
    }

    void close() throws IOException {
        log.close();
        store.close();
        lock.close();
    }
}
