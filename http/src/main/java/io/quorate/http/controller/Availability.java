package io.quorate.http.controller;

import io.quorate.core.cluster.LoopId;
import io.quorate.core.port.ControllerService.PartitionView;
import io.quorate.core.port.ControllerService.ReplicaView;
import io.quorate.core.port.ControllerService.SettingsProgress.InForce;
import io.quorate.http.controller.Verdict.Finding;
import io.quorate.http.controller.Verdict.Severity;
import io.quorate.platform.text.Sentence;
import io.quorate.platform.tls.Subject;
import java.util.List;
import java.util.Optional;

/** The part of a {@link Verdict} about failed nodes and partitions. A failure and its consequences are one finding. */
final class Availability {
    /** Every worker is suspected after a change of the active controller, until its next heartbeat. */
    private static final long PATIENCE_MILLIS = 2_000;

    private final Verdict.Facts facts;
    private final AdminApi.Summary summary;
    private final List<PartitionView> unwritable;
    private final List<AdminApi.Worker> silent;
    private final Findings findings = new Findings();

    Availability(Verdict.Facts facts) {
        this.facts = facts;
        this.summary = facts.partitions().summary();
        int quorum =
                summary.inForce().stream().mapToInt(InForce::writeQuorum).min().orElse(summary.writeQuorum());
        this.unwritable = facts.partitions().partitions().stream()
                .filter(partition -> !isWritable(partition, quorum))
                .toList();
        this.silent = facts.workers().stream()
                .filter(worker -> worker.status().equals("down")
                        || (isSuspected(worker) && worker.lastHeartbeatMillisAgo() >= PATIENCE_MILLIS))
                .toList();
    }

    private static boolean isSuspected(AdminApi.Worker worker) {
        return worker.status().equals("suspected");
    }

    private static boolean isWritable(PartitionView partition, int quorum) {
        List<String> healthy = partition.replicas().stream()
                .filter(ReplicaView::healthy)
                .map(ReplicaView::worker)
                .toList();
        return partition.established()
                && partition.leader().filter(healthy::contains).isPresent()
                && healthy.size() >= quorum;
    }

    String writes() {
        if (unwritable.size() == summary.partitions()) {
            return "No key can be written.";
        } else if (!unwritable.isEmpty()) {
            return "The keys of " + unwritable.size() + " of " + summary.partitions()
                    + " partitions cannot be written.";
        }
        return facts.workers().stream().anyMatch(worker -> worker.diskLow().orElse(false))
                ? "Keys can be deleted, but writes that add data fail where a disk is full."
                : "All keys can be written.";
    }

    List<Finding> findings() {
        if (summary.partitions() == 0) {
            findings.add("forming", Severity.BUSY, "The cluster has no partitions yet", "Start its workers.");
        }
        if (summary.awaitsSalvage()) {
            findings.add(
                    "salvage",
                    Severity.BAD,
                    "Waiting for a salvage",
                    "There is no failover until you run 'quorate salvage'.");
        }
        if (silent.isEmpty()) {
            partitions();
        } else {
            workers();
        }
        controllers();
        return findings.list();
    }

    private void workers() {
        List<String> ids = silent.stream()
                .map(worker -> LoopId.processOf(worker.id()).id())
                .distinct()
                .toList();
        String restart = ids.size() == 1 ? "Start it again. If it is lost, " : "Start them again. If one is lost, ";
        if (!unwritable.isEmpty() && unwritable.stream().anyMatch(Availability::lacksMajority)) {
            findings.about(ids, "down", Severity.BAD, "Not responding", restart + "see docs/recovery.md.");
        } else if (silent.stream()
                .allMatch(worker -> worker.holds() == 0 && !worker.voter().orElse(false))) {
            findings.about(
                    ids,
                    "down",
                    Severity.WARN,
                    "Not responding",
                    restart + "run 'quorate forget " + ids.getFirst() + "'.");
        } else {
            String replace = hasNodes()
                    ? "start a new node with 'quorate serve --join "
                            + facts.health().address().orElse("URL") + "', which replaces it."
                    : "start a new worker. Its replicas are rebuilt on the others.";
            findings.about(
                    ids,
                    "down",
                    unwritable.isEmpty() ? Severity.WARN : Severity.BAD,
                    "Not responding",
                    restart + replace);
        }
    }

    private static boolean lacksMajority(PartitionView partition) {
        return 2 * partition.replicas().stream().filter(ReplicaView::healthy).count()
                <= partition.replicas().size();
    }

    /** Without a failed worker, an election or a repair ends by itself, unless the controller says that it is stuck. */
    private void partitions() {
        List<PartitionView> all = facts.partitions().partitions();
        if (!unwritable.isEmpty()) {
            Optional<PartitionView> stuck = unwritable.stream()
                    .filter(each -> each.state().equals("stuck"))
                    .findFirst();
            about(
                    unwritable,
                    stuck.orElse(unwritable.getFirst()),
                    stuck.isPresent() ? Severity.BAD : Severity.BUSY,
                    "not writable");
        } else {
            List<PartitionView> lacking = all.stream()
                    .filter(each -> !List.of("healthy", "moving").contains(each.state()))
                    .toList();
            List<PartitionView> moving =
                    all.stream().filter(each -> each.state().equals("moving")).toList();
            if (!lacking.isEmpty()) {
                about(lacking, lacking.getFirst(), Severity.WARN, "under-replicated");
            } else if (!moving.isEmpty()) {
                about(moving, moving.getFirst(), Severity.BUSY, "moving");
            }
        }
        findings.about(
                facts.workers().stream()
                        .filter(Availability::isSuspected)
                        .map(AdminApi.Worker::id)
                        .toList(),
                "heartbeat",
                Severity.BUSY,
                "Waiting for a heartbeat",
                "");
    }

    private void about(List<PartitionView> partitions, PartitionView example, Severity severity, String condition) {
        findings.add(
                "partitions",
                severity,
                Findings.counted(partitions.size(), "partition")
                        + (partitions.size() == 1 ? " is " : " are ")
                        + condition,
                example.detail().isEmpty() ? "" : "Cause: " + Sentence.terminated(example.detail()));
    }

    /** The controller of a node fails together with its worker. */
    private void controllers() {
        for (AdminApi.Node controller : facts.health().controllers().orElse(List.of())) {
            Subject subject = new Subject(Subject.Kind.CONTROLLER, controller.id());
            boolean isReported = facts.workers().stream()
                    .anyMatch(worker -> !worker.up() && new Subject(Subject.Kind.NODE, worker.id()).covers(subject));
            if (controller.isUnreachable() && !isReported) {
                findings.add(
                        "controller",
                        Severity.WARN,
                        "Controller " + controller.id() + " is not responding",
                        "Start it again. If it is lost, "
                                + (hasNodes()
                                        ? "join a new node, which takes over its vote."
                                        : "run 'quorate controller replace " + controller.id() + " URL'."));
            }
        }
    }

    private boolean hasNodes() {
        return facts.workers().stream().anyMatch(worker -> worker.voter().isPresent());
    }
}
