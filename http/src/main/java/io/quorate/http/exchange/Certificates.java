package io.quorate.http.exchange;

import io.netty.channel.ChannelPipeline;
import java.time.Instant;
import java.util.Optional;

/** Identifies the peer of a connection by its TLS client certificate. */
public interface Certificates {

    /** Returns the user, if the peer presented a user certificate. */
    Optional<String> userAt(ChannelPipeline pipeline);

    /** Whether the certificate is a controller's. Only controllers forward requests on behalf of users. */
    boolean isController(ChannelPipeline pipeline);

    /** Whether the peer is a node of the cluster, or nodes need no certificate. */
    boolean isNode(ChannelPipeline pipeline);

    /** Whether the peer has proved that it is a node, whether or not that is required. */
    default boolean hasNodeCertificate(ChannelPipeline pipeline) {
        return isController(pipeline);
    }

    /** Returns the expiry time of this node's own certificate, if it expires soon. */
    default Optional<Instant> imminentExpiry() {
        return Optional.empty();
    }
}
