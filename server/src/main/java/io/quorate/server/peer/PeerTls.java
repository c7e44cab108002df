package io.quorate.server.peer;

import io.netty.channel.ChannelPipeline;
import io.vertx.core.Future;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.NetSocket;
import java.util.Optional;
import java.util.function.Function;

/** How links show who is at their ends. */
public interface PeerTls {
    /** For a process without certificates, which believes what others say. */
    PeerTls NONE = new PeerTls() {
        @Override
        public Future<NetSocket> dial(
                String peerId, HostPort address, Function<Optional<ClientSSLOptions>, Future<NetSocket>> attempt) {
            return attempt.apply(Optional.empty());
        }

        @Override
        public void accept(ChannelPipeline pipeline) {}

        @Override
        public Optional<String> verifyIdentity(ChannelPipeline pipeline, PeerIdentity claimed) {
            return Optional.empty();
        }
    };

    /**
     * Opens a connection to a worker, which fails if another process answers.
     *
     * @param attempt opens it with these options for TLS, or in plain without any
     */
    Future<NetSocket> dial(
            String peerId, HostPort address, Function<Optional<ClientSSLOptions>, Future<NetSocket>> attempt);

    /** Lets who has dialled begin with TLS; called before anything is read. */
    void accept(ChannelPipeline pipeline);

    /** What is wrong with what the dialler of a connection says of itself; empty if nothing. */
    Optional<String> verifyIdentity(ChannelPipeline pipeline, PeerIdentity claimed);
}
