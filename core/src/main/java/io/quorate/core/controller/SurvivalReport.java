package io.quorate.core.controller;

import io.quorate.core.controller.Redundancy.Node;
import io.quorate.core.controller.Redundancy.Quorum;
import io.quorate.core.controller.state.ClusterSettings;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.key.Database;
import io.quorate.core.port.Survival;
import io.quorate.core.port.Survival.Failures;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/** Puts a cluster's {@link Redundancy} into one line: what it survives, what it does not, and the next step. */
final class SurvivalReport {
    /** The fewest nodes of which one may fail. */
    private static final int ENOUGH = 3;

    private static final int MAX_NAMED = 5;
    private static final List<String> NUMBERS = List.of("no", "one", "two", "three", "four");
    private static final String CATCH_UP = "wait until the replicas have caught up";

    private final ClusterState state;
    private final ActiveController active;
    private final Redundancy redundancy;
    private final String address;
    private final Failures available;
    private final Failures durable;

    /** @param address the URL that further nodes can join */
    SurvivalReport(ClusterState state, ActiveController active, Redundancy redundancy, String address) {
        this.state = state;
        this.active = active;
        this.redundancy = redundancy;
        this.address = address;
        this.available = active.salvage.isRequired() ? Failures.NONE : Redundancy.tolerated(redundancy.all());
        this.durable = active.salvage.isRequired() ? Failures.NONE : Redundancy.tolerated(redundancy.forDurability);
    }

    Survival survival() {
        return new Survival(text() + "." + expendable() + relaxed(), available, durable);
    }

    /** Of two nodes, the one with the vote keeps the leaders, so that the other may fail. */
    private String expendable() {
        SortedSet<String> voters = active.votes.voters();
        Optional<String> keeper = voters.size() == 1 ? active.votes.nodeOf(voters.first()) : Optional.empty();
        return keeper.filter(node -> active.workers.healthyProcesses() == 2
                        && redundancy.down.isEmpty()
                        && state.partitions().values().stream()
                                .allMatch(partition -> partition.configuration().writeQuorum() == 1
                                        && partition
                                                .leader()
                                                .filter(leader ->
                                                        leader.process().id().equals(node))
                                                .isPresent()))
                .map(node -> " Writes need " + node + ", and continue if the other node fails.")
                .orElse("");
    }

    private String relaxed() {
        int count = state.redisConfig().relaxedNumbers().size();
        return count == 0
                ? ""
                : (count == 1
                                ? " Database %s is relaxed, so a power failure may lose its last second%s."
                                : " Databases %s are relaxed, so a power failure may lose their last second%s.")
                        .formatted(
                                state.redisConfig().relaxedRanges(),
                                count < Database.COUNT ? "; the others are durable" : "");
    }

    private String text() {
        if (active.salvage.isRequired()) {
            return "Survives no further failure, because there is no failover: run 'quorate salvage'";
        }
        if (redundancy.unavailable > 0) {
            return "Survives no further failure, and " + redundancy.unavailable
                    + (redundancy.unavailable == 1 ? " partition is" : " partitions are") + " unavailable now: "
                    + restart().orElse("wait for the elections");
        }
        if (available.nodes() > 0) {
            return "Survives the failure of any " + describe(available)
                    + (available.machines() == 0 ? machineLimit() : zoneLimit());
        }
        if (durable.nodes() == 0) {
            return "Survives restarts, but not the loss of " + (active.workers.healthyProcesses() == 1 ? "its" : "a")
                    + " disk: " + restart().orElseGet(this::stepForPartitions);
        }
        boolean lacksOnlyVotes = Redundancy.tolerated(redundancy.forWrites).nodes() > 0;
        return (lacksOnlyVotes && state.growth().isEmpty()
                        ? "Survives the failure of any one worker, but has no failover if a controller fails"
                        : "Loses no acknowledged write if any one node fails, but may become unavailable")
                + (durable.machines() == 0 ? ", and may lose writes with a machine: " : ": ")
                + restart().orElseGet(lacksOnlyVotes ? this::stepForControllers : this::stepForPartitions);
    }

    private String machineLimit() {
        Quorum weakest = redundancy.all().stream()
                .filter(quorum -> quorum.tolerated(Redundancy.MACHINE) == 0)
                .findFirst()
                .orElseThrow();
        List<String> unknown = weakest.nodes().stream()
                .filter(Redundancy.MACHINE.andThen(String::isEmpty)::apply)
                .map(Node::name)
                .toList();
        if (!unknown.isEmpty()) {
            return ", but perhaps not of a machine: set MACHINE on " + names(unknown);
        }
        String machine = "the machine that "
                + names(weakest.groups(Redundancy.MACHINE).getFirst().stream()
                        .map(Node::name)
                        .toList()) + " share";
        String limit = durable.machines() > 0
                ? ". Without " + machine + ", it loses no acknowledged write, but may become unavailable"
                : ", but not of " + machine;
        return limit + ": run them on different machines";
    }

    private String zoneLimit() {
        if (available.zones() > 0
                || state.workers().values().stream()
                        .allMatch(worker -> worker.zone().isEmpty())) {
            return "";
        }
        return durable.zones() > 0
                ? ". Without a zone, it loses no acknowledged write, but may become unavailable"
                : ", but not of a zone: spread the nodes over three zones";
    }

    private Optional<String> restart() {
        return Optional.of(redundancy.down)
                .filter(down -> !down.isEmpty())
                .map(down -> "restart or replace " + names(down));
    }

    private String stepForPartitions() {
        ClusterSettings settings = state.settings().orElseThrow();
        int quorum = settings.effectiveWriteQuorum();
        if (active.workers.healthyProcesses() < ENOUGH) {
            return addNodes();
        }
        // A setting that an operator changes would stop growing by itself.
        if (state.growth()
                .filter(growth -> settings.replicas() < ENOUGH
                        ? growth.raisesReplicas()
                        : quorum == 1 && growth.raisesWriteQuorum())
                .isPresent()) {
            return CATCH_UP;
        }
        if (settings.replicas() < ENOUGH) {
            return "run 'quorate config set replicas " + ENOUGH + "'";
        }
        return quorum == 1 || quorum == settings.replicas()
                ? "run 'quorate config set write-quorum " + (settings.replicas() / 2 + 1) + "'"
                : active.workers.healthyProcesses() < settings.replicas() ? "add workers" : CATCH_UP;
    }

    private String stepForControllers() {
        int voters = redundancy.forFailover.nodes().size();
        if (state.growth().isPresent() || voters == 0) {
            return "wait until three controllers have a vote";
        }
        return durable.machines() == 0
                ? "run controllers and workers on three machines"
                : "add " + counted(ENOUGH - voters, "controller") + " with 'quorate controller add URL'";
    }

    private String addNodes() {
        int missing = ENOUGH - active.workers.healthyProcesses();
        String secret =
                active.workers.all().stream().anyMatch(each -> each.software.certified()) ? " --secret-file FILE" : "";
        return state.growth().isPresent()
                ? "add " + counted(missing, "node") + " with 'quorate serve --join " + address + secret + "'"
                        + ", and then give every node all their URLs in --join, the first node's first"
                : "add " + counted(missing, "worker");
    }

    /** For example "one node or machine", or "two nodes or one machine". */
    private static String describe(Failures failures) {
        List<String> parts = new ArrayList<>(List.of(counted(failures.nodes(), "node")));
        boolean isUniform = failures.nodes() == 1;
        if (failures.machines() > 0) {
            parts.add(isUniform ? "machine" : counted(failures.machines(), "machine"));
        }
        if (failures.zones() > 0) {
            parts.add(isUniform ? "zone" : counted(failures.zones(), "zone"));
        }
        return join(parts, " or ");
    }

    private static String counted(int count, String noun) {
        return (count < NUMBERS.size() ? NUMBERS.get(count) : Integer.toString(count)) + " " + noun
                + (count == 1 ? "" : "s");
    }

    private static String names(Collection<String> names) {
        List<String> shown = new ArrayList<>(names.stream().limit(MAX_NAMED).toList());
        if (names.size() > MAX_NAMED) {
            shown.add((names.size() - MAX_NAMED) + " more");
        }
        return join(shown, " and ");
    }

    private static String join(List<String> words, String conjunction) {
        return words.size() == 1
                ? words.getFirst()
                : String.join(", ", words.subList(0, words.size() - 1)) + conjunction + words.getLast();
    }
}
