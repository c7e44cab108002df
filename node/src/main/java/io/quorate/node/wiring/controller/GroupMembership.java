package io.quorate.node.wiring.controller;

import io.quorate.api.Problem;
import io.quorate.core.cluster.NodeController;
import io.quorate.core.cluster.Software;
import io.quorate.core.controller.ControllerInput;
import io.quorate.core.controller.output.ControllerEffect;
import io.quorate.core.controller.state.GroupChange;
import io.quorate.core.message.Message;
import io.quorate.http.controller.GroupService;
import io.quorate.http.outgoing.ControllerHealth;
import io.quorate.http.outgoing.ControllerHealth.Identity;
import io.quorate.node.access.Authenticator;
import io.quorate.node.metadata.ControllerPeer;
import io.quorate.node.metadata.ratis.GroupMember;
import io.quorate.node.metadata.ratis.RatisMetadataLog;
import io.quorate.platform.net.HttpAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks and changes the membership of the controller group, and announces it to the core and the workers. Confined to
 * the event loop.
 */
final class GroupMembership implements GroupService {
    private static final Logger LOG = LoggerFactory.getLogger(GroupMembership.class);

    private final ControllerLoop loop;
    private final ControllerHealth health;
    private final Supplier<Software> software;
    private final Supplier<ControllerPeer> self;
    private final Supplier<Optional<RatisMetadataLog>> log;
    private final Set<String> tooOld = new HashSet<>();
    private Map<String, String> announced = Map.of();
    private boolean changing;

    /** @param log supplies the metadata log; empty until it is open */
    GroupMembership(
            ControllerLoop loop,
            ControllerHealth health,
            Supplier<Software> software,
            Supplier<ControllerPeer> self,
            Supplier<Optional<RatisMetadataLog>> log) {
        this.loop = loop;
        this.health = health;
        this.software = software;
        this.self = self;
        this.log = log;
    }

    @Override
    public Controller self() {
        return toController(self.get());
    }

    @Override
    public List<Controller> members() {
        return peers().stream().map(GroupMembership::toController).toList();
    }

    @Override
    public boolean hasCaughtUp() {
        return loop.core.caughtUp();
    }

    private static Controller toController(ControllerPeer peer) {
        return new Controller(peer.id(), peer.http(), peer.address());
    }

    private List<ControllerPeer> peers() {
        return log.get().map(open -> open.member.members()).orElse(List.of());
    }

    /** Returns the HTTP addresses of the other members, by ID. */
    private Map<String, String> others() {
        return peers().stream()
                .filter(peer -> !peer.id().equals(self().id()))
                .collect(Collectors.toMap(ControllerPeer::id, ControllerPeer::http));
    }

    /** Returns the addresses to announce to workers, with this controller's first. */
    Message.Controllers addresses() {
        return new Message.Controllers(Stream.concat(Stream.of(self().address()), others().values().stream())
                .toList());
    }

    /** Reports the members' releases to the core, and changed addresses to the workers. Active controller only. */
    void refresh() {
        if (loop.core.state().growth().isPresent()) {
            log.get().ifPresent(open -> updateAddresses(open.member));
        }
        probe(releases -> loop.input(new ControllerInput.ControllersProbed(releases)));
        if (!announced.equals(others())) {
            announced = others();
            loop.core.state().workers().keySet().forEach(worker -> loop.send(worker, addresses()));
        }
    }

    /** Reports committed changes of the members to the core, if it manages the votes. */
    void observeVoters() {
        if (loop.core.active() && loop.core.state().growth().isPresent()) {
            SortedSet<String> voters = ids(peers());
            if (!voters.equals(loop.core.voters())
                    && log.get().filter(open -> open.member.hasStableMembers()).isPresent()) {
                loop.input(new ControllerInput.VotersObserved(voters));
            }
        }
    }

    /** A voter that has moved may not find the others, but its heartbeats do. The log then gets its address for everyone. */
    private void updateAddresses(GroupMember member) {
        Set<String> voters = ids(peers());
        for (NodeController node : loop.core.nodeControllers()) {
            if (voters.contains(node.id())) {
                member.advertised(ControllerPeer.at(node.id(), node.http(), node.peer()));
            }
        }
        if (!changing && member.hasUnloggedAddress()) {
            runBlocking(
                    _ -> member.logAddresses() ? Optional.empty() : retryLater("The addresses were not logged."),
                    _ -> {});
        }
    }

    void addVoter(ControllerEffect.AddVoter effect) {
        NodeController node = effect.controller();
        Consumer<Optional<Failure>> callback = failure -> voteChanged(effect.epoch(), failure);
        probe(releases -> health.query(node.http(), found -> {
            Identity candidate =
                    found.filter(identity -> identity.id().equals(node.id())).orElse(null);
            if (candidate == null) {
                callback.accept(rejected(
                        "Its controller is not responding at " + node.http() + ". Check ADDRESS and the firewall."));
                return;
            }
            // A former voter may not have noticed its removal. It still has its log, so it can return as it is.
            releases.put(candidate.id(), candidate.software());
            Set<String> after = ids(peers());
            after.add(candidate.id());
            problem(after, releases)
                    .or(() -> unreachableMember(node.http()))
                    .ifPresentOrElse(message -> callback.accept(rejected(message)), () -> add(candidate, callback));
        }));
    }

    void removeVoter(ControllerEffect.RemoveVoter effect) {
        remove(effect.controller(), failure -> voteChanged(effect.epoch(), failure));
    }

    private void voteChanged(long epoch, Optional<Failure> failure) {
        observeVoters();
        loop.input(new ControllerInput.VoteChanged(epoch, failure.map(Failure::message)));
    }

    /** Logs each controller that is too old, once. */
    void checkReleases() {
        probe(releases -> releases.forEach((id, release) -> {
            if (release.lacksPeerLevel() && tooOld.add(id)) {
                LOG.error("{}", Software.tooOld("Controller " + id, release.version()));
            }
        }));
    }

    private void probe(Consumer<SortedMap<String, Software>> callback) {
        health.query(others(), releases -> {
            releases.put(self().id(), software.get());
            callback.accept(releases);
        });
    }

    @Override
    public void add(String address, Consumer<Optional<Failure>> callback) {
        probe(releases -> health.query(address, candidate -> {
            if (candidate.isEmpty()) {
                callback.accept(rejected("No controller is responding at " + address
                        + ". Start one there with JOIN=yes, and with a certificate if the others use TLS."));
            } else if (isMember(candidate.get())) {
                confirm(callback);
            } else {
                releases.put(candidate.get().id(), candidate.get().software());
                problem(address, candidate.get(), releases)
                        .ifPresentOrElse(
                                message -> callback.accept(rejected(message)), () -> add(candidate.get(), callback));
            }
        }));
    }

    private boolean isMember(Identity candidate) {
        return members().contains(new Controller(candidate.id(), candidate.address(), candidate.peer()));
    }

    private Optional<String> problem(String address, Identity candidate, Map<String, Software> releases) {
        Set<String> after = ids(peers());
        if (!after.add(candidate.id())) {
            return Optional.of(
                    "The group already has a controller " + candidate.id() + ". Give the new one another ID.");
        }
        return problem(after, releases).or(() -> ineligible(address, candidate));
    }

    private Optional<String> problem(Set<String> after, Map<String, Software> releases) {
        return loop.core.groupProblem(new GroupChange(ids(peers()), after), releases);
    }

    private Optional<String> ineligible(String address, Identity candidate) {
        String cluster = loop.core.map().cluster().map(UUID::toString).orElse("");
        if (candidate.member()
                || !(candidate.cluster().isEmpty() || candidate.cluster().equals(cluster))) {
            return Optional.of("Controller " + candidate.id()
                    + " belongs to another group. Start it on an empty data directory with JOIN=yes.");
        }
        if (!HttpAddress.parse(address).equals(HttpAddress.parse(candidate.address()))) {
            return Optional.of("Controller " + candidate.id() + " advertises the address " + candidate.address()
                    + ". Use that address, or start it with ADDRESS=" + address + ".");
        }
        return unreachableMember(address);
    }

    private Optional<String> unreachableMember(String address) {
        boolean remote =
                Authenticator.isExposed(HttpAddress.parse(address).orElseThrow().host());
        return peers().stream()
                .filter(peer -> remote && !Authenticator.isExposed(peer.host()))
                .findFirst()
                .map(peer -> "Controller " + peer.id() + " is at " + peer.address()
                        + ", which other machines cannot reach. Restart it with HOST and ADDRESS first.");
    }

    private void add(Identity candidate, Consumer<Optional<Failure>> callback) {
        List<ControllerPeer> after = new ArrayList<>(peers());
        try {
            after.add(ControllerPeer.at(candidate.id(), candidate.address(), candidate.peer()));
        } catch (IllegalArgumentException malformed) {
            callback.accept(rejected("The process at " + candidate.address() + " is not a controller."));
            return;
        }
        change(after, callback);
    }

    @Override
    public void remove(String id, Consumer<Optional<Failure>> callback) {
        probe(releases -> {
            List<ControllerPeer> after =
                    peers().stream().filter(peer -> !peer.id().equals(id)).toList();
            Optional<String> problem = problem(ids(after), releases);
            if (after.size() == peers().size()) {
                confirm(callback);
            } else if (problem.isPresent()) {
                callback.accept(rejected(problem.get()));
            } else if (id.equals(self().id())) {
                runBlocking(
                        open -> {
                            open.stepDown();
                            return retryLater("Controller " + id
                                    + " was active and is transferring leadership before it leaves.");
                        },
                        callback);
            } else {
                change(after, callback);
            }
        });
    }

    /** A change to the same membership writes nothing, and succeeds only if that membership is committed. */
    private void confirm(Consumer<Optional<Failure>> callback) {
        change(peers(), callback);
    }

    private void change(List<ControllerPeer> after, Consumer<Optional<Failure>> callback) {
        List<ControllerPeer> before = peers();
        runBlocking(
                open -> {
                    if (!open.member.change(before, after)) {
                        return Optional.of(new Failure(
                                Problem.DEADLINE,
                                "The membership change did not complete. Check that the controllers can"
                                        + " reach each other at "
                                        + after.stream()
                                                .map(ControllerPeer::address)
                                                .collect(Collectors.joining(", ")) + ", and repeat it."));
                    }
                    LOG.info("The controller group is now {}", String.join(", ", ids(after)));
                    loop.run(this::refresh);
                    return Optional.empty();
                },
                callback);
    }

    /** Runs one blocking operation at a time, on its own thread. */
    private void runBlocking(Function<RatisMetadataLog, Optional<Failure>> task, Consumer<Optional<Failure>> callback) {
        if (changing) {
            callback.accept(retryLater("A membership change is in progress."));
            return;
        }
        changing = true;
        var _ = CompletableFuture.supplyAsync(() -> task.apply(log.get().orElseThrow()), Thread::startVirtualThread)
                .exceptionally(
                        failed -> Optional.of(new Failure(Problem.DEADLINE, "The membership change failed: " + failed)))
                .thenAccept(failure -> loop.run(() -> {
                    changing = false;
                    callback.accept(failure);
                }));
    }

    private static SortedSet<String> ids(List<ControllerPeer> peers) {
        return peers.stream().map(ControllerPeer::id).collect(Collectors.toCollection(TreeSet::new));
    }

    private static Optional<Failure> rejected(String message) {
        return Optional.of(new Failure(Problem.BAD_REQUEST, message));
    }

    private static Optional<Failure> retryLater(String message) {
        return Optional.of(new Failure(Problem.NOT_READY, message + " Try again."));
    }
}
