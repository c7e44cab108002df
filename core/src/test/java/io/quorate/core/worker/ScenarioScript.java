package io.quorate.core.worker;

import io.quorate.api.Bytes;
import io.quorate.api.ReadRequest;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.ScanDetail;
import io.quorate.api.ScanRequest;
import io.quorate.api.Value;
import io.quorate.api.WatchRequest;
import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.PartitionRoute;
import io.quorate.core.message.Directive;
import io.quorate.core.replica.rules.WorkerSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Interprets a scenario script; the language is described beside the scripts. */
public final class ScenarioScript {
    /** Shorter than in production, because scripts wait for little else. */
    private static final long COMMIT_NOTICE_NANOS = 4 * Now.NANOS_PER_MILLI;

    private static final long WITHIN_MILLIS = 10_000;

    private final ScenarioCluster cluster;
    private final ScenarioExpectations expectations;
    private final ScenarioWrites writes;
    private Configuration configuration = new Configuration(List.of(new Member("none", new UUID(0, 0))), 1);
    private WorkerSettings settings = WorkerSettings.STANDARD;
    private final Map<String, Integer> pulls = new HashMap<>();

    public ScenarioScript() {
        this(new ScenarioCluster());
    }

    ScenarioScript(ScenarioCluster cluster) {
        this.cluster = cluster;
        this.writes = new ScenarioWrites(cluster);
        this.expectations = new ScenarioExpectations(cluster);
    }

    public void run(String line) {
        ScenarioLine words = new ScenarioLine(line);
        switch (words.next()) {
            case "workers" -> workers(words);
            case "spare" -> cluster.add(words.next(), settings);
            case "members" -> members(words);
            case "create" -> create(words);
            case "drop" -> drop(words);
            case "fence" -> fence(words);
            case "lead" -> lead(words);
            case "established" -> established(words.number());
            case "settings" -> cluster.settings((int) words.number(), (int) words.number());
            case "feed" -> feed(words);
            case "open" -> writes.open(words);
            case "put" -> writes.put(words);
            case "delete" -> writes.delete(words);
            case "clear" -> writes.clear(words);
            case "add" -> writes.add(words);
            case "together" -> writes.together(words);
            case "retime" -> writes.retime(words);
            case "replicate" -> writes.replicate(words);
            case "read" -> read(words);
            case "scan" -> scan(words);
            case "watch" -> watch(words);
            case "deliver" -> deliver(words);
            case "sync" -> ids(words).forEach(id -> cluster.worker(id).syncLog());
            case "settle" -> cluster.settle();
            case "wait" -> cluster.pass(ScenarioLine.nanos(words.next()));
            case "cut" -> cluster.cut(words.next(), words.next());
            case "join" -> cluster.join(words.next(), words.next());
            case "crash" -> cluster.crash(words.next());
            case "restart" -> restart(words);
            case "register" -> cluster.register(words.next());
            case "hold" -> cluster.worker(words.next()).hold(words.next());
            case "release" -> release(words);
            case "turn" -> turn(words);
            case "limit" -> {
                String id = words.next();
                long bytes = Long.parseLong(words.next());
                cluster.worker(id).act(core -> core.memory.limit(bytes));
            }
            case "stores" -> {
                String id = words.next();
                long bytes = Long.parseLong(words.next());
                cluster.worker(id).act(core -> core.measured(0, bytes));
            }
            case "evict" -> cluster.worker(words.next()).act(core -> core.memory.evict(Long.MAX_VALUE));
            case "clock" -> clock(words);
            case "checkpoint" -> cluster.worker(words.next()).act(core -> core.checkpoint(cluster.now()));
            case "repeat" -> repeat(words);
            case "damage" -> corrupt(words);
            case "pull" -> pull(words.next());
            case "expect" -> expectations.check(words);
            default -> throw new IllegalArgumentException("unknown command");
        }
        words.end();
    }

    private void workers(ScenarioLine words) {
        List<String> ids = words.until("quorum");
        int quorum = words.number("quorum").orElse(2L).intValue();
        settings = settings(words);
        ids.forEach(id -> cluster.add(id, settings));
        configuration = configuration(ids, quorum);
        cluster.route(0, Optional.empty(), 0, configuration);
    }

    private void members(ScenarioLine words) {
        List<String> ids = words.until("quorum");
        configuration = configuration(ids, words.number("quorum").orElse(2L).intValue());
    }

    private Configuration configuration(List<String> ids, int quorum) {
        return new Configuration(
                ids.stream().map(id -> cluster.worker(id).member).toList(), quorum);
    }

    private static WorkerSettings settings(ScenarioLine words) {
        WorkerSettings standard = WorkerSettings.STANDARD;
        long maxRemembered = words.number("remember").orElse((long) standard.maxIdempotencyRecords());
        long idempotencyMillis = words.option("forget")
                .map(duration -> ScenarioLine.nanos(duration) / Now.NANOS_PER_MILLI)
                .orElse(standard.idempotencyMillis());
        long sessionIdleMillis = words.option("idle")
                .map(duration -> ScenarioLine.nanos(duration) / Now.NANOS_PER_MILLI)
                .orElse(standard.sessionIdleMillis());
        return new WorkerSettings(
                standard.leaseNanos(),
                standard.driftPerMille(),
                standard.stallNanos(),
                standard.resendNanos(),
                COMMIT_NOTICE_NANOS,
                words.number("retain").orElse(standard.retainedBytes()),
                words.number("transfer").orElse(standard.transferBytes()),
                words.number("borrow").orElse(standard.spareBytes()),
                words.number("append").orElse(standard.appendBytes()),
                words.number("flight").orElse(standard.inFlightBytes()),
                words.number("requests").orElse(standard.requestBytes()),
                words.number("backlog").orElse(standard.maxBacklogBytes()),
                standard.maxUncommittedBytes(),
                standard.maxWaiting(),
                idempotencyMillis,
                Math.toIntExact(maxRemembered),
                sessionIdleMillis);
    }

    private List<String> ids(ScenarioLine words) {
        List<String> named = words.leading(cluster::hasWorker);
        return named.isEmpty()
                ? configuration.members().stream().map(Member::worker).toList()
                : named;
    }

    private void create(ScenarioLine words) {
        List<String> ids = ids(words);
        long term = words.number("term").orElse(0L);
        ids.forEach(id ->
                cluster.order(id, new Directive.Create(ScenarioCluster.PARTITION, term, cluster.worker(id).member)));
    }

    private void drop(ScenarioLine words) {
        List<String> ids = ids(words);
        long term = words.number("term").orElse(0L);
        ids.forEach(id -> cluster.order(id, new Directive.Drop(ScenarioCluster.PARTITION, term)));
    }

    private void fence(ScenarioLine words) {
        List<String> ids = ids(words);
        long term = words.number("term").orElse(0L);
        long released = words.number("released").orElse(0L);
        ids.forEach(id -> cluster.order(id, new Directive.Fence(ScenarioCluster.PARTITION, term, released)));
    }

    private void lead(ScenarioLine words) {
        ScenarioWorker leader = cluster.worker(words.next());
        long term = words.number("term").orElse(0L);
        long incarnation = words.number("incarnation").orElse(leader.incarnation());
        cluster.order(
                leader.id(),
                new Directive.Lead(ScenarioCluster.PARTITION, term, configuration, List.of(), incarnation));
        PartitionRoute known = cluster.route().orElseThrow();
        if (term > known.term()) {
            cluster.route(term, Optional.of(leader.member), known.establishedTerm(), configuration);
        }
    }

    private void established(long term) {
        PartitionRoute known = cluster.route().orElseThrow();
        cluster.route(known.term(), known.leader(), term, configuration);
    }

    private void turn(ScenarioLine words) {
        ScenarioWorker worker = cluster.worker(words.next());
        switch (words.next()) {
            case "begins" -> worker.beginIteration();
            case "ends" -> worker.endIteration();
            default -> throw new IllegalArgumentException("a turn must begin or end");
        }
    }

    private void feed(ScenarioLine words) {
        Member learner = cluster.worker(words.next()).member;
        words.word("from");
        String leader = words.next();
        long term = words.number("term").orElse(0L);
        cluster.order(leader, new Directive.SetLearners(ScenarioCluster.PARTITION, term, List.of(learner)));
    }

    private void read(ScenarioLine words) {
        String key = words.next();
        words.word("at");
        String at = words.next();
        ReadRequest request = words.option("bounded")
                .map(staleness ->
                        ReadRequest.bounded(Bytes.utf8(key), ScenarioLine.nanos(staleness) / Now.NANOS_PER_MILLI))
                .orElseGet(() -> words.flag("local")
                        ? ReadRequest.local(Bytes.utf8(key))
                        : ReadRequest.linearizable(Bytes.utf8(key)));
        Revision minimum = words.option("seeing").flatMap(Revision::parse).orElse(Revision.NONE);
        cluster.read(at, request.atLeast(minimum), within(words));
    }

    private void restart(ScenarioLine words) {
        String id = words.next();
        if (words.hasNext()) {
            words.word("unregistered");
            cluster.startUnregistered(id);
        } else {
            cluster.start(id);
        }
    }

    private void scan(ScenarioLine words) {
        words.word("at");
        String at = words.next();
        Bytes prefix = Bytes.utf8(words.option("prefix").orElse(""));
        Bytes from = Bytes.utf8(words.option("from").orElse(""));
        int limit = words.number("limit").orElse(100L).intValue();
        var request = new ScanRequest(
                ScenarioCluster.PARTITION, prefix, from, limit, ScanRequest.MAX_BYTES, ScanDetail.VALUES);
        cluster.scan(at, request, within(words));
    }

    private void watch(ScenarioLine words) {
        words.word("at");
        String at = words.next();
        Bytes prefix = Bytes.utf8(words.option("prefix").orElse(""));
        Optional<Revision> after = words.option("after").flatMap(Revision::parse);
        int items = words.number("items").orElse(0L).intValue();
        int bytes = words.number("bytes").orElse((long) WatchRequest.MAX_BYTES).intValue();
        int waitMillis = (int) (words.option("wait").map(ScenarioLine::nanos).orElse(0L) / Now.NANOS_PER_MILLI);
        var request = new WatchRequest(ScenarioCluster.PARTITION, prefix, after, items, bytes, waitMillis);
        cluster.watch(at, request, within(words));
    }

    private static long within(ScenarioLine words) {
        return words.option("within").map(ScenarioLine::nanos).orElse(WITHIN_MILLIS * Now.NANOS_PER_MILLI);
    }

    private void release(ScenarioLine words) {
        ScenarioWorker worker = cluster.worker(words.next());
        if (!words.hasNext()) {
            worker.release(_ -> true);
            return;
        }
        String what = words.next();
        switch (what) {
            case "load" -> worker.releaseLoads(1);
            case "store" -> worker.release(held -> !held.equals("loads"));
            default -> throw new IllegalArgumentException("\"" + what + "\" cannot be released alone");
        }
    }

    private void clock(ScenarioLine words) {
        ScenarioWorker worker = cluster.worker(words.next());
        worker.clockAhead(ScenarioLine.nanos(words.next()) / Now.NANOS_PER_MILLI);
    }

    private void deliver(ScenarioLine words) {
        if (words.hasNext()) {
            cluster.deliver(words.next(), words.next());
        } else {
            cluster.deliver();
        }
    }

    private void repeat(ScenarioLine words) {
        String from = words.next();
        String to = words.next();
        boolean snapshotsOnly = words.hasNext();
        if (snapshotsOnly) {
            words.word("snapshots");
        }
        cluster.repeat(from, to, snapshotsOnly);
    }

    private void corrupt(ScenarioLine words) {
        ScenarioDisk disk = cluster.worker(words.next()).disk;
        String[] sides = words.next().split("=", 2);
        if (sides.length == 1) {
            disk.corrupt(Bytes.utf8(sides[0]));
            return;
        }
        Record wrong = Record.of(Value.json(sides[1]), new Revision(1, 1), 0, Record.NEVER);
        disk.corrupt(ScenarioCluster.PARTITION, Bytes.utf8(sides[0]), wrong);
    }

    private void pull(String id) {
        int number = pulls.merge(id, 1, Integer::sum);
        cluster.worker(id).act(core -> core.pull(number, cluster.now()));
    }
}
