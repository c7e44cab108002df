package io.quorate.node.metadata.ratis;

import io.quorate.node.metadata.ControllerPeer;
import io.quorate.node.metadata.GroupTls;
import io.quorate.node.metadata.MetadataLogLimits;
import io.quorate.node.metadata.MetadataLogSettings;
import io.quorate.node.metadata.disk.MetadataDirectory;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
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
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This controller's Ratis server, and what it knows of the group. */
public final class GroupMember {
    private static final Logger LOG = LoggerFactory.getLogger(GroupMember.class);

    private static final long CLOSE_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** Longer than the leader's heartbeat interval at the default election timeout. */
    private static final long MIN_OBSERVATION_NANOS =
            TimeUnit.MILLISECONDS.toNanos(MetadataLogLimits.ELECTION_TIMEOUT_MILLIS * 2 / 3);

    /** The current leader and when this follower first observed it. */
    private record ObservedLeader(RaftPeerId leader, long sinceNanos) {}

    private final String controllerId;
    private final RaftGroupId groupId;
    private final ClientId clientId;
    private final RaftServer server;
    private final ControllerAddresses addresses;
    private @Nullable ObservedLeader observed;

    private GroupMember(
            MetadataLogSettings settings,
            GroupTls tls,
            MetadataDirectory directory,
            StateMachine stateMachine,
            ClientId clientId)
            throws IOException, InterruptedException {
        RaftGroup group = groupOf(settings.groupName(), directory.isReconfigured() ? List.of() : settings.peers());
        RaftProperties properties = RatisSettings.of(settings, directory.storage(), directory.isReconfigured());
        this.controllerId = settings.controllerId();
        this.groupId = group.getGroupId();
        this.clientId = clientId;
        this.addresses = new ControllerAddresses(settings);
        this.server = RaftServer.newBuilder()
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
        try {
            server.start();
        } catch (IOException | RuntimeException failed) {
            close();
            throw failed;
        }
    }

    /**
     * Starts the server, on a thread from which those of Ratis inherit the daemon flag and the thread group.
     *
     * @param clientId the ID under which commands are submitted; unique for each server and each run
     * @param onFailure receives the exception that ends one of those threads, which Ratis does not replace
     */
    static GroupMember start(
            MetadataLogSettings settings,
            GroupTls tls,
            MetadataDirectory directory,
            StateMachine stateMachine,
            ClientId clientId,
            Consumer<Throwable> onFailure)
            throws IOException {
        ThreadGroup threads = new ThreadGroup("metadata-" + settings.controllerId()) {
            @Override
            public void uncaughtException(Thread thread, Throwable cause) {
                onFailure.accept(cause);
            }
        };
        FutureTask<GroupMember> start =
                new FutureTask<>(() -> new GroupMember(settings, tls, directory, stateMachine, clientId));
        Thread.ofPlatform()
                .daemon()
                .group(threads)
                .name("metadata-start-" + settings.controllerId())
                .start(start);
        try {
            return start.get();
        } catch (ExecutionException failed) {
            throw new IOException("Cannot start the Raft server", failed.getCause());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("Interrupted while starting the Raft server");
        }
    }

    /** Derives the group ID from the cluster name, since no cluster UUID exists yet. The seed must not change. */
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

    /** Returns the current addresses of a controller, if known. */
    public Optional<ControllerPeer> peer(String id) {
        return addresses.find(id);
    }

    /**
     * Returns the members sorted by ID, including one that is joining or leaving; empty once closed. A controller that is
     * waiting to join is not among them.
     */
    public List<ControllerPeer> members() {
        return loggedPeers()
                .map(peer -> peer(peer.getId().toString()).orElseGet(() -> ControllerPeer.of(peer)))
                .sorted(Comparator.comparing(ControllerPeer::id))
                .toList();
    }

    private Stream<RaftPeer> loggedPeers() {
        return division().stream().flatMap(division -> division.getRaftConf().getAllPeers().stream());
    }

    /** Returns empty once the server is closed. */
    private Optional<RaftServer.Division> division() {
        try {
            return Optional.of(server.getDivision(groupId));
        } catch (IOException closed) {
            return Optional.empty();
        }
    }

    /** Whether {@link #members} is committed. Until then, an election may still need a majority of the former members. */
    public boolean hasStableMembers() {
        return division().filter(GroupMember::hasStableMembers).isPresent();
    }

    private static boolean hasStableMembers(RaftServer.Division division) {
        RaftConfiguration members = division.getRaftConf();
        return members.getPreviousPeers().isEmpty()
                && members.getLogEntryIndex() <= division.getRaftLog().getLastCommittedIndex();
    }

    /**
     * Adds or removes one controller other than this active one, and waits for the commit. A new controller catches up
     * before it counts towards the quorum.
     *
     * @param before the expected current members
     * @return false if the change did not complete; it may still take effect
     */
    public boolean change(List<ControllerPeer> before, List<ControllerPeer> after) {
        after.stream().filter(peer -> !before.contains(peer)).forEach(addresses::advertised);
        return change(before, after, priority());
    }

    /** Records the address that a controller has announced in another way than by a request. */
    public void advertised(ControllerPeer peer) {
        if (addresses.advertised(peer)) {
            LOG.info("Controller {} changed its address to {}", peer.id(), peer.address());
        }
    }

    /** Whether a member has another address than the log gives, so that others would look for it there after a restart. */
    public boolean hasUnloggedAddress() {
        List<ControllerPeer> members = members();
        return members.size() > 1 && !loggedPeers().map(ControllerPeer::of).allMatch(members::contains);
    }

    /**
     * Writes the members' current addresses to the log, and returns like {@link #change}. Ratis ignores a change of addresses
     * alone. So the priority changes too, which means nothing while all have the same.
     */
    public boolean logAddresses() {
        List<ControllerPeer> members = members();
        return change(members, members, priority() == 0 ? 1 : 0);
    }

    private int priority() {
        return division().stream()
                .flatMap(division -> division.getRaftConf().getCurrentPeers().stream())
                .mapToInt(RaftPeer::getPriority)
                .max()
                .orElse(0);
    }

    private boolean change(List<ControllerPeer> before, List<ControllerPeer> after, int priority) {
        SetConfigurationRequest.Arguments change = SetConfigurationRequest.Arguments.newBuilder()
                .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                .setServersInCurrentConf(
                        before.stream().map(ControllerPeer::toRaftPeer).toList())
                .setServersInNewConf(after.stream()
                        .map(peer -> RaftPeer.newBuilder(peer.toRaftPeer())
                                .setPriority(priority)
                                .build())
                        .toList())
                .build();
        try {
            RaftClientReply reply = server.setConfigurationAsync(
                            new SetConfigurationRequest(ClientId.randomId(), server.getId(), groupId, 0, change))
                    .orTimeout(MetadataLogLimits.CHANGE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                    .join();
            if (!reply.isSuccess()) {
                throw reply.getException();
            }
            return true;
        } catch (IOException | CompletionException failed) {
            LOG.info("Controller membership change did not complete: {}", failed.getMessage());
            return false;
        }
    }

    DivisionInfo info() throws IOException {
        return server.getDivision(groupId).getInfo();
    }

    /**
     * Whether this follower has applied everything that the leader has reported as committed since startup.
     *
     * <p>The leader's first message may have been built while this server was down, so only later ones are trusted.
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
            LOG.debug("Controller {} has no Raft division", controllerId, e);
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

    /** Whether the applied index has reached the leader's reported commit index. */
    private static boolean hasApplied(RaftServer.Division division, RaftPeerId leader) {
        return division.getCommitInfos().stream()
                .filter(commit ->
                        leader.equals(RaftPeerId.valueOf(commit.getServer().getId())))
                .anyMatch(
                        commit -> commit.getCommitIndex() <= division.getInfo().getLastAppliedIndex());
    }

    /** Blocks on the server's lock, which may be held during disk I/O. */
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

    /** Whether this is the leader, and a follower has synced more of the log. */
    boolean isBehindFollower() {
        try {
            long flushed = server.getDivision(groupId).getRaftLog().getFlushIndex();
            long[] matched = info().getFollowerMatchIndices();
            return matched != null && LongStream.of(matched).anyMatch(index -> index > flushed);
        } catch (IOException closed) {
            return false;
        }
    }

    /** Transfers leadership to the follower that responded last, which is the most likely to be up to date. */
    void transferLeadership() {
        try {
            Optional<RaftPeerId> follower = info().getRoleInfoProto().getLeaderInfo().getFollowerInfoList().stream()
                    .min(Comparator.comparingLong(ServerRpcProto::getLastRpcElapsedTimeMs))
                    .map(nearest -> RaftPeerId.valueOf(nearest.getId().getId()));
            if (follower.isPresent()) {
                transferLeadershipTo(follower.get());
            }
        } catch (IOException | ExecutionException | TimeoutException failed) {
            LOG.info("Controller {} failed to transfer leadership", controllerId, failed);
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
                    "Controller {} failed to transfer leadership: {}",
                    controllerId,
                    reply.getException().getMessage());
        }
    }

    /** Closes the server on a separate thread, because parts of the Ratis shutdown have no timeout. */
    void close() throws InterruptedException {
        Thread closing = Thread.ofPlatform()
                .daemon()
                .name("metadata-close-" + controllerId)
                .start(this::closeServer);
        if (!closing.join(Duration.ofMillis(MetadataLogLimits.CLOSE_TIMEOUT_MILLIS))) {
            LOG.warn("Timed out waiting for the Raft server of controller {} to close", controllerId);
        }
    }

    /** If another component fails, closing the server does not wait for the division, which holds the files. */
    private void closeServer() {
        try {
            server.close();
        } catch (IOException | IllegalStateException failed) {
            LOG.debug("The Raft server of controller {} was not fully running", controllerId, failed);
        }
        try {
            awaitClosed(server.getDivision(groupId));
        } catch (IOException failed) {
            LOG.debug("Controller {} has no Raft division to close", controllerId, failed);
        }
    }

    private static void awaitClosed(RaftServer.Division division) throws IOException {
        division.close();
        while (division.getInfo().getLifeCycleState() == LifeCycle.State.CLOSING) {
            LockSupport.parkNanos(CLOSE_POLL_NANOS);
        }
    }
}
