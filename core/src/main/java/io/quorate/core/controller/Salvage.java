package io.quorate.core.controller;

import io.quorate.core.access.AccessRules;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.SalvageMark;
import io.quorate.core.controller.liveness.WorkerWatch;
import io.quorate.core.controller.liveness.Workers;
import io.quorate.core.controller.state.ClusterSettings;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.DecisionBatch;
import io.quorate.core.controller.state.MetadataRecord.LevelRaised;
import io.quorate.core.controller.state.MetadataRecord.Salvaged;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.port.SalvagePlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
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
    private final OptionalLong survivedMillis;
    private final long everybodyHeardNanos;
    private final Request request = new Request();

    /** @param survivedMillis when this controller was made the only one of its group, if it ever was */
    Salvage(
            ClusterState state,
            Workers workers,
            Partitions partitions,
            Upgrades upgrades,
            OptionalLong survivedMillis,
            long heartbeatTimeoutMillis,
            Now now) {
        this.state = state;
        this.workers = workers;
        this.partitions = partitions;
        this.upgrades = upgrades;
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

    SalvagePlan plan(Now now) {
        List<Remains> concerned = concerned();
        Stream<String> silent = state.workers().keySet().stream()
                .flatMap(id -> workers.memberOf(id).stream())
                .filter(member -> !workers.alive(member))
                .map(Member::worker);
        return new SalvagePlan(
                hearing() ? SalvageMark.Kind.CONTROLLERS : SalvageMark.Kind.REPLICAS,
                problem(concerned, now),
                Stream.concat(silent, concerned.stream().flatMap(Remains::missed))
                        .distinct()
                        .sorted()
                        .toList(),
                concerned.stream()
                        .filter(each -> !each.isWhole())
                        .map(Remains::loss)
                        .toList(),
                hearing() ? warnings() : List.of());
    }

    private List<Remains> concerned() {
        boolean hearing = hearing();
        return IntStream.range(
                        0, state.settings().map(ClusterSettings::partitions).orElse(0))
                .mapToObj(partition -> new Remains(partition, state, partitions.watch(partition), workers, hearing))
                .filter(each -> hearing || !each.isWhole())
                .toList();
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
        return Optional.of("too few workers are left for a write quorum of " + writeQuorum() + ": start "
                + Math.max(1, writeQuorum() - left) + " more with a new ID" + lower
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
                heard().flatMap(watch -> workers.memberOf(watch.id).stream()).toList(),
                anew(concerned()),
                heard().mapToLong(watch -> watch.mapVersion).reduce(state.mapVersion(), Math::max) + LEAP,
                accessVersion() + (hearing() ? LEAP : 0));
        request.add(ticket, salvaged, problem, () -> state.salvages().contains(mark), effects);
    }

    /** Puts a salvage that was confirmed into the batch. Workers that are given up do not hold the level back. */
    void decide(DecisionBatch batch) {
        request.record()
                .filter(record -> record.level() > state.level())
                .ifPresent(record -> batch.add(new LevelRaised(record.level())));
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
