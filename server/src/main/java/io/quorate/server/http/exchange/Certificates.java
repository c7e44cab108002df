package io.quorate.server.http.exchange;

import io.netty.channel.ChannelPipeline;
import java.time.Instant;
import java.util.Optional;

/** Who is at the other end of a connection, by the certificate that was shown when it was opened. */
public interface Certificates {
    /** Where nobody shows any. */
    Certificates NONE = new Certificates() {
        @Override
        public Optional<String> userAt(ChannelPipeline pipeline) {
            return Optional.empty();
        }

        @Override
        public boolean isController(ChannelPipeline pipeline) {
            return false;
        }

        @Override
        public boolean isNode(ChannelPipeline pipeline) {
            return true;
        }
    };

    /** The user, if it was one's. */
    Optional<String> userAt(ChannelPipeline pipeline);

    /** Whether the certificate is a controller's. Only controllers forward requests on behalf of users. */
    boolean isController(ChannelPipeline pipeline);

    /** Whether it is a process of the cluster, or may say so without a certificate. */
    boolean isNode(ChannelPipeline pipeline);

    /** When this process's own certificate ends, if that is soon. */
    default Optional<Instant> imminentExpiry() {
        return Optional.empty();
    }
}
