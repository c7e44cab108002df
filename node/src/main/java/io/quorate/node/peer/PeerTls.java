package io.quorate.node.peer;

import io.netty.channel.ChannelPipeline;
import io.quorate.platform.net.HostPort;
import io.vertx.core.Future;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.NetSocket;
import java.util.Optional;
import java.util.function.Function;

/** Mutual TLS for peer links. */
public interface PeerTls {

    /**
     * Opens a connection to a worker; over TLS it fails if a different node responds.
     *
     * @param attempt connects with the given TLS options, or in plaintext if they are empty
     */
    Future<NetSocket> dial(
            String peerId, HostPort address, Function<Optional<ClientSSLOptions>, Future<NetSocket>> attempt);

    /** Enables TLS on an accepted connection. Called before the first read. */
    void accept(ChannelPipeline pipeline);

    /** Checks the claimed identity against the client certificate; returns the reason for rejection, if any. */
    Optional<String> verifyIdentity(ChannelPipeline pipeline, PeerIdentity claimed);
}
