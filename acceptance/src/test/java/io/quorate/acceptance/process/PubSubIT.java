package io.quorate.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import io.quorate.acceptance.cluster.ClusterUnderTest;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** Pub/sub and scripts across the workers of a cluster that loses one. */
@SuppressWarnings("deprecation")
class PubSubIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** Enough channels that every worker leads the partition of some. */
    private static final int CHANNELS = 64;

    private final Queue<Integer> received = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isPublishing = new AtomicBoolean(true);

    @Test
    void messagesArriveOnceAndInOrderAcrossAFailover() {
        try (ClusterUnderTest cluster = ClusterUnderTest.up("pubsub", "--workers=3");
                RedisClient lettuce = RedisClient.create(RedisURI.create("127.0.0.1", port(cluster, 1)));
                Jedis publisher = new Jedis("127.0.0.1", port(cluster, 2), (int) TIMEOUT.toMillis());
                Jedis atVictim = new Jedis("127.0.0.1", port(cluster, 3), (int) TIMEOUT.toMillis())) {
            subscribe(lettuce);
            assertThat(publisher.publish("exact", "-1")).isEqualTo(1);
            String sha1 = atVictim.scriptLoad("return redis.call('PUBLISH', 'exact', ARGV[1])");

            CompletableFuture<Integer> published = CompletableFuture.supplyAsync(() -> publish(publisher));
            await().atMost(TIMEOUT).until(() -> received.size() > CHANNELS);
            cluster.kill("w3");
            int atKill = received.size();
            await().atMost(TIMEOUT).until(() -> received.size() > atKill + 2 * CHANNELS);
            isPublishing.set(false);
            int count = published.join();
            assertThat(publisher.evalsha(sha1, 0, Integer.toString(count))).isEqualTo(1L);

            await().atMost(TIMEOUT).until(() -> received.contains(count));
            assertThat(received)
                    .containsExactlyElementsOf(
                            IntStream.rangeClosed(-1, count).boxed().toList());
            assertThat(publisher.pubsubNumSub("exact")).containsEntry("exact", 1L);
            assertThat(cluster.get("w1", "/metrics").body()).contains("quorate_redis_subscriptions 2.0");
        }
    }

    private static int port(ClusterUnderTest cluster, int worker) {
        return cluster.port() - 1_000 + worker;
    }

    private void subscribe(RedisClient lettuce) {
        lettuce.setOptions(ClientOptions.builder().autoReconnect(false).build());
        StatefulRedisPubSubConnection<String, String> subscriber = lettuce.connectPubSub();
        subscriber.addListener(new RedisPubSubAdapter<>() {
            @Override
            public void message(String channel, String message) {
                received.add(Integer.valueOf(message));
            }

            @Override
            public void message(String pattern, String channel, String message) {
                message(channel, message);
            }
        });
        subscriber.sync().subscribe("exact");
        subscriber.sync().psubscribe("channel:*");
    }

    /** Publishes consecutive numbers on changing channels; returns how many. */
    private int publish(Jedis publisher) {
        int count = 0;
        while (isPublishing.get()) {
            publisher.publish("channel:" + count % CHANNELS, Integer.toString(count));
            count++;
        }
        return count;
    }
}
