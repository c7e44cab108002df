package io.quorate.acceptance.redis;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import com.sun.tools.attach.VirtualMachine;
import io.quorate.acceptance.cluster.ClusterUnderTest;
import java.lang.management.ManagementFactory;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;

/**
 * The bytes that all threads of a cluster allocate for a pipelined command. One client and a compiler without escape
 * analysis make them repeatable, but higher than those of a server with its default options.
 */
class AllocationIT {
    private static final int GET_BYTES = 650;
    private static final int SET_BYTES = 2_350;
    private static final double MAX_GROWTH = 1.4;
    private static final int ROUNDS = 4;
    private static final int PIPELINES = 200;
    private static final int DEPTH = 48;
    private static final String JAVA_OPTIONS = "-Djava.rmi.server.hostname=127.0.0.1";

    @Test
    void getAndSetAllocateLittle() throws Exception {
        try (ClusterUnderTest cluster = ClusterUnderTest.withJavaOptions("allocation", JAVA_OPTIONS, "--partitions=4");
                JMXConnector management = connect(cluster.pid());
                Jedis redis = new Jedis("127.0.0.1", cluster.redisPort("w1"), 30_000)) {
            ThreadMXBean threads =
                    ManagementFactory.getPlatformMXBean(management.getMBeanServerConnection(), ThreadMXBean.class);
            String value = "x".repeat(100);
            double set = leastBytes(threads, redis, (pipeline, key) -> pipeline.set(key, value), "OK");
            double get = leastBytes(threads, redis, Pipeline::get, value);

            assertThat(Math.max(get / GET_BYTES, set / SET_BYTES))
                    .as("the growth, with %.0f bytes for a GET and %.0f for a SET", get, set)
                    .isLessThan(MAX_GROWTH);
        }
    }

    private static double leastBytes(
            ThreadMXBean threads, Jedis redis, BiConsumer<Pipeline, String> command, String reply) {
        long least = Long.MAX_VALUE;
        for (int round = 0; round < ROUNDS; round++) {
            long before = threads.getTotalThreadAllocatedBytes();
            for (int first = 0; first < PIPELINES * DEPTH; first += DEPTH) {
                Pipeline pipeline = redis.pipelined();
                IntStream.range(first, first + DEPTH).forEach(key -> command.accept(pipeline, "key:" + key));
                assertThat(pipeline.syncAndReturnAll()).containsOnly(reply);
            }
            least = Math.min(least, threads.getTotalThreadAllocatedBytes() - before);
        }
        assertThat(least).as("the bytes that the JVM has counted").isPositive();
        return (double) least / (PIPELINES * DEPTH);
    }

    @SuppressWarnings("BanJNDI") // The address comes from a child process.
    private static JMXConnector connect(long pid) throws Exception {
        VirtualMachine server = VirtualMachine.attach(Long.toString(pid));
        try {
            return JMXConnectorFactory.connect(new JMXServiceURL(server.startLocalManagementAgent()));
        } finally {
            server.detach();
        }
    }
}
