package io.quorate.http;

import io.netty.channel.ChannelPipeline;
import io.quorate.core.port.AccessService;
import io.quorate.http.exchange.Certificates;
import io.quorate.http.exchange.HttpSettings;
import java.util.Optional;
import java.util.Set;

/** The settings of a server on loopback, without authentication or TLS unless a test adds them. */
final class HttpSettingsBuilder {
    private static final Certificates NO_TLS = new Certificates() {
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

    private String host = "127.0.0.1";
    private int port;
    private long requestTimeoutMillis = 2_000;
    private int maxValueBytes = 4_096;
    private HttpSettings.Limit limits = HttpSettings.Limit.DEFAULT;
    private AccessService access = AccessService.OPEN;
    private Certificates certificates = NO_TLS;

    HttpSettingsBuilder withAddress(String host, int port) {
        this.host = host;
        this.port = port;
        return this;
    }

    HttpSettingsBuilder withRequestTimeoutMillis(long requestTimeoutMillis) {
        this.requestTimeoutMillis = requestTimeoutMillis;
        return this;
    }

    HttpSettingsBuilder withMaxValueBytes(int maxValueBytes) {
        this.maxValueBytes = maxValueBytes;
        return this;
    }

    HttpSettingsBuilder withLimits(HttpSettings.Limit limits) {
        this.limits = limits;
        return this;
    }

    HttpSettingsBuilder withAccess(AccessService access, Certificates certificates) {
        this.access = access;
        this.certificates = certificates;
        return this;
    }

    HttpSettings build() {
        return new HttpSettings(
                host,
                port,
                Set.of("worker1"),
                requestTimeoutMillis,
                maxValueBytes,
                limits,
                _ -> {},
                access,
                certificates);
    }
}
