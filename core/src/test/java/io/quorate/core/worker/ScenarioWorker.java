package io.quorate.core.worker;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.log.Space;
import io.quorate.core.log.SystemKeys;
import io.quorate.core.message.DirectiveReply;
import io.quorate.core.message.Message;
import io.quorate.core.message.PartitionReport;
import io.quorate.core.port.CorruptionException;
import io.quorate.core.port.Expiries;
import io.quorate.core.port.RecordChunk;
import io.quorate.core.redis.RedisEnvironment;
import io.quorate.core.replica.ReplicaRoles;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.replica.context.LongTask;
import io.quorate.core.replica.rules.Invariants;
import io.quorate.core.replica.rules.Rule;
import io.quorate.core.replica.rules.Rules;
import io.quorate.core.replica.rules.WorkerSettings;
import io.quorate.core.replica.table.Lookup;
import io.quorate.core.replica.table.ScannedPage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A production core in a scenario. Its messages and its log wait for the script; its store works at once. */
final class ScenarioWorker {
    final Member member;
    final ScenarioDisk disk = new ScenarioDisk();
    final Map<LongTask, ScenarioDisk> views = new HashMap<>();
    /** Its replies since the last directive, in script notation. */
    final List<String> responses = new ArrayList<>();

    /** What it has streamed to a backup. */
    final List<String> backedUp = new ArrayList<>();

    private final ScenarioCluster cluster;
    private final WorkerSettings settings;
    private final Deque<Consumer<WorkerCore>> inputs = new ArrayDeque<>();
    private final Map<Long, Deque<Map<ScenarioKey, Record>>> open = new HashMap<>();
    private final Map<ScenarioKey, Record> staged = new TreeMap<>();
    private @Nullable WorkerCore core;
    private final Deque<Consumer<WorkerCore>> endedTasks = new ArrayDeque<>();
    private final Set<String> holding = new HashSet<>();
    private final Deque<Effect> heldBack = new ArrayDeque<>();
    private boolean acting;
    private boolean iterationIsOpen;
    private long incarnation;
    private long clockAheadMillis;
    private int searches;
    private int flushes;
    private long lookups;
    private int longRequests;
    private String pulled = "pending";

    ScenarioWorker(Member member, WorkerSettings settings, ScenarioCluster cluster) {
        this.member = member;
        this.settings = settings;
        this.cluster = cluster;
    }

    String id() {
        return member.worker();
    }

    long incarnation() {
        return incarnation;
    }

    Now now() {
        Now at = cluster.now();
        return new Now(at.monotonicNanos(), at.wallMillis() + clockAheadMillis);
    }

    /** Offsets its wall clock from the other workers'. */
    void clockAhead(long millis) {
        clockAheadMillis = millis;
    }

    /** How often its store was searched for expired records. */
    int flushes() {
        return flushes;
    }

    int searches() {
        return searches;
    }

    int idempotencyRecords() {
        return core == null
                ? 0
                : core.replicas().stream()
                        .mapToInt(roles -> roles.replica.table.idempotencyRecords())
                        .sum();
    }

    /** The value that its replica has; empty if it has none. */
    String held(Bytes key) {
        Optional<Record> stored = disk.read(ScenarioCluster.PARTITION, Space.KEYS, key);
        Stream<ReplicaRoles> replicas = core == null ? Stream.empty() : core.replicas().stream();
        return replicas.flatMap(roles -> switch (roles.replica.table.lookup(Space.KEYS, key, false)) {
                    case Lookup.Found found -> Stream.of(found.record());
                    case Lookup.Absent _ -> Stream.empty();
                    case Lookup.NotInMemory _ -> stored.stream();
                })
                .map(record -> record.value().bytes().toString())
                .findFirst()
                .orElse("");
    }

    boolean isUp() {
        return core != null;
    }

    String pulled() {
        return pulled;
    }

    void start() {
        Invariants.check(core == null, id() + " runs already");
        incarnation++;
        core = new WorkerCore(
                member,
                incarnation,
                settings,
                countingRules(),
                cluster.commands,
                disk.lastSequence(),
                disk.recover(),
                now());
        core.attach(new RedisEnvironment() {
            // A new leader needs these records, which scenarios should not have to wait for.
            @Override
            public Optional<Stored> readNow(int partition, Space space, Bytes key) {
                return Optional.of(key)
                        .filter(List.of(SystemKeys.NOTIFICATIONS, SystemKeys.STAGED)::contains)
                        .map(_ -> new Stored(disk.read(partition, space, key)));
            }
        });
        act(_ -> {});
    }

    /** A leader asks for this rule whenever it looks a record up in memory. */
    private Rules countingRules() {
        return new Rules() {
            @Override
            public boolean enforces(Rule rule) {
                lookups += rule == Rule.CONDITIONS_SEE_UNCOMMITTED ? 1 : 0;
                return true;
            }
        };
    }

    /** The records that it has looked for as a leader, in memory or in its store, counted each time. */
    long reads() {
        return lookups + disk.reads();
    }

    int longRequests() {
        return longRequests;
    }

    void crash() {
        core = null;
        inputs.clear();
        open.clear();
        staged.clear();
        holding.clear();
        heldBack.clear();
        endedTasks.clear();
        disk.crash();
    }

    /** Holds back loads, installations of snapshots, all work on the store, or the memory or ends of tasks. */
    void hold(String what) {
        holding.add(what);
    }

    /** Does all the work that was held back for these reasons. */
    void release(Predicate<String> reasons) {
        holding.removeIf(reasons);
        List<Effect> released = List.copyOf(heldBack);
        heldBack.clear();
        act(_ -> released.forEach(this::execute));
        reportTasks();
    }

    private void reportTasks() {
        while (!holding.contains("tasks") && !endedTasks.isEmpty()) {
            act(endedTasks.removeFirst());
        }
    }

    /** Runs at most {@code most} of the held-back loads. */
    void releaseLoads(int most) {
        List<Effect.Load> first = heldBack.stream()
                .filter(Effect.Load.class::isInstance)
                .map(Effect.Load.class::cast)
                .limit(most)
                .toList();
        heldBack.removeAll(first);
        act(_ -> first.forEach(this::load));
    }

    private void load(Effect.Load load) {
        try {
            Optional<Record> found = disk.read(load.partition(), load.space(), load.key());
            act(running -> running.loaded(load.partition(), load.readId(), found, now()));
        } catch (CorruptionException corrupted) {
            act(running -> running.loadFailed(load.partition(), load.readId(), now()));
        }
    }

    private void scan(Effect.Scan scan) {
        ScannedPage page = scan.memory()
                .page(
                        scan.request(),
                        (within, from, limit) ->
                                RecordChunk.of(within, disk.recordsFrom(scan.partition(), from, limit)));
        act(running -> running.scanned(scan.partition(), scan.readId(), page, now()));
    }

    private void count(Effect.Count count) {
        var counts = Optional.of(disk.counts(count.partition(), count.unflushed()));
        act(running -> running.counted(count.partition(), count.readId(), counts, now()));
    }

    private boolean isHeldBack(Effect effect) {
        return switch (effect) {
            case Effect.Scan _ -> holding.contains("loads") || holding.contains("scans");
            case Effect.Load _, Effect.Count _ -> holding.contains("loads");
            case Effect.StoreWork work ->
                holding.contains("store")
                        || (work instanceof Effect.InstallSnapshot && holding.contains("installs"))
                        || heldBack.stream().anyMatch(Effect.StoreWork.class::isInstance);
            default -> false;
        };
    }

    /** Batches its inputs into one event loop iteration until {@link #endIteration}. */
    void beginIteration() {
        iterationIsOpen = true;
    }

    void endIteration() {
        iterationIsOpen = false;
        act(_ -> {});
    }

    /** Gives the core an input and executes the effects; does nothing if the worker is down. */
    void act(Consumer<WorkerCore> input) {
        if (iterationIsOpen && core != null) {
            input.accept(core);
            return;
        }
        inputs.addLast(input);
        if (acting) {
            return;
        }
        acting = true;
        WorkerCore running = core;
        try {
            while (running != null && !inputs.isEmpty()) {
                inputs.removeFirst().accept(running);
                running.endIteration(now()).forEach(this::execute);
            }
        } finally {
            inputs.clear();
            acting = false;
        }
    }

    boolean syncLog() {
        boolean news = isUp() && disk.syncLog();
        if (news) {
            act(running -> running.durable(disk.lastSequence(), now()));
        }
        return news;
    }

    long wakeAtNanos() {
        return core == null ? Long.MAX_VALUE : core.wakeAtNanos();
    }

    Optional<PartitionReport> report() {
        return core == null ? Optional.empty() : core.reports.takeAll().stream().findFirst();
    }

    private void execute(Effect effect) {
        if (isHeldBack(effect)) {
            heldBack.addLast(effect);
            return;
        }
        switch (effect) {
            case Effect.Persist persist -> disk.append(persist.sequence(), persist.record());
            case Effect.ReleaseLog release -> disk.release(release.belowSequence());
            case Effect.SendRequest send ->
                send(send.worker(), new Message.ReplicationRequests(List.of(send.request())));
            case Effect.SendReply send -> send(send.worker(), new Message.ReplicationReplies(List.of(send.reply())));
            case Effect.ReplyToController response -> responses.add(text(response.reply()));
            case Effect.SendForward forward -> send(forward.worker(), new Message.Forward(forward.request()));
            case Effect.SendForwardReply reply -> send(reply.worker(), new Message.ForwardReply(reply.reply()));
            case Effect.Respond done -> cluster.answered(done.requestId(), done.reply());
            case Effect.Load load -> load(load);
            case Effect.Scan scan -> scan(scan);
            case Effect.Count count -> count(count);
            case Effect.RunQuery query ->
                run(query.partition(), query.task(), Objects.requireNonNull(views.get(query.snapshot())));
            case Effect.ReportNow _ -> {}
            case Effect.StoreWork work -> {
                try {
                    store(work);
                } catch (CorruptionException corrupted) {
                    act(running -> running.corrupted(corrupted.partition(), now()));
                }
            }
            case Effect.SyncStore sync -> {
                disk.syncStore();
                act(running -> running.storeSynced(sync.checkpoint(), now()));
            }
            case Effect.BackUp committed ->
                backedUp.add("entry " + committed.entry().index());
            case Effect.ReportCommitPosition reported ->
                backedUp.add("end " + reported.position().index());
            case Effect.PullDone done ->
                pulled = "compared %d behind %d repaired %d"
                        .formatted(done.partitions(), done.behind(), done.repaired());
        }
    }

    private void send(String to, Message message) {
        cluster.send(id(), to, message);
    }

    private static String text(DirectiveReply response) {
        return switch (response) {
            case DirectiveReply.Fenced fenced ->
                "fenced term %d last %d-%d"
                        .formatted(
                                fenced.term(),
                                fenced.last().term(),
                                fenced.last().index());
            case DirectiveReply.LeaseReleased released -> "released term " + released.term();
            case DirectiveReply.TermTooOld old -> "too-old term " + old.term();
            case DirectiveReply.NotHeld _ -> "not-held";
        };
    }

    private void store(Effect.StoreWork work) {
        int partition = work.partition();
        switch (work) {
            case Effect.Flush flush -> {
                flushes++;
                disk.write(flush.meta(), flush.table().cleared(), flush.table().sorted());
                act(running -> running.flushed(partition, flush.table(), now()));
            }
            case Effect.RunTask run -> {
                longRequests++;
                ScenarioDisk view =
                        run.task().keepsSnapshot() ? views.computeIfAbsent(run.task(), _ -> disk.snapshot()) : disk;
                run(partition, run.task(), view);
            }
            case Effect.ReleaseTask release -> views.remove(release.task());
            case Effect.OpenSnapshot opened -> {
                open.put(opened.transfer(), chunks(disk.content(partition)));
                readChunk(partition, opened.transfer());
            }
            case Effect.ReadChunk read -> readChunk(partition, read.transfer());
            case Effect.CloseSnapshot closed -> open.remove(closed.transfer());
            case Effect.StageChunk chunk -> {
                if (chunk.sequence() == 0) {
                    staged.clear();
                }
                staged.putAll(cluster.chunk(chunk.chunk()));
                act(running -> running.chunkStaged(partition, chunk.transfer(), chunk.sequence(), now()));
            }
            case Effect.InstallSnapshot install -> {
                disk.install(install.meta(), staged);
                act(running -> running.snapshotInstalled(partition, install.transfer(), now()));
            }
            case Effect.AbandonSnapshot _ -> staged.clear();
            case Effect.FindExpired find -> {
                Expiries found = disk.expired(partition, find.fromMillis(), find.logTimeMillis(), find.limit());
                searches++;
                act(running -> running.expired(partition, find.logTimeMillis(), found, now()));
            }
            case Effect.OpenBackupSnapshot _ -> {}
            case Effect.Digest digest -> {
                long value = disk.content(partition).hashCode();
                act(running -> running.digested(partition, digest.comparison(), digest.index(), value, now()));
            }
        }
    }

    private void run(int partition, LongTask task, ScenarioDisk view) {
        task.run(new ScenarioHost(view, partition, !holding.contains("memory")));
        endedTasks.add(running -> running.taskEnded(partition, task, now()));
        reportTasks();
    }

    /** Returns one chunk per key, and an empty last chunk. */
    private static Deque<Map<ScenarioKey, Record>> chunks(Map<ScenarioKey, Record> content) {
        Deque<Map<ScenarioKey, Record>> chunks = new ArrayDeque<>();
        content.forEach((key, record) -> chunks.addLast(Map.of(key, record)));
        chunks.addLast(Map.of());
        return chunks;
    }

    private void readChunk(int partition, long transfer) {
        Deque<Map<ScenarioKey, Record>> chunks = open.getOrDefault(transfer, new ArrayDeque<>());
        if (!chunks.isEmpty()) {
            Bytes name = cluster.nameChunk(chunks.removeFirst());
            boolean last = chunks.isEmpty();
            act(running -> running.chunkRead(partition, transfer, name, last, 100 + 3L * cluster.chunkPadding, now()));
        }
    }
}
