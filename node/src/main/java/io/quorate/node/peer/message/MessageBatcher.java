package io.quorate.node.peer.message;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.api.WatchOutcome;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.DirectiveReply;
import io.quorate.core.message.FeedOutcome;
import io.quorate.core.message.ForwardedReply;
import io.quorate.core.message.ForwardedRequest;
import io.quorate.core.message.Message;
import io.quorate.core.message.Replication;
import io.quorate.core.wire.ByteWriter;
import io.quorate.core.wire.EntryCodecV1;
import io.quorate.core.wire.MessageCodecV1;
import io.quorate.node.peer.PeerLimits;
import io.quorate.node.peer.PeerLinks;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Batches the outgoing messages of one event loop iteration into few frames for each peer, preserving their order. */
public final class MessageBatcher {
    /** A batch is sent early once it exceeds this size. */
    private static final long FRAME_BYTES = 2L << 20;

    /** A batch is also sent early at this count, which small messages reach first. */
    private static final int FRAME_MESSAGES = 16_384;

    private static final String CONGESTED = "the connection between the workers is congested";

    private static final class Batch<T> {
        private final List<T> items = new ArrayList<>();
        private long bytes;
    }

    /** The unsent messages of one kind, by peer. */
    private final class Batches<T> {
        private final Map<String, Batch<T>> byPeer = new LinkedHashMap<>();
        private final Function<List<T>, Message> frame;
        private final BiConsumer<String, Bytes> link;

        Batches(Function<List<T>, Message> frame, BiConsumer<String, Bytes> link) {
            this.frame = frame;
            this.link = link;
        }

        void add(String peer, T item, long bytes) {
            Batch<T> batch = byPeer.computeIfAbsent(peer, _ -> new Batch<>());
            batch.items.add(item);
            batch.bytes += bytes;
            isDirty = true;
            if (batch.bytes > FRAME_BYTES || batch.items.size() >= FRAME_MESSAGES) {
                send(peer, batch);
            }
        }

        void flush() {
            byPeer.forEach(this::send);
        }

        private void send(String peer, Batch<T> batch) {
            if (!batch.items.isEmpty()) {
                link.accept(peer, encode(frame.apply(batch.items)));
                batch.items.clear();
                batch.bytes = 0;
            }
        }
    }

    private record Watched(long requestId, ClientReply.Watched content) {}

    private final PeerLinks links;
    private final LongConsumer forwardDropped;
    private final ByteWriter writer = new ByteWriter();
    private final Batches<Replication.Request> requests;
    private final Batches<Replication.Reply> replies;
    private final Batches<DirectiveReply> directiveReplies;
    private final Map<String, List<Watched>> watched = new LinkedHashMap<>();

    private @Nullable LargeMessageTransfers large;

    /** Whether anything awaits {@link #flush}. */
    private boolean isDirty;

    /** @param forwardDropped receives the ID of a forwarded request that could not be sent */
    public MessageBatcher(PeerLinks links, LongConsumer forwardDropped) {
        this.links = links;
        this.forwardDropped = forwardDropped;
        this.requests = new Batches<>(Message.ReplicationRequests::new, links::request);
        this.replies = new Batches<>(Message.ReplicationReplies::new, links::reply);
        this.directiveReplies = new Batches<>(Message.DirectiveReplies::new, links::reply);
    }

    public void attach(LargeMessageTransfers transfers) {
        large = transfers;
    }

    public void request(String worker, Replication.Request request) {
        requests.add(worker, request, sizeOf(request));
    }

    private static long sizeOf(Replication.Request request) {
        return switch (request) {
            case Replication.Append append -> {
                long bytes = 0;
                for (int index = 0; index < append.entries().size(); index++) {
                    bytes += EntryCodecV1.upperBoundBytes(append.entries().get(index));
                }
                yield bytes;
            }
            case Replication.SnapshotChunk chunk -> chunk.data().length();
            case Replication.LeaseRequest _,
                    Replication.ChecksumRequest _,
                    Replication.RepairRequest _,
                    Replication.Trace _ -> 64;
        };
    }

    public void reply(String worker, Replication.Reply reply) {
        replies.add(worker, reply, 0);
    }

    public void directiveReply(String controller, DirectiveReply response) {
        directiveReplies.add(controller, response, 0);
    }

    /** @param user the authenticated user, or empty if anonymous */
    public void forward(String worker, String user, ForwardedRequest request) {
        Message message = user.isEmpty() ? new Message.Forward(request) : new Message.ForwardAsUser(user, request);
        if (large != null && large.forward(worker, request, message)) {
            return;
        }
        if (!links.request(worker, encode(message))) {
            forwardDropped.accept(request.requestId());
        }
    }

    /** Watch replies are deferred and subject to backpressure, because one change may fan out to many watches. */
    public void forwardReply(String worker, ForwardedReply reply) {
        if (reply instanceof ForwardedReply.Replied(long requestId, ClientReply.Watched content)) {
            watched.computeIfAbsent(worker, _ -> new ArrayList<>()).add(new Watched(requestId, content));
            isDirty = true;
        } else if (reply
                        instanceof
                        ForwardedReply.Replied(long requestId, ClientReply.Polled(FeedOutcome.Messages messages))
                && !messages.entries().isEmpty()
                && !links.replyWritable(worker)) {
            FeedOutcome congested = new FeedOutcome.NotServed(Problem.OVERLOADED, CONGESTED);
            links.reply(worker, encoded(requestId, new ClientReply.Polled(congested)));
        } else if (large == null || !large.reply(worker, reply)) {
            links.reply(worker, encode(new Message.ForwardReply(reply)));
        }
    }

    private void sendWatched(String worker, Watched reply) {
        boolean isSmall = !(reply.content().outcome() instanceof WatchOutcome.Changes(var changes, var _, var _))
                || changes.isEmpty();
        boolean fits = isSmall || links.replyWritable(worker);
        Bytes encoded = encoded(reply.requestId(), fits ? reply.content() : notServed(Problem.OVERLOADED, CONGESTED));
        if (encoded.length() > PeerLimits.MAX_FRAME_BYTES) {
            String detail = "the changes of one log entry exceed the message size limit";
            encoded = encoded(reply.requestId(), notServed(Problem.INTERNAL, detail));
        }
        links.reply(worker, encoded);
    }

    private static ClientReply notServed(Problem problem, String detail) {
        return new ClientReply.Watched(new WatchOutcome.NotServed(problem, detail));
    }

    private Bytes encoded(long requestId, ClientReply reply) {
        return encode(new Message.ForwardReply(new ForwardedReply.Replied(requestId, reply)));
    }

    public void flush() {
        if (!isDirty) {
            return;
        }
        isDirty = false;
        requests.flush();
        replies.flush();
        directiveReplies.flush();
        watched.forEach((worker, waiting) -> waiting.forEach(reply -> sendWatched(worker, reply)));
        watched.clear();
    }

    private Bytes encode(Message message) {
        writer.clear();
        MessageCodecV1.write(writer, message);
        return writer.toBytes();
    }
}
