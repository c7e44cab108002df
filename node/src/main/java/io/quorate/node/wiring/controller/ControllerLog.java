package io.quorate.node.wiring.controller;

import io.quorate.node.metadata.ControllerPeer;
import io.quorate.node.metadata.GroupTls;
import io.quorate.node.metadata.MetadataLogException;
import io.quorate.node.metadata.MetadataLogLimits;
import io.quorate.node.metadata.MetadataLogSettings;
import io.quorate.node.metadata.disk.MetadataDirectory;
import io.quorate.node.metadata.ratis.RatisMetadataLog;
import io.quorate.platform.failure.StartupException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A controller's replica of the metadata log, and what that knows of the other controllers. Thread-safe. */
final class ControllerLog {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerNode.class);
    private static final String GROUP_NAME = "quorate";

    private final ControllerOptions options;
    private final Path directory;
    private volatile Optional<RatisMetadataLog> log = Optional.empty();

    ControllerLog(ControllerOptions options) {
        this.options = options;
        this.directory = options.node().directory().metadata();
    }

    /** Empty until it has been opened. */
    Optional<RatisMetadataLog> get() {
        return log;
    }

    RatisMetadataLog open(GroupTls tls, ControllerLoop loop, Consumer<String> onFatalError) throws StartupException {
        try {
            if (options.node().hasBothRoles()) {
                MetadataDirectory.resetIfRemoved(directory);
            }
            MetadataLogSettings settings = new MetadataLogSettings(
                    options.id(),
                    options.group(),
                    GROUP_NAME,
                    directory,
                    options.network().host(),
                    MetadataLogLimits.SNAPSHOT_EVERY_ENTRIES,
                    MetadataLogLimits.ELECTION_TIMEOUT_MILLIS,
                    options.joins(),
                    options.config().awaitsAll());
            RatisMetadataLog opened = RatisMetadataLog.open(
                    settings,
                    tls,
                    new MetadataRelay(loop::post, this::httpOf),
                    failure -> onFatalError.accept(
                            (failure instanceof MetadataLogException ? "" : "The metadata log has failed: ")
                                    + failure.getMessage()));
            log = Optional.of(opened);
            return opened;
        } catch (IOException e) {
            throw new StartupException(
                    "Cannot reset " + directory + " after the node has lost its vote (" + e
                            + "). Fix the cause, and start it again.",
                    e);
        } catch (IllegalArgumentException e) {
            throw new StartupException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Tells the operator of a separate controller how the stored group differs from the configured one. */
    void describeGroup() {
        List<String> members = log.orElseThrow().member.members().stream()
                .map(ControllerPeer::id)
                .toList();
        if (!members.contains(options.id())) {
            LOG.info(
                    "Controller {} is waiting to be added. Run 'quorate controller add {}'.",
                    options.id(),
                    options.self().http());
        } else if (!options.joins()
                && !members.equals(options.group().stream()
                        .map(ControllerPeer::id)
                        .sorted()
                        .toList())) {
            LOG.warn(
                    "The controller group is now {}, which overrides CONTROLLERS. Set ADDRESS and JOIN=yes instead.",
                    String.join(", ", members));
        }
    }

    /** Whether the controller of a node with both roles was removed from the group. It can start again. */
    boolean hasLostVote() {
        return options.node().hasBothRoles() && Files.exists(directory.resolve(MetadataDirectory.REMOVED));
    }

    /** Returns the URL of the active controller, which one without a vote learns from the worker of its node. */
    Optional<String> activeController() {
        // A node whose change of the group was abandoned still knows the leader of that time.
        return log.flatMap(open -> options.node().hasBothRoles()
                        && open.member.members().stream()
                                .noneMatch(member -> member.id().equals(options.id()))
                ? options.node().link().activeController()
                : open.activity().activeControllerId().flatMap(this::httpOf));
    }

    private Optional<String> httpOf(String id) {
        return log.filter(_ -> !id.equals(options.id()))
                .map(open -> open.member.peer(id))
                .orElseGet(() -> options.group().stream()
                        .filter(peer -> peer.id().equals(id))
                        .findFirst())
                .map(ControllerPeer::http);
    }
}
