package io.quorate.resp.execution;

import io.netty.channel.ChannelPipeline;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.key.Numbering;
import io.quorate.core.port.AccessService;
import io.quorate.platform.heap.ClientMemory;
import io.quorate.platform.net.DescriptorBudget;
import io.quorate.resp.discovery.Discovery;
import io.quorate.resp.discovery.ServerMode;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The settings of one port of the Redis server.
 *
 * @param host the bind address
 * @param port 0 picks a free port. For the TLS port and the socket, it is the first port that is on, or 0.
 * @param requestTimeoutMillis the timeout of one cluster request; a command may need several
 * @param commandTimeoutMillis how long a command on keys is retried
 * @param strictMultikey whether commands that span partitions are rejected
 * @param config the cluster's settings, with the worker's overrides
 * @param keepAliveSeconds the idle time after which a connection is probed
 * @param redeliver the numbers of the databases whose pops stay pending until their delivery is evident
 * @param connectionHook called for each new connection before anything is read from it
 * @param user returns the user in a connection's client certificate
 * @param shared the scripts and subscriptions
 */
public record RedisSettings(
        String host,
        int port,
        long requestTimeoutMillis,
        long commandTimeoutMillis,
        int maxValueBytes,
        boolean strictMultikey,
        Supplier<RedisConfig> config,
        int keepAliveSeconds,
        List<Integer> redeliver,
        ClientMemory memory,
        Consumer<ChannelPipeline> connectionHook,
        AccessService access,
        Function<ChannelPipeline, Optional<String>> user,
        SharedState shared,
        ServerMode mode,
        Discovery discovery,
        ServerOptions server) {
    /** Returns the settings of another port of the same worker. */
    public RedisSettings forPort(ServerMode otherMode, int otherPort) {
        return new RedisSettings(
                host,
                otherPort,
                requestTimeoutMillis,
                commandTimeoutMillis,
                maxValueBytes,
                strictMultikey,
                config,
                keepAliveSeconds,
                redeliver,
                memory,
                connectionHook,
                access,
                user,
                shared,
                otherMode,
                discovery,
                server);
    }

    /** The cluster port has only the sharded database, which its protocol calls 0. */
    public Numbering numbering() {
        return mode.isStandalone() ? discovery.settings.numbering().get() : Numbering.DEFAULT;
    }

    /** Returns the slots to which commands on the whole keyspace are limited, if they are. */
    public Optional<BitSet> slots() {
        return mode == ServerMode.CLUSTER ? Optional.of(discovery.slots()) : Optional.empty();
    }

    public ServerParameters.Values parameters() {
        return shared.parameters().values();
    }

    /** The limit on the connections of one loop, which is lower than the setting if there are fewer file descriptors. */
    public int maxClients() {
        return Math.min(parameters().maxClients(), DescriptorBudget.PROCESS.maxClients());
    }
}
