package io.quorate.server.metadata;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This controller's server in the Ratis group. */
final class GroupMember {
    private static final Logger LOG = LoggerFactory.getLogger(GroupMember.class);

    private static final long CLOSE_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** A leader sends more often than this, given the usual election timeout. */
    private static final long MIN_OBSERVATION_NANOS =
            TimeUnit.MILLISECONDS.toNanos(MetadataLogLimits.ELECTION_TIMEOUT_MILLIS * 2 / 3);

    /** The leader whose messages arrive, and when that was seen first. */
    private record ObservedLeader(RaftPeerId leader, long sinceNanos) {}

    private final String controllerId;
    private final RaftGroupId groupId;
    private final ClientId clientId;
    private final RaftServer server;
    private final ControllerAddresses addresses;
    private @Nullable ObservedLeader observed;

    private GroupMember(
            String controllerId,
            RaftGroupId groupId,
            ClientId clientId,
            RaftServer server,
            ControllerAddresses addresses) {
        this.controllerId = controllerId;
        this.groupId = groupId;
        this.clientId = clientId;
        this.server = server;
        this.addresses = addresses;
    }

    /**
     * Starts the server.
     *
     * <p>It is started on a daemon thread, because Ratis's threads are what the thread that starts them is.
     *
     * @param clientId under which commands are submitted; no two servers, nor two runs of one, have the same
     */
    static GroupMember start(
            MetadataLogSettings settings,
            GroupTls tls,
            MetadataDirectory directory,
            StateMachine stateMachine,
            ClientId clientId)
            throws IOException {
        FutureTask<GroupMember> start =
                new FutureTask<>(() -> startServer(settings, tls, directory, stateMachine, clientId));
        Thread.ofPlatform()
                .daemon()
                .name("metadata-start-" + settings.controllerId())
                .start(start);
        try {
            return start.get();
        } catch (ExecutionException failed) {
            throw new IOException("The group member does not start", failed.getCause());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("Interrupted while the group member was starting");
        }
    }

    private static GroupMember startServer(
            MetadataLogSettings settings,
            GroupTls tls,
            MetadataDirectory directory,
            StateMachine stateMachine,
            ClientId clientId)
            throws IOException, InterruptedException {
        RaftGroup group = groupOf(settings.groupName(), directory.isReconfigured() ? List.of() : settings.peers());
        RaftProperties properties = RatisSettings.of(settings, directory.storage(), directory.isReconfigured());
        ControllerAddresses addresses = new ControllerAddresses(settings);
        RaftServer server = RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(settings.controllerId()))
                .setGroup(group)
                .setStateMachineRegistry(_ -> {
                    RatisSettings.forDivision(properties);
                    return stateMachine;
                })
                .setOption(RaftStorage.StartupOption.RECOVER)
                .setProperties(properties)
                .setParameters(GroupTransport.parameters(addresses, tls, new VoteGuard(settings, directory)))
                .build();
        GroupMember member = new GroupMember(settings.controllerId(), group.getGroupId(), clientId, server, addresses);
        try {
            server.start();
            return member;
        } catch (IOException | RuntimeException failed) {
            member.close();
            throw failed;
        }
    }

    /** All controllers agree on the group before the cluster has an identity of its own: it follows from the name. */
    static RaftGroup groupOf(String name, List<ControllerPeer> peers) {
        String seed = "quorate controllers of " + name;
        return RaftGroup.valueOf(
                RaftGroupId.valueOf(UUID.nameUUIDFromBytes(seed.getBytes(StandardCharsets.UTF_8))),
                peers.stream()
                        .map(peer -> RaftPeer.newBuilder()
                                .setId(peer.id())
                                .setAddress(peer.address())
                                .build())
                        .toList());
    }

    Optional<ControllerPeer> peer(String id) {
        return addresses.find(id);
    }

    /** The members by id, one that is joining or leaving included; none once the server is closed. */
    List<ControllerPeer> members() {
        try {
            return server.getDivision(groupId).getRaftConf().getAllPeers().stream()
                    .map(peer -> peer(peer.getId().toString()).orElseGet(() -> ControllerPeer.of(peer)))
                    .sorted(Comparator.comparing(ControllerPeer::id))
                    .toList();
        } catch (IOException closed) {
            return List.of();
        }
    }

    /** Has the group consist of others, if it still consists of those before. Waits for the server's lock. */
    CompletableFuture<RaftClientReply> change(List<ControllerPeer> before, List<ControllerPeer> after)
            throws IOException {
        after.stream().filter(peer -> !before.contains(peer)).forEach(addresses::advertised);
        SetConfigurationRequest.Arguments change = SetConfigurationRequest.Arguments.newBuilder()
                .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                .setServersInCurrentConf(
                        before.stream().map(ControllerPeer::toRaftPeer).toList())
                .setServersInNewConf(
                        after.stream().map(ControllerPeer::toRaftPeer).toList())
                .build();
        return server.setConfigurationAsync(
                new SetConfigurationRequest(ClientId.randomId(), server.getId(), groupId, 0, change));
    }

    DivisionInfo info() throws IOException {
        return server.getDivision(groupId).getInfo();
    }

    /**
     * Whether what the leader said to have committed, since this server was started, is applied here.
     *
     * <p>The first message of a leader may be one that it had made before, for a server that was away. So what it says
     * counts from a later one on.
     */
    synchronized boolean caughtUp() {
        try {
            RaftServer.Division division = server.getDivision(groupId);
            RaftPeerId leader = division.getInfo().getLeaderId();
            if (leader == null || leader.equals(server.getId())) {
                observed = null;
                return false;
            }
            if (observed == null || !observed.leader().equals(leader)) {
                observed = new ObservedLeader(leader, System.nanoTime());
            }
            return lastContactNanos(division) - observed.sinceNanos() >= MIN_OBSERVATION_NANOS
                    && hasApplied(division, leader);
        } catch (IOException e) {
            LOG.debug("Controller {} has no part in the group", controllerId, e);
            return false;
        }
    }

    private static long lastContactNanos(RaftServer.Division division) {
        long millisAgo = division.getInfo()
                .getRoleInfoProto()
                .getFollowerInfo()
                .getLeaderInfo()
                .getLastRpcElapsedTimeMs();
        return System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(millisAgo);
    }

    /** Whether everything is applied here that the leader says to have committed. */
    private static boolean hasApplied(RaftServer.Division division, RaftPeerId leader) {
        return division.getCommitInfos().stream()
                .filter(commit ->
                        leader.equals(RaftPeerId.valueOf(commit.getServer().getId())))
                .anyMatch(
                        commit -> commit.getCommitIndex() <= division.getInfo().getLastAppliedIndex());
    }

    /** Waits for the server's lock, for which a disk may have to finish. */
    CompletableFuture<RaftClientReply> submit(PendingProposal proposal) {
        RaftClientRequest request = RaftClientRequest.newBuilder()
                .setClientId(clientId)
                .setServerId(server.getId())
                .setGroupId(groupId)
                .setCallId(proposal.callId())
                .setMessage(Message.valueOf(
                        UnsafeByteOperations.unsafeWrap(proposal.command().asBuffer())))
                .setType(RaftClientRequest.writeRequestType())
                .build();
        try {
            return server.submitClientRequestAsync(request);
        } catch (IOException failed) {
            return CompletableFuture.failedFuture(failed);
        }
    }

    /** Hands leadership to the follower that answered last: the one most likely to be up to date. */
    void transferLeadership() {
        try {
            Optional<RaftPeerId> follower = info().getRoleInfoProto().getLeaderInfo().getFollowerInfoList().stream()
                    .min(Comparator.comparingLong(ServerRpcProto::getLastRpcElapsedTimeMs))
                    .map(nearest -> RaftPeerId.valueOf(nearest.getId().getId()));
            if (follower.isPresent()) {
                transferLeadershipTo(follower.get());
            }
        } catch (IOException | ExecutionException | TimeoutException failed) {
            LOG.info("Controller {} could not hand over", controllerId, failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void transferLeadershipTo(RaftPeerId follower)
            throws IOException, ExecutionException, InterruptedException, TimeoutException {
        TransferLeadershipRequest request = new TransferLeadershipRequest(
                clientId, server.getId(), groupId, 0, follower, MetadataLogLimits.STEP_DOWN_TIMEOUT_MILLIS);
        RaftClientReply reply = server.transferLeadershipAsync(request)
                .get(MetadataLogLimits.STEP_DOWN_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        if (!reply.isSuccess()) {
            LOG.info(
                    "Controller {} keeps leading: {}",
                    controllerId,
                    reply.getException().getMessage());
        }
    }

    /** Ends the server on a thread of its own, since Ratis waits without a bound for some of its parts. */
    void close() throws InterruptedException {
        Thread closing = Thread.ofPlatform()
                .daemon()
                .name("metadata-close-" + controllerId)
                .start(this::closeServer);
        if (!closing.join(Duration.ofMillis(MetadataLogLimits.CLOSE_TIMEOUT_MILLIS))) {
            LOG.warn("Controller {}'s group member is still closing", controllerId);
        }
    }

    /** Closing the server does not wait for the division, which holds the files, when another part fails. */
    private void closeServer() {
        try {
            server.close();
        } catch (IOException | IllegalStateException failed) {
            LOG.debug("Controller {}'s server was not running as a whole", controllerId, failed);
        }
        try {
            awaitClosed(server.getDivision(groupId));
        } catch (IOException failed) {
            LOG.debug("Controller {} had no part in the group to close", controllerId, failed);
        }
    }

    private static void awaitClosed(RaftServer.Division division) throws IOException {
        division.close();
        while (division.getInfo().getLifeCycleState() == LifeCycle.State.CLOSING) {
            LockSupport.parkNanos(CLOSE_POLL_NANOS);
        }
    }
}
