package io.quorate.server.wiring.controller;

import io.quorate.api.Problem;
import io.quorate.core.cluster.Software;
import io.quorate.core.controller.ControllerInput;
import io.quorate.core.controller.state.GroupChange;
import io.quorate.core.message.Message;
import io.quorate.server.access.Entrance;
import io.quorate.server.http.controller.GroupService;
import io.quorate.server.http.outgoing.ControllerHealth;
import io.quorate.server.http.outgoing.ControllerHealth.Said;
import io.quorate.server.http.outgoing.HttpAddress;
import io.quorate.server.metadata.ControllerPeer;
import io.quorate.server.metadata.RatisMetadataLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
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

/** Knows the group of controllers, tells the core and the workers of it, and changes it. Used on the event loop. */
final class GroupDesk implements GroupService {
    private static final Logger LOG = LoggerFactory.getLogger(GroupDesk.class);

    private final ControllerLoop loop;
    private final ControllerHealth health;
    private final Supplier<Software> software;
    private final Supplier<ControllerPeer> self;
    private final Supplier<Optional<RatisMetadataLog>> log;
    private Map<String, String> toldToWorkers = Map.of();
    private boolean changing;

    /** @param log empty until it is open */
    GroupDesk(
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
        return shown(self.get());
    }

    @Override
    public List<Controller> members() {
        return peers().stream().map(GroupDesk::shown).toList();
    }

    @Override
    public boolean hasCaughtUp() {
        return loop.core().caughtUp();
    }

    private static Controller shown(ControllerPeer peer) {
        return new Controller(peer.id(), peer.http(), peer.address());
    }

    private List<ControllerPeer> peers() {
        return log.get().map(RatisMetadataLog::members).orElse(List.of());
    }

    /** The HTTP addresses of the other members by id. */
    private Map<String, String> others() {
        return peers().stream()
                .filter(peer -> !peer.id().equals(self().id()))
                .collect(Collectors.toMap(ControllerPeer::id, ControllerPeer::http));
    }

    /** What a worker is told of the group, this controller first. */
    Message.Controllers addresses() {
        return new Message.Controllers(Stream.concat(Stream.of(self().address()), others().values().stream())
                .toList());
    }

    /** Lets the core know what the members run, and the workers where they are. For the active controller. */
    void lookAround() {
        hear(heard -> loop.input(new ControllerInput.ControllersHeard(heard)));
        if (loop.core().state().level() >= GroupChange.LEVEL && !toldToWorkers.equals(others())) {
            toldToWorkers = others();
            loop.core().state().workers().keySet().forEach(worker -> loop.send(worker, addresses()));
        }
    }

    private void hear(Consumer<SortedMap<String, Software>> whenHeard) {
        health.ask(others(), heard -> {
            heard.put(self().id(), software.get());
            whenHeard.accept(heard);
        });
    }

    @Override
    public void add(String address, Consumer<Optional<Obstacle>> whenDone) {
        hear(heard -> health.ask(address, said -> {
            if (said.isEmpty()) {
                whenDone.accept(refused("no controller answers at " + address
                        + ": start one there with JOIN=yes, and with its certificate if the others have one"));
            } else if (isMember(said.get())) {
                confirm(whenDone);
            } else {
                heard.put(said.get().id(), said.get().software());
                problem(address, said.get(), heard)
                        .ifPresentOrElse(line -> whenDone.accept(refused(line)), () -> add(said.get(), whenDone));
            }
        }));
    }

    private boolean isMember(Said said) {
        return members().contains(new Controller(said.id(), said.address(), said.peer()));
    }

    private Optional<String> problem(String address, Said said, Map<String, Software> heard) {
        Set<String> after = ids(peers());
        if (!after.add(said.id())) {
            return Optional.of("the group has a controller " + said.id() + ": give the new one another ID");
        }
        return problem(after, heard).or(() -> unfit(address, said));
    }

    private Optional<String> problem(Set<String> after, Map<String, Software> heard) {
        return loop.core().groupProblem(new GroupChange(ids(peers()), after), heard);
    }

    private Optional<String> unfit(String address, Said said) {
        String cluster = loop.core().map().cluster().map(UUID::toString).orElse("");
        if (said.member() || !(said.cluster().isEmpty() || said.cluster().equals(cluster))) {
            return Optional.of(
                    "controller " + said.id() + " has a group of its own: start it on an empty folder with JOIN=yes");
        }
        if (!HttpAddress.parse(address).equals(HttpAddress.parse(said.address()))) {
            return Optional.of("controller " + said.id() + " says that it is at " + said.address()
                    + ": name it so, or start it with ADDRESS=" + address);
        }
        boolean elsewhere =
                Entrance.isReachable(HttpAddress.parse(address).orElseThrow().host());
        return peers().stream()
                .filter(peer -> elsewhere && !Entrance.isReachable(peer.host()))
                .findFirst()
                .map(peer -> "controller " + peer.id() + " is at " + peer.address()
                        + ", which other machines do not reach: start it with HOST and ADDRESS first");
    }

    private void add(Said said, Consumer<Optional<Obstacle>> whenDone) {
        List<ControllerPeer> after = new ArrayList<>(peers());
        try {
            after.add(ControllerPeer.at(said.id(), said.address(), said.peer()));
        } catch (IllegalArgumentException malformed) {
            whenDone.accept(refused("what answers at " + said.address() + " is no controller"));
            return;
        }
        change(after, whenDone);
    }

    @Override
    public void remove(String id, Consumer<Optional<Obstacle>> whenDone) {
        hear(heard -> {
            List<ControllerPeer> after =
                    peers().stream().filter(peer -> !peer.id().equals(id)).toList();
            Optional<String> problem = problem(ids(after), heard);
            if (after.size() == peers().size()) {
                confirm(whenDone);
            } else if (problem.isPresent()) {
                whenDone.accept(refused(problem.get()));
            } else if (id.equals(self().id())) {
                offLoop(
                        open -> {
                            open.stepDown();
                            return notNow("controller " + id + " was active, and hands over before it leaves");
                        },
                        whenDone);
            } else {
                change(after, whenDone);
            }
        });
    }

    /** A change to the same members writes nothing, and succeeds only if they are committed. */
    private void confirm(Consumer<Optional<Obstacle>> whenDone) {
        change(peers(), whenDone);
    }

    private void change(List<ControllerPeer> after, Consumer<Optional<Obstacle>> whenDone) {
        List<ControllerPeer> before = peers();
        offLoop(
                open -> {
                    if (!open.change(before, after)) {
                        return Optional.of(new Obstacle(
                                Problem.DEADLINE,
                                "the change was not seen through: check that the controllers reach each other at "
                                        + after.stream()
                                                .map(ControllerPeer::address)
                                                .collect(Collectors.joining(", ")) + ", and repeat it"));
                    }
                    LOG.info("The controllers are {}", String.join(", ", ids(after)));
                    loop.act(this::lookAround);
                    return Optional.empty();
                },
                whenDone);
    }

    /** Does one step at a time, on a thread that may wait. */
    private void offLoop(Function<RatisMetadataLog, Optional<Obstacle>> step, Consumer<Optional<Obstacle>> whenDone) {
        if (changing) {
            whenDone.accept(notNow("a change of the group is under way"));
            return;
        }
        changing = true;
        var _ = CompletableFuture.supplyAsync(() -> step.apply(log.get().orElseThrow()), Thread::startVirtualThread)
                .exceptionally(failed -> Optional.of(new Obstacle(Problem.DEADLINE, "the change broke off: " + failed)))
                .thenAccept(obstacle -> loop.act(() -> {
                    changing = false;
                    whenDone.accept(obstacle);
                }));
    }

    private static Set<String> ids(List<ControllerPeer> peers) {
        return peers.stream().map(ControllerPeer::id).collect(Collectors.toCollection(TreeSet::new));
    }

    private static Optional<Obstacle> refused(String line) {
        return Optional.of(new Obstacle(Problem.BAD_REQUEST, line));
    }

    private static Optional<Obstacle> notNow(String line) {
        return Optional.of(new Obstacle(Problem.NOT_READY, line + ": try again"));
    }
}
