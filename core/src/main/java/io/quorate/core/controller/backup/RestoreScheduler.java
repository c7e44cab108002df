package io.quorate.core.controller.backup;

import io.quorate.core.backup.Restore;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.message.BackupMessage.RestoreProgress;
import io.quorate.core.message.BackupMessage.RestoreRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Drives one stage of a restore. The stage ends when every replica that could reply to a fence has completed it,
 * because an election might otherwise choose an empty one. Not thread-safe.
 */
public final class RestoreScheduler {
    /** Before installation starts, a restore fails if a worker does not respond for this long. */
    static final long WORKER_TIMEOUT_MILLIS = 15_000;

    private record Report(Set<Integer> done, String problem, long receivedNanos) {}

    public final Restore restore;
    private final ClusterState state;
    private final Report noReport;
    private final Map<Member, Report> reports = new TreeMap<>();

    public RestoreScheduler(Restore restore, ClusterState state, Now now) {
        this.restore = restore;
        this.state = state;
        this.noReport = new Report(new TreeSet<>(), "", now.monotonicNanos());
    }

    /** Returns each member's remaining work. */
    public Map<Member, RestoreRequest> nextRound() {
        Map<Member, RestoreRequest> requests = new TreeMap<>();
        state.partitions()
                .forEach((number, partition) -> partition.fenceTargets().stream()
                        .filter(member ->
                                !reports.getOrDefault(member, noReport).done().contains(number))
                        .forEach(member -> requests.computeIfAbsent(
                                        member, _ -> new RestoreRequest(restore, new ArrayList<>()))
                                .partitions()
                                .add(number)));
        return requests;
    }

    public void received(String worker, RestoreProgress progress, Now now) {
        if (progress.restore().equals(restore)) {
            Member member = new Member(worker, progress.disk());
            Set<Integer> done =
                    new TreeSet<>(reports.getOrDefault(member, noReport).done());
            done.addAll(progress.done());
            reports.put(member, new Report(done, progress.problem(), now.monotonicNanos()));
        }
    }

    /** Returns the next state to propose; empty while the stage is running. */
    public Optional<Restore> next(Now now) {
        if (nextRound().isEmpty()) {
            return Optional.of(restore.advanced());
        }
        return restore.stage() == Restore.Stage.INSTALLING
                ? Optional.empty()
                : problems(now).stream().findFirst().map(restore::rejected);
    }

    public int replicasLeft() {
        return nextRound().values().stream()
                .mapToInt(request -> request.partitions().size())
                .sum();
    }

    /** Returns one line for each worker that blocks the restore. */
    public List<String> problems(Now now) {
        List<String> problems = new ArrayList<>();
        for (Member member : nextRound().keySet()) {
            Report report = reports.getOrDefault(member, noReport);
            if (now.hasElapsed(report.receivedNanos(), WORKER_TIMEOUT_MILLIS)) {
                problems.add(
                        "worker " + member.worker() + " does not respond: start it with its original data directory");
            } else if (!report.problem().isEmpty()) {
                problems.add("worker " + member.worker() + ": " + report.problem());
            }
        }
        return problems;
    }
}
