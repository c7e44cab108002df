package io.quorate.core.controller;

import io.quorate.core.access.AccessRules;
import io.quorate.core.cluster.Level;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.SalvageMark;
import io.quorate.core.controller.liveness.OldCopies;
import io.quorate.core.controller.liveness.WorkerWatch;
import io.quorate.core.controller.liveness.Workers;
import io.quorate.core.controller.state.ClusterSettings;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.DecisionBatch;
import io.quorate.core.controller.state.Members;
import io.quorate.core.controller.state.MetadataRecord.CopiesAccepted;
import io.quorate.core.controller.state.MetadataRecord.LevelRaised;
import io.quorate.core.controller.state.MetadataRecord.Salvaged;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.controller.state.RegisteredWorker;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.PartitionReport;
import io.quorate.core.port.SalvagePlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The way out when too many replicas of a partition, or the majority of the controllers, are gone for good: says what
 * may be lost, and goes on with the rest when a person confirms that.
 */
final class Salvage {
    /** How far terms and versions leap, to pass any that only lost processes know. */
    private static final long LEAP = 1_000_000;

    private final ClusterState state;
    private final Workers workers;
    private final Partitions partitions;
    private final Upgrades upgrades;
    private final OldCopies oldCopies;
    private final long everybodyHeardNanos;
    private final Request request = new Request();

    /** When the state was last found to lack decisions, by a recovery or by {@link #fellBehind}. */
    private OptionalLong survivedMillis;

    /** The old copies that the open request continues from. */
    private CopiesAccepted accepted = new CopiesAccepted(0, List.of());

    /** @param survivedMillis when this controller was made the only one of its group, if it ever was */
    Salvage(
            ClusterState state,
            Workers workers,
            Partitions partitions,
            Upgrades upgrades,
            OldCopies oldCopies,
            OptionalLong survivedMillis,
            long heartbeatTimeoutMillis,
            Now now) {
        this.state = state;
        this.workers = workers;
        this.partitions = partitions;
        this.upgrades = upgrades;
        this.oldCopies = oldCopies;
        this.survivedMillis = survivedMillis;
        this.everybodyHeardNanos = now.monotonicNanos() + heartbeatTimeoutMillis * Now.NANOS_PER_MILLI;
    }

    /** Whether the state may lack decisions, so that the controller only listens. */
    boolean hearing() {
        return survivedMillis.isPresent()
                && state.salvages().stream()
                        .noneMatch(mark -> mark.kind() == SalvageMark.Kind.CONTROLLERS
                                && mark.atMillis() == survivedMillis.getAsLong());
    }

    /** Stops deciding until a salvage, because a worker knows a decision that the state lacks. */
    void fellBehind(String worker, Now now, Consumer<ControllerEffect> effects) {
        if (!hearing() && state.level() >= Salvaged.LEVEL) {
            survivedMillis = OptionalLong.of(now.wallMillis());
            effects.accept(new ControllerEffect.Note(
                    ControllerEffect.Note.Weight.WARNING,
                    "worker " + worker
                            + " knows later decisions than this controller, which stops deciding. Unless another"
                            + " controller has just become active, this one runs on an old copy of its folder: put the"
                            + " original back, or run \"quorate salvage\""));
        }
    }

    SalvagePlan plan(Now now) {
        List<Remains> concerned = concerned(now);
        List<String> copied = copies(now).stream().map(Heartbeat::worker).toList();
        Stream<String> silent = state.workers().keySet().stream()
                .flatMap(id -> workers.memberOf(id).stream())
                .filter(member -> !workers.alive(member))
                .map(Member::worker);
        return new SalvagePlan(
                hearing() ? SalvageMark.Kind.CONTROLLERS : SalvageMark.Kind.REPLICAS,
                problem(concerned, now),
                Stream.concat(silent, concerned.stream().flatMap(Remains::missed))
                        .filter(id -> !copied.contains(id))
                        .distinct()
                        .sorted()
                        .toList(),
                concerned.stream()
                        .filter(each -> !each.isWhole())
                        .map(Remains::loss)
                        .toList(),
                Stream.concat(
                                copied.stream().map(Salvage::copyWarning),
                                hearing() ? warnings().stream() : Stream.empty())
                        .toList());
    }

    private static String copyWarning(String worker) {
        return worker
                + " runs on an old copy of its disk, and keeps that data. Never put its original disk back afterwards.";
    }

    /** The workers that are held on old copies of their disks, if every other node can record their acceptance. */
    private List<Heartbeat> copies(Now now) {
        List<String> down = workers.all().stream()
                .filter(WorkerWatch::down)
                .map(watch -> watch.id)
                .toList();
        boolean readable = upgrades.heldBack(Level.V0_3, down).isEmpty();
        return oldCopies.held(now).stream()
                .filter(copy -> readable && copy.software().level() >= Level.V0_3)
                .toList();
    }

    /** The partitions that restart. An old copy must not vote in an ordinary election, so all of its partitions do. */
    private List<Remains> concerned(Now now) {
        boolean hearing = hearing();
        List<Heartbeat> copies = copies(now);
        Map<Integer, Map<Member, PartitionReport>> copied = new TreeMap<>();
        copies.forEach(copy -> copy.reports()
                .forEach(report -> copied.computeIfAbsent(report.partition(), _ -> new TreeMap<>(Members.ORDER))
                        .put(copy.member(), report)));
        List<Remains> concerned = new ArrayList<>();
        for (int number = 0;
                number < state.settings().map(ClusterSettings::partitions).orElse(0);
                number++) {
            Remains remains = new Remains(
                    number, state, partitions.watch(number), workers, hearing, copied.getOrDefault(number, Map.of()));
            boolean hasCopy = state.partition(number)
                    .filter(partition -> copies.stream().map(Heartbeat::member).anyMatch(partition::needs))
                    .isPresent();
            if (hearing || hasCopy || !remains.isWhole()) {
                concerned.add(remains);
            }
        }
        return concerned;
    }

    private Optional<String> problem(List<Remains> concerned, Now now) {
        if (state.settings().isEmpty()) {
            return Optional.of("this controller knows of no cluster");
        }
        if (concerned.isEmpty()) {
            return Optional.of("there is nothing to salvage: every partition can elect a leader");
        }
        boolean unsure = workers.all().stream().anyMatch(watch -> !watch.down() && !(watch.up() && watch.fullReport));
        if (unsure || now.monotonicNanos() - everybodyHeardNanos < 0) {
            return Optional.of("workers may still be heard, so the plan is not final: try again in a few seconds");
        }
        List<String> down = workers.all().stream()
                .filter(WorkerWatch::down)
                .map(watch -> watch.id)
                .toList();
        return upgrades.heldBack(Salvaged.LEVEL, down).or(() -> tooFewWorkers(concerned));
    }

    private Optional<String> tooFewWorkers(List<Remains> concerned) {
        if (anew(concerned).size() == concerned.size()) {
            return Optional.empty();
        }
        int left = workers.goodOnes().size();
        String lower = left == 0 || left >= writeQuorum()
                ? ""
                : ", or lower the quorum with \"quorate config set write-quorum " + left + "\"";
        String cancel = heard().map(watch -> watch.id)
                .filter(id -> state.drained().contains(id))
                .findFirst()
                .map(id -> ", or cancel a drain with \"quorate drain " + id + " --cancel\"")
                .orElse("");
        return Optional.of("too few workers are left for a write quorum of " + writeQuorum() + ": start "
                + Math.max(1, writeQuorum() - left) + " more with a new ID" + cancel + lower
                + "; then run \"quorate salvage\" again");
    }

    private List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        state.settings()
                .ifPresent(settings -> warnings.add(
                        "The latest changes of settings, drains and users may be lost. The cluster goes on with "
                                + settings.replicas() + " replicas and a write quorum of " + writeQuorum() + "."));
        if (accessVersion() > state.access().version()) {
            warnings.add(
                    "Workers have newer users, roles or tokens than this controller. Its older ones replace them, with"
                            + " security "
                            + state.access().security().name().toLowerCase(Locale.ROOT)
                            + ": revoke again what was revoked.");
        }
        return warnings;
    }

    /** A person gives these workers up; answered when that is decided or cannot be. */
    void confirm(long ticket, List<String> gone, Now now, Consumer<ControllerEffect> effects) {
        SalvagePlan plan = plan(now);
        Optional<String> problem = plan.problem()
                .or(() -> gone.stream().distinct().sorted().toList().equals(plan.gone())
                        ? Optional.empty()
                        : Optional.of("the workers that are gone are " + plan.gone() + ", not " + gone
                                + ": look again at what would be lost"));
        SalvageMark mark = new SalvageMark(
                plan.kind(),
                hearing() ? survivedMillis.orElseThrow() : now.wallMillis(),
                plan.gone(),
                plan.losses().stream().map(SalvagePlan.Loss::partition).toList());
        Salvaged salvaged = new Salvaged(
                state.mapVersion(),
                mark,
                Stream.concat(
                                heard().flatMap(watch -> workers.memberOf(watch.id).stream()),
                                copies(now).stream().map(Heartbeat::member))
                        .toList(),
                anew(concerned(now)),
                heard().mapToLong(watch -> watch.mapVersion).reduce(state.mapVersion(), Math::max) + LEAP,
                accessVersion() + (hearing() ? LEAP : 0));
        if (request.record().isEmpty()) {
            accepted = new CopiesAccepted(
                    state.mapVersion(),
                    copies(now).stream().map(RegisteredWorker::of).toList());
        }
        request.add(ticket, salvaged, problem, () -> state.salvages().contains(mark), effects);
    }

    /** Puts a salvage that was confirmed into the batch. Workers that are given up do not hold the level back. */
    void decide(DecisionBatch batch) {
        request.record()
                .filter(record -> record.level() > state.level())
                .ifPresent(record -> batch.add(new LevelRaised(record.level())));
        if (!accepted.workers().isEmpty()) {
            batch.add(new LevelRaised(accepted.level()));
            batch.add(accepted);
        }
        request.decide(batch);
    }

    Request request() {
        return request;
    }

    private List<PartitionState> anew(List<Remains> concerned) {
        return concerned.stream()
                .flatMap(each -> each.anew(LEAP, writeQuorum(), partitions.replacement()).stream())
                .toList();
    }

    private long accessVersion() {
        return heard().mapToLong(watch -> watch.accessVersion)
                .filter(version -> version != AccessRules.UNKNOWN.version())
                .reduce(state.access().version(), Math::max);
    }

    private Stream<WorkerWatch> heard() {
        return workers.all().stream().filter(WorkerWatch::up);
    }

    private int writeQuorum() {
        return state.settings().orElseThrow().effectiveWriteQuorum();
    }
}
