package io.quorate.core.controller.backup;

import io.quorate.core.backup.Restore;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.Members;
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
 * One stage of a restore. It ends when every replica that could answer a fence is through with it, because an election
 * might otherwise choose one that is still empty. Not thread-safe.
 */
public final class RestoreScheduler {
    /** While nothing is replaced yet, a restore is refused after a worker was silent for so long. */
    static final long WORKER_TIMEOUT_MILLIS = 15_000;

    private record Report(Set<Integer> done, String problem, long receivedNanos) {}

    private final Restore restore;
    private final ClusterState state;
    private final Report noReport;
    private final Map<Member, Report> reports = new TreeMap<>(Members.ORDER);

    public RestoreScheduler(Restore restore, ClusterState state, Now now) {
        this.restore = restore;
        this.state = state;
        this.noReport = new Report(new TreeSet<>(), "", now.monotonicNanos());
    }

    public Restore restore() {
        return restore;
    }

    /** What each member has yet to do. */
    public Map<Member, RestoreRequest> nextRound() {
        Map<Member, RestoreRequest> wanted = new TreeMap<>(Members.ORDER);
        state.partitions()
                .forEach((number, partition) -> partition.fenceTargets().stream()
                        .filter(member ->
                                !reports.getOrDefault(member, noReport).done().contains(number))
                        .forEach(member -> wanted.computeIfAbsent(
                                        member, _ -> new RestoreRequest(restore, new ArrayList<>()))
                                .partitions()
                                .add(number)));
        return wanted;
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

    /** What is to be decided; empty while the stage goes on. */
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
                .mapToInt(wanted -> wanted.partitions().size())
                .sum();
    }

    /** What is in the way, a line for each worker. */
    public List<String> problems(Now now) {
        List<String> problems = new ArrayList<>();
        for (Member member : nextRound().keySet()) {
            Report report = reports.getOrDefault(member, noReport);
            if (now.hasElapsed(report.receivedNanos(), WORKER_TIMEOUT_MILLIS)) {
                problems.add("worker " + member.worker() + " does not answer: start it on the folder that it had");
            } else if (!report.problem().isEmpty()) {
                problems.add("worker " + member.worker() + ": " + report.problem());
            }
        }
        return problems;
    }
}
