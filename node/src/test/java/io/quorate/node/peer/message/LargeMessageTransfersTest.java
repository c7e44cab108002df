package io.quorate.node.peer.message;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.key.Database;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.ForwardedReply;
import io.quorate.core.message.ForwardedRequest;
import io.quorate.core.message.Message;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.core.wire.MessageCodecV1;
import io.quorate.core.wire.TransferPacketV1;
import io.quorate.core.wire.TransferPacketV1.Kind;
import io.quorate.node.peer.PeerIdentity;
import io.quorate.node.peer.PeerLinks;
import io.quorate.node.peer.PeerRole;
import io.quorate.platform.net.HostPort;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** The test's thread is the event loop of both workers. */
class LargeMessageTransfersTest {
    private static final int LIMIT_BYTES = 8 << 20;
    private static final int FITS = 5 << 20;

    private final BlockingQueue<Runnable> steps = new LinkedBlockingQueue<>();
    private final Worker gateway = new Worker("w1");
    private final Worker leader = new Worker("w2");
    private long lostFragment = -1;

    @Test
    void aRequestAndItsReplyArriveInFragmentsWithinTheirCredit() throws InterruptedException {
        Message request = forward(1, FITS);
        runUntil(() -> !leader.delivered.isEmpty());
        ForwardedReply reply = reply(1, 2, new Reply.Array(Collections.nCopies(100_000, Reply.bulk("element"))));
        gateway.reported.clear();
        assertThat(leader.large.reply("w1", reply)).isTrue();
        runUntil(() -> !gateway.delivered.isEmpty() && gateway.isIdle() && leader.isIdle());

        assertThat(leader.delivered).containsExactly(request);
        assertThat(gateway.delivered).containsExactly(new Message.ForwardReply(reply));
        assertThat(gateway.reported).containsOnly(new ForwardedReply.Busy(1, true));
    }

    @Test
    void aRequestWaitsUntilAnEarlierOneIsAnswered() throws InterruptedException {
        forward(1, FITS);
        runUntil(() -> !leader.delivered.isEmpty());
        assertThat(leader.large.reply("w1", new ForwardedReply.Busy(1, true))).isFalse();
        forward(2, FITS);
        runUntil(() -> gateway.reported.contains(new ForwardedReply.Busy(2, true)));
        assertThat(gateway.credit).isZero();

        assertThat(leader.large.reply("w1", reply(1, 2, Reply.OK))).isFalse();
        runUntil(() -> leader.delivered.size() == 2);
    }

    @Test
    void aSmallLeaderRefusesARequest() throws InterruptedException {
        forward(1, LIMIT_BYTES);
        runUntil(() -> !gateway.reported.isEmpty());

        assertThat(gateway.reported.toString()).contains("NotServed", "nothing was changed", "worker w2", "-Xmx");
    }

    @Test
    void aSmallGatewayGetsAnErrorInPlaceOfAReply() throws InterruptedException {
        leader.large.reply("w1", reply(1, 2, Reply.OK, new Reply.Bulk(value(LIMIT_BYTES))));
        runUntil(() -> !gateway.delivered.isEmpty() && leader.isIdle());

        assertThat(gateway.delivered.toString()).contains(Reply.OK.toString(), "was executed", "worker w1", "acks=2");
    }

    @Test
    void unsentRepliesToReadsLeaveRoomForThoseToWrites() {
        Reply large = new Reply.Bulk(value(FITS));
        leader.large.reply("w1", reply(1, 0, large));
        long one = leader.memory.unsentBytes().get();
        leader.large.reply("w1", reply(2, 0, large));
        assertThat(leader.memory.unsentBytes()).hasValue(one);

        leader.large.reply("w1", reply(3, 2, large));
        assertThat(leader.memory.unsentBytes()).hasValue(2 * one);
    }

    @Test
    void aLostFragmentEndsTheTransfer() throws InterruptedException {
        lostFragment = 6;
        forward(1, FITS);
        runUntil(() -> gateway.credit > 0 && leader.isIdle());

        assertThat(leader.delivered).isEmpty();
    }

    private Message forward(long id, int bytes) {
        Message.Forward message = request(id, bytes);
        assertThat(gateway.large.forward("w2", message.request(), message)).isTrue();
        return message;
    }

    private static Message.Forward request(long id, int bytes) {
        var command = new Arguments(List.of(Bytes.utf8("SET"), Bytes.utf8("k"), value(bytes)));
        var batch = new RedisBatch(0, 8, new Database(1), bytes, true, List.of(command));
        return new Message.Forward(new ForwardedRequest(id, 0, 1_000, 1, new ClientRequest.Redis(batch)));
    }

    private static ForwardedReply reply(long id, int acks, Reply... replies) {
        return new ForwardedReply.Replied(
                id, new ClientReply.Executed(new RedisOutcome.Done(List.of(replies), acks, 0, false)));
    }

    private static Bytes value(int length) {
        byte[] bytes = new byte[length];
        new Random(1).nextBytes(bytes);
        return Bytes.wrap(bytes);
    }

    /** The deadline is shorter than the timeout of a transfer, which would free its memory too. */
    private void runUntil(BooleanSupplier condition) throws InterruptedException {
        long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(9);
        while (!condition.getAsBoolean()) {
            Optional.ofNullable(steps.poll(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS))
                    .orElseThrow(() -> new AssertionError("the condition did not hold in time"))
                    .run();
        }
    }

    private final class Worker implements PeerLinks, LargeMessageTransfers.Host {
        final LargeMessageTransfers.Memory memory = new LargeMessageTransfers.Memory(LIMIT_BYTES);
        final LargeMessageTransfers large = new LargeMessageTransfers(this, steps::add, memory, this);
        final List<Message> delivered = new ArrayList<>();
        final List<ForwardedReply> reported = new ArrayList<>();
        final PeerIdentity identity;
        long credit;

        Worker(String id) {
            identity = new PeerIdentity(Optional.empty(), id, PeerRole.WORKER, new UUID(1, 1), 1);
        }

        boolean isIdle() {
            return memory.freeKib().availablePermits() == LIMIT_BYTES >> 10
                    && memory.unsentBytes().get() == 0;
        }

        private boolean send(Worker to, boolean isReply, Bytes payload) {
            if (!TransferPacketV1.isPacket(payload)) {
                return to.delivered.add(MessageCodecV1.decode(payload));
            }
            TransferPacketV1 packet = TransferPacketV1.decode(payload);
            if (packet.kind() == Kind.CREDIT) {
                to.credit = packet.number();
            } else if (packet.kind() == Kind.FRAGMENT) {
                assertThat(packet.number()).isBetween(credit - LargeMessageTransfers.WINDOW_FRAGMENTS, credit - 1);
                assertThat(packet.data().length()).isLessThanOrEqualTo(LargeMessageTransfers.FRAGMENT_BYTES);
                if (packet.number() == lostFragment) {
                    return true;
                }
            }
            to.large.received(identity, isReply, packet);
            return true;
        }

        @Override
        public void deliver(PeerIdentity from, Message message) {
            delivered.add(message);
        }

        @Override
        public void report(String from, ForwardedReply reply) {
            reported.add(reply);
        }

        @Override
        public boolean request(String peerId, Bytes payload) {
            return send(leader, false, payload);
        }

        @Override
        public boolean reply(String peerId, Bytes payload) {
            return send(gateway, true, payload);
        }

        @Override
        public void addresses(Map<String, HostPort> addresses) {}

        @Override
        public boolean writable(String peerId) {
            return true;
        }

        @Override
        public boolean replyWritable(String peerId) {
            return true;
        }

        @Override
        public Optional<HostPort> listeningAt() {
            return Optional.empty();
        }

        @Override
        public Future<Void> close() {
            return Future.succeededFuture();
        }
    }
}
