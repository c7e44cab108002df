package io.quorate.node.peer.message;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.Member;
import io.quorate.core.message.DirectiveReply;
import io.quorate.core.message.Message;
import io.quorate.core.message.Replication;
import io.quorate.core.wire.MessageCodecV1;
import io.quorate.node.peer.PeerLinks;
import io.quorate.platform.net.HostPort;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class MessageBatcherTest {
    /** More items than fit in one message, as after a pause on a worker with thousands of partitions. */
    private static final int MANY = 70_000;

    private static final Member SELF = new Member("w1", new UUID(0, 1));

    private final List<Message> sent = new ArrayList<>();
    private final MessageBatcher bundles = new MessageBatcher(new Links(), _ -> {});

    /** Links that record the sent messages. */
    private final class Links implements PeerLinks {
        @Override
        public void addresses(Map<String, HostPort> addresses) {}

        @Override
        public boolean request(String peerId, Bytes payload) {
            return sent.add(MessageCodecV1.decode(payload));
        }

        @Override
        public boolean reply(String peerId, Bytes payload) {
            return sent.add(MessageCodecV1.decode(payload));
        }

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

    @Test
    void anOversizedBatchIsSplitInOrder() {
        for (int i = 0; i < MANY; i++) {
            bundles.reply("w2", new Replication.Appended(i % 64, 1, SELF, i, i));
            bundles.request("w2", new Replication.LeaseRequest(i % 64, 1, SELF, i));
            bundles.directiveReply("c1", new DirectiveReply.TermTooOld(i % 64, i, SELF));
        }
        bundles.flush();

        List<Replication.Reply> replies = new ArrayList<>();
        List<Replication.Request> requests = new ArrayList<>();
        List<DirectiveReply> responses = new ArrayList<>();
        for (Message message : sent) {
            switch (message) {
                case Message.ReplicationReplies batch -> replies.addAll(batch.replies());
                case Message.ReplicationRequests batch -> requests.addAll(batch.requests());
                case Message.DirectiveReplies batch -> responses.addAll(batch.replies());
                default -> throw new AssertionError(message);
            }
        }
        assertThat(replies)
                .hasSize(MANY)
                .last()
                .isEqualTo(new Replication.Appended((MANY - 1) % 64, 1, SELF, MANY - 1, MANY - 1));
        assertThat(requests).hasSize(MANY);
        assertThat(responses).hasSize(MANY);
    }
}
