package io.quorate.node.member;

import io.quorate.core.access.AccessRules;
import io.quorate.core.controller.state.DeclarationV1;
import io.quorate.node.access.DeclaredUser;
import io.quorate.node.config.Network;
import io.quorate.node.startup.DirectoryStart;
import io.quorate.node.wiring.NodeContext;
import io.quorate.node.wiring.worker.WorkerDisk;
import io.quorate.node.wiring.worker.WorkerQueries;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.text.Sentence;
import io.quorate.platform.threads.Pause;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Runs {@link DeclaredUsers} and the {@link SecretCheck} beside the start of a node. */
final class SecurityTasks {
    private static final Logger LOG = LoggerFactory.getLogger(SecurityTasks.class);
    private static final long CHECK_PAUSE_MILLIS = 1_000;

    /** Nodes that start together need a moment. */
    private static final int WARNING_ROUND = 3;

    private final Network network;
    private final NodeClient client;
    private final Optional<DeclaredUsers> users;
    private final List<String> others;
    private final boolean isMember;
    private final List<Thread> threads = new CopyOnWriteArrayList<>();

    SecurityTasks(NodeContext node, List<DeclaredUser> declared, DirectoryStart.Prepared start)
            throws StartupException {
        this.network = node.config().network();
        this.client = new NodeClient(node.tls());
        this.users = node.access().map(access -> new DeclaredUsers(declared, start.state(), access));
        users.ifPresent(own -> node.link().onUsersReread(own::reread));
        this.others = Stream.concat(node.config().member().seeds().stream(), start.identity().controllers().stream())
                .filter(url -> !network.isOwn(url))
                .distinct()
                .toList();
        this.isMember = others.isEmpty() || start.identity().isFounder() || WorkerDisk.hasJoined(start.directory());
    }

    /**
     * @param controllers the URLs of the cluster's controllers as far as they are known
     * @param onRefused receives the message if the node cannot join its cluster
     */
    void start(WorkerQueries worker, Supplier<List<String>> controllers, Consumer<String> onRefused) {
        users.ifPresent(declared -> threads.add(Thread.ofVirtual().name("users").start(() -> {
            try {
                declared.apply(worker::numbering, declaration -> declare(worker, declaration, controllers.get()));
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            }
        })));
        if (!others.isEmpty()) {
            threads.add(Thread.ofVirtual().name("secret-check").start(() -> checkSecret(onRefused)));
        }
    }

    void stop() {
        threads.forEach(Thread::interrupt);
    }

    /** Only the active controller accepts it, so each is tried. */
    private Optional<String> declare(WorkerQueries worker, AccessRules declaration, List<String> controllers) {
        String body = DeclarationV1.json(declaration);
        StringBuilder refusals = new StringBuilder();
        for (String controller : Stream.concat(
                        Stream.of(network.localUrl()), controllers.stream().filter(url -> !network.isOwn(url)))
                .toList()) {
            Optional<String> refusal = worker.post(controller, "/declaration", body);
            if (refusal.isEmpty()) {
                return refusal;
            }
            refusals.append(controller + ": " + Sentence.terminated(refusal.get()) + " ");
        }
        return Optional.of(refusals.toString().strip());
    }

    /** Ends with the first round in which a node answers. A member carries on, because the others may be restarted next. */
    private void checkSecret(Consumer<String> onRefused) {
        Optional<String> problem = Optional.empty();
        int rounds = 0;
        do {
            rounds++;
            for (String other : others) {
                try {
                    problem = SecretCheck.problem(client, other);
                    if (problem.isEmpty()) {
                        return;
                    }
                } catch (IOException unreachable) {
                    LOG.atLevel(!isMember && rounds == WARNING_ROUND ? Level.WARN : Level.DEBUG)
                            .log(
                                    "No node answers at {} ({}). --join takes the URL of a node's web console, by default"
                                            + " on port 8000. Still waiting.",
                                    other,
                                    Objects.requireNonNullElse(unreachable.getMessage(), "no connection"));
                }
            }
        } while (problem.isEmpty() && Pause.millis(CHECK_PAUSE_MILLIS));
        problem.ifPresent(isMember ? LOG::warn : onRefused);
    }
}
