package io.quorate.node.peer.message;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.FeedOutcome;
import io.quorate.core.message.ForwardedReply;
import io.quorate.core.message.ForwardedRequest;
import io.quorate.core.message.Message;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.core.wire.MalformedException;
import io.quorate.core.wire.MessageCodecV1;
import io.quorate.core.wire.TransferPacketV1;
import io.quorate.core.wire.TransferPacketV1.Kind;
import io.quorate.node.peer.PeerIdentity;
import io.quorate.node.peer.PeerLinks;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries large Redis requests, replies and pub/sub messages between a gateway and a leader.
 *
 * <p>The sender offers a message. The receiver reserves memory for it, and then grants credit for a few fragments at a
 * time, so that other messages on the link wait for those at most. On each side a virtual thread encodes or decodes
 * fragment by fragment; the whole encoding never exists. A transfer that loses a packet is abandoned, and the gateway
 * repeats its request as after any lost message.
 *
 * <p>Confined to the event loop, with which those threads share only their inboxes and the semaphores.
 */
public final class LargeMessageTransfers {
    private static final Logger LOG = LoggerFactory.getLogger(LargeMessageTransfers.class);

    /** A message that takes less memory is sent whole. */
    public static final long MIN_BYTES = 4 << 20;

    static final int FRAGMENT_BYTES = 256 << 10;
    static final int WINDOW_FRAGMENTS = 4;

    /** The messages that are received from one peer at the same time. */
    private static final int MAX_ACTIVE_PER_PEER = 2;

    private static final int MAX_TRANSFERS = 4_096;
    private static final int MAX_INBOX_PACKETS = 64;

    /** An upper bound of the encoding of a message without its commands, scripts or replies. */
    private static final int ENVELOPE_BYTES = 4 << 10;

    private static final long SILENCE_MILLIS = 10_000;
    private static final long KEEPALIVE_MILLIS = 500;
    private static final int MAX_KEEPALIVES = 600;
    private static final int KIB = 1 << 10;

    /** The worker. */
    public interface Host {

        void deliver(PeerIdentity from, Message message);

        /** Passes a reply to this worker's gateway, as if the leader had sent it. */
        void report(String leader, ForwardedReply reply);
    }

    /** The memory for incoming messages. Replies that wait to be sent may take as much again. */
    public record Memory(long limitBytes, Semaphore freeKib, AtomicLong unsentBytes) {
        /** The workers of a process share it, as they share the heap. */
        public static final Memory OF_PROCESS = new Memory(Runtime.getRuntime().maxMemory() / 4);

        public Memory(long limitBytes) {
            this(limitBytes, new Semaphore(Math.toIntExact(limitBytes / KIB)), new AtomicLong());
        }
    }

    /** @param atGateway whether this worker is the gateway, which uses its outgoing connection */
    private record Key(String peer, boolean atGateway, boolean isSender, long transfer, long requestId) {}

    private final PeerLinks links;
    private final Executor eventLoop;
    private final Memory memory;
    private final Host host;
    private final Map<Key, Transfer> transfers = new HashMap<>();
    private final Map<String, Semaphore> turns = new HashMap<>();

    /** The requests that a leader here still holds, by ID. Their memory stays reserved. */
    private final Map<Long, Transfer> unanswered = new HashMap<>();

    /** Differs from the numbers of this worker's earlier incarnations. */
    private long lastTransfer = ThreadLocalRandom.current().nextLong();

    public LargeMessageTransfers(PeerLinks links, Executor eventLoop, Memory memory, Host host) {
        this.links = links;
        this.eventLoop = eventLoop;
        this.memory = memory;
        this.host = host;
    }

    /** Sends the message with this request if it is large; returns false if the caller must send it. */
    public boolean forward(String leader, ForwardedRequest request, Message message) {
        long bytes = memoryBytes(request.request());
        if (bytes < MIN_BYTES) {
            return false;
        }
        long id = request.requestId();
        Consumer<String> onRefusal = why -> host.report(
                leader,
                new ForwardedReply.Replied(
                        id,
                        request.request()
                                .rejected(Problem.VALUE_TOO_LARGE, "nothing was changed, because the request " + why)));
        start(
                new Key(leader, true, true, ++lastTransfer, id),
                transfer -> transfer.send(message, bytes, onRefusal),
                () -> {});
        return true;
    }

    /** Must see every reply to a gateway. Sends it if it is large; returns false if the caller must send it. */
    public boolean reply(String gateway, ForwardedReply reply) {
        Transfer request = unanswered.isEmpty() ? null : unanswered.get(reply.requestId());
        if (request != null) {
            request.answered(reply);
        }
        if (!(reply instanceof ForwardedReply.Replied(long id, ClientReply content))) {
            return false;
        }
        long bytes = memoryBytes(content);
        if (bytes < MIN_BYTES) {
            return false;
        }
        // A read is dropped as on a congested link, and runs again. That leaves room for the replies to writes.
        boolean hasWritten = content instanceof ClientReply.Executed(RedisOutcome.Done done) && done.acks() > 0;
        if (memory.unsentBytes().get() < memory.limitBytes() / (hasWritten ? 1 : 2)) {
            memory.unsentBytes().addAndGet(bytes);
            Consumer<String> onRefusal = why -> links.reply(
                    gateway,
                    MessageCodecV1.encode(
                            new Message.ForwardReply(new ForwardedReply.Replied(id, refused(content, why)))));
            start(
                    new Key(gateway, false, true, ++lastTransfer, id),
                    transfer -> transfer.send(new Message.ForwardReply(reply), bytes, onRefusal),
                    () -> memory.unsentBytes().addAndGet(-bytes));
        }
        return true;
    }

    private static long memoryBytes(ClientRequest request) {
        long bytes = ENVELOPE_BYTES;
        if (request instanceof ClientRequest.Redis(RedisBatch batch)) {
            for (AtomicCommand each : batch.atomicCommands()) {
                bytes += each.memoryBytes();
            }
            for (RedisBatch.Script script : batch.scripts()) {
                bytes += Reply.ELEMENT_BYTES
                        + script.source().orElse(Bytes.EMPTY).length();
            }
        }
        return bytes;
    }

    private static long memoryBytes(ClientReply reply) {
        if (reply instanceof ClientReply.Polled(FeedOutcome.Messages messages)) {
            return ENVELOPE_BYTES
                    + messages.entries().stream()
                            .flatMap(entry -> entry.publications().stream())
                            .mapToLong(each -> 2L * Reply.ELEMENT_BYTES + each.bytes())
                            .sum();
        }
        return reply instanceof ClientReply.Executed(RedisOutcome.Done done)
                ? ENVELOPE_BYTES + Reply.memoryBytes(done.replies())
                : 0;
    }

    /** Returns what a gateway gets in place of a reply for which it has no memory. The small replies of a batch remain. */
    private static ClientReply refused(ClientReply reply, String why) {
        if (!(reply instanceof ClientReply.Executed(RedisOutcome.Done done))) {
            return new ClientReply.Polled(new FeedOutcome.NotServed(Problem.POSITION_GONE, "a message " + why));
        }
        Reply error = Errors.failure("ERR the command was executed, but its reply " + why);
        List<Reply> replies = done.replies().stream()
                .map(each ->
                        Reply.memoryBytes(each) > MIN_BYTES / done.replies().size() ? error : each)
                .toList();
        return new ClientReply.Executed(done.with(replies));
    }

    /** @param atGateway whether the packet arrived on this worker's outgoing connection */
    public void received(PeerIdentity from, boolean atGateway, TransferPacketV1 packet) {
        boolean isSender = packet.kind() == Kind.CREDIT || packet.kind() == Kind.REFUSAL;
        Key key = new Key(from.id(), atGateway, isSender, packet.transfer(), packet.requestId());
        Transfer known = transfers.get(key);
        if (known != null) {
            known.inbox.offer(packet);
        } else if (packet.kind() == Kind.OFFER) {
            Semaphore turn = turns.computeIfAbsent(from.id(), _ -> new Semaphore(MAX_ACTIVE_PER_PEER));
            start(key, transfer -> transfer.receive(from, packet.number(), turn), () -> {});
        }
    }

    private void start(Key key, Consumer<Transfer> work, Runnable onEnd) {
        if (transfers.size() >= MAX_TRANSFERS) {
            onEnd.run();
            return;
        }
        Transfer transfer = new Transfer(key, work, onEnd);
        transfers.put(key, transfer);
        transfer.thread.start();
    }

    /** One side of a transfer. Its thread ends with a {@link CancellationException} if it is abandoned. */
    private final class Transfer {
        private final Key key;
        private final Thread thread;
        private final BlockingQueue<TransferPacketV1> inbox = new ArrayBlockingQueue<>(MAX_INBOX_PACKETS);
        private long fragments;
        private long credit;

        Transfer(Key key, Consumer<Transfer> work, Runnable onEnd) {
            this.key = key;
            this.thread = Thread.ofVirtual().name("transfer-" + key.peer()).unstarted(() -> run(work, onEnd));
        }

        private void run(Consumer<Transfer> work, Runnable onEnd) {
            try {
                work.accept(this);
            } catch (CancellationException e) {
                LOG.debug("A transfer with {} has ended: {}", key.peer(), e.getMessage());
            } catch (MalformedException e) {
                LOG.warn("Ignoring a malformed message from {}: {}", key.peer(), e.getMessage());
            } finally {
                onEnd.run();
                eventLoop.execute(() -> {
                    transfers.remove(key);
                    unanswered.remove(key.requestId(), this);
                });
            }
        }

        void send(Message message, long bytes, Consumer<String> onRefusal) {
            post(Kind.OFFER, bytes, Bytes.EMPTY);
            MessageCodecV1.encode(message, FRAGMENT_BYTES, fragment -> {
                while (fragments >= credit) {
                    TransferPacketV1 answer = take();
                    if (answer.kind() == Kind.REFUSAL) {
                        String why = "needs " + bytes + " bytes of memory, and worker " + key.peer() + " accepts "
                                + answer.number() + ", a quarter of its heap: raise that with QUORATE_JAVA_OPTS=-Xmx";
                        eventLoop.execute(() -> onRefusal.accept(why));
                        throw new CancellationException(why);
                    }
                    credit = answer.number();
                    reportProgress();
                }
                post(Kind.FRAGMENT, fragments++, fragment);
            });
        }

        void receive(PeerIdentity from, long bytes, Semaphore turn) {
            if (bytes > memory.limitBytes()) {
                post(Kind.REFUSAL, memory.limitBytes(), Bytes.EMPTY);
                return;
            }
            holding(memory.freeKib(), (int) (bytes / KIB), () -> {
                holding(turn, 1, () -> deliver(from, MessageCodecV1.decode(bytes, this::nextFragment)));
                // Ends when the message has been consumed, or the leader no longer reports progress.
                while (true) {
                    take();
                }
            });
        }

        private void deliver(PeerIdentity from, Message message) {
            eventLoop.execute(() -> {
                Transfer ended = key.atGateway() ? this : unanswered.put(key.requestId(), this);
                host.deliver(from, message);
                if (ended != null) {
                    ended.thread.interrupt();
                }
            });
        }

        /** Called on the event loop. */
        void answered(ForwardedReply reply) {
            if (reply instanceof ForwardedReply.Busy busy && busy.isRunning()) {
                inbox.offer(packet(Kind.CREDIT, 0, Bytes.EMPTY));
            } else {
                thread.interrupt();
            }
        }

        private Bytes nextFragment() {
            grant(fragments + WINDOW_FRAGMENTS);
            TransferPacketV1 packet = take();
            if (packet.number() != fragments++) {
                throw new CancellationException("a fragment was lost");
            }
            return packet.data();
        }

        private void holding(Semaphore semaphore, int permits, Runnable work) {
            try {
                for (int waits = 0; !semaphore.tryAcquire(permits, KEEPALIVE_MILLIS, TimeUnit.MILLISECONDS); waits++) {
                    if (waits == MAX_KEEPALIVES) {
                        throw new CancellationException("other transfers took too long");
                    }
                    grant(0);
                }
            } catch (InterruptedException e) {
                throw new CancellationException("it was cancelled");
            }
            try {
                work.run();
            } finally {
                semaphore.release(permits);
            }
        }

        private void grant(long belowFragment) {
            post(Kind.CREDIT, belowFragment, Bytes.EMPTY);
            reportProgress();
        }

        /** Keeps the gateway from repeating the request, or giving up on it. */
        private void reportProgress() {
            if (key.atGateway()) {
                eventLoop.execute(() -> host.report(key.peer(), new ForwardedReply.Busy(key.requestId(), true)));
            }
        }

        private TransferPacketV1 take() {
            try {
                return Optional.ofNullable(inbox.poll(SILENCE_MILLIS, TimeUnit.MILLISECONDS))
                        .orElseThrow(() -> new CancellationException("it timed out"));
            } catch (InterruptedException e) {
                throw new CancellationException("it was cancelled");
            }
        }

        private void post(Kind kind, long number, Bytes data) {
            Bytes payload = packet(kind, number, data).encode();
            eventLoop.execute(() -> {
                if (!(key.atGateway() ? links.request(key.peer(), payload) : links.reply(key.peer(), payload))) {
                    thread.interrupt();
                }
            });
        }

        private TransferPacketV1 packet(Kind kind, long number, Bytes data) {
            return new TransferPacketV1(kind, key.transfer(), key.requestId(), number, data);
        }
    }
}
