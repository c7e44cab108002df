package io.quorate.node.serve;

import io.quorate.core.access.AccessRules;
import io.quorate.core.controller.state.DeclarationV1;
import io.quorate.node.NodeOptions;
import io.quorate.node.access.NodeAccess;
import io.quorate.node.config.Setting;
import io.quorate.node.config.Settings;
import io.quorate.node.directory.DataDirectory;
import io.quorate.node.directory.NodeIdentity;
import io.quorate.node.startup.DirectoryStart;
import io.quorate.node.wiring.worker.WorkerDisk;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.text.Urls;
import io.quorate.platform.threads.Pause;
import io.quorate.platform.tls.NodeTls;
import java.io.IOException;
import java.util.Base64;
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

/** Gives the parts of a node their security, and runs {@link DeclaredUsers} and the {@link SecretCheck} beside its start. */
final class SecurityTasks {
    private static final Logger LOG = LoggerFactory.getLogger(SecurityTasks.class);
    private static final long CHECK_PAUSE_MILLIS = 1_000;

    /** Nodes that start together need a moment. */
    private static final int WARNING_ROUND = 3;

    private static final int STORED = 204;

    private final ServePlan plan;
    private final DataDirectory directory;
    private final Optional<NodeTls> tls;
    private final NodeClient client;
    private final Optional<DeclaredUsers> users;
    private final List<String> others;
    private final boolean isMember;
    private final List<Thread> threads = new CopyOnWriteArrayList<>();

    SecurityTasks(NodeSecurity security, DirectoryStart.Prepared start) throws StartupException, IOException {
        NodeIdentity node = start.identity();
        this.directory = start.directory();
        this.plan = security.plan();
        this.tls = security.store(node).tls(node.id());
        this.client = new NodeClient(tls);
        this.users = tls.isPresent()
                ? Optional.of(new DeclaredUsers(security.users(), start.state(), new NodeAccess()))
                : Optional.empty();
        this.others = Stream.concat(plan.seeds().stream(), node.controllers().stream())
                .filter(url -> !plan.isOwn(url))
                .distinct()
                .toList();
        this.isMember = others.isEmpty() || node.isFounder() || WorkerDisk.hasJoined(directory);
    }

    NodeOptions options(Settings part) {
        return new NodeOptions(part, directory, tls, access());
    }

    /** Empty if the node is not secured. */
    Optional<NodeAccess> access() {
        return users.map(DeclaredUsers::access);
    }

    /**
     * @param controllers the URLs of the cluster's controllers as far as they are known
     * @param onRefused receives the message if the node cannot join its cluster
     */
    void start(Supplier<List<String>> controllers, Consumer<String> onRefused) {
        users.ifPresent(declared -> threads.add(Thread.ofVirtual().name("users").start(() -> {
            try {
                declared.apply(declaration -> declare(declaration, controllers.get()));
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
    private Optional<String> declare(AccessRules declaration, List<String> controllers) {
        String body = "{\"declaration\":\""
                + Base64.getEncoder()
                        .encodeToString(DeclarationV1.encode(declaration).toArray()) + "\"}";
        String own = "http://" + Urls.reachable(plan.settings().text(Setting.HOST)) + ":" + plan.port();
        StringBuilder refusals = new StringBuilder();
        for (String controller : Stream.concat(
                        Stream.of(own), controllers.stream().filter(url -> !plan.isOwn(url)))
                .toList()) {
            try {
                NodeClient.Response response = client.send("POST", controller, "/declaration", body);
                if (response.status() == STORED) {
                    return Optional.empty();
                }
                refusals.append(controller + ": " + response.detail() + " ");
            } catch (IOException failed) {
                refusals.append(controller + ": " + failed.getMessage() + ". ");
            }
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
