package io.quorate.acceptance.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lettuce.core.ReadFrom;
import io.quorate.acceptance.cluster.Prerequisites;
import io.quorate.acceptance.torture.machine.Loopback;
import io.quorate.acceptance.torture.machine.Namespaces;
import io.quorate.acceptance.torture.machine.Network;
import io.quorate.acceptance.torture.machine.RunTag;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.client.codec.StringCodec;
import org.redisson.config.Config;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisSentinelConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * Applications in database 0 that know only the sentinels, while the master's host fails. Network partitions need root.
 * {@code quorate.everyWorker} fails each host in turn, and {@code quorate.valkey} measures Valkey with Sentinel instead.
 */
@Tag("alone")
class SentinelFailoverIT {
    private static final boolean IS_VALKEY = Boolean.getBoolean("quorate.valkey");
    private static final boolean EVERY_WORKER = Boolean.getBoolean("quorate.everyWorker");

    /** A client without a timeout waits for a paused server as long as the pause lasts. */
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(EVERY_WORKER ? 30 : 8);

    private final List<String> omissions = new ArrayList<>();
    private final Machines machines = new Machines(network());
    private final FailoverClients clients = new FailoverClients();

    @Test
    void noJobOrWriteIsLostWhenAWorkerIsKilledPausedOrCutOff() throws Exception {
        try (machines;
                clients) {
            if (!IS_VALKEY) {
                machines.startController("--partitions 8 --redis-profile");
            }
            for (String id : Machines.WORKERS) {
                start(id);
            }
            awaitStable();
            startClients(machines.addresses(Machines.SENTINEL));
            clients.awaitProgress("the start");
            for (String fault : omissions.isEmpty() ? List.of("kill", "pause", "cut") : List.of("kill", "pause")) {
                for (String id : EVERY_WORKER ? Machines.WORKERS : List.of(master("w1"))) {
                    inject(fault, id);
                    awaitStable();
                    clients.awaitProgress("its return");
                }
            }
            try (Jedis master = machines.connect(master("w1"), Machines.REDIS)) {
                clients.checkWrites(master::get, "Lettuce", "Jedis", "Redisson");
            }
            clients.awaitJobs("BullMQ", "Sidekiq", "Celery");
        }
        Prerequisites.require(omissions.isEmpty(), "Kills and pauses passed, but no host was cut off: " + omissions);
    }

    private Network network() {
        try {
            return Namespaces.create(RunTag.ofThisProcess(), Machines.ALL);
        } catch (IllegalStateException unsupported) {
            omissions.add(String.valueOf(unsupported.getMessage()));
            return new Loopback();
        }
    }

    private void inject(String fault, String id) throws IOException {
        String name = fault + (id.equals(master(id)) ? " of the master " : " of ") + id;
        Instant deadline = Instant.now().plus(LONGEST_PAUSE);
        switch (fault) {
            case "kill" -> machines.kill(id);
            case "pause" -> machines.signal(id, "STOP");
            default -> machines.cutOff(id);
        }
        Programs.eventually(
                () -> assertThat(master(id.equals("w1") ? "w2" : "w1")).isNotEqualTo(id));
        if (fault.equals("pause")) {
            var stalled = clients.stalled();
            await().atMost(Programs.TIMEOUT)
                    .until(() -> stalled.get().isEmpty() || Instant.now().isAfter(deadline));
            machines.signal(id, "CONT");
        }
        clients.awaitProgress(name);
        machines.network.heal();
        if (fault.equals("kill")) {
            start(id);
        }
    }

    private void start(String id) throws IOException {
        if (!IS_VALKEY) {
            machines.startWorker(id, "");
            return;
        }
        Path directory = machines.programs.directory.resolve(id).toAbsolutePath();
        if (!Files.exists(directory)) {
            String first = machines.address("w1", Machines.REDIS).replace(':', ' ');
            String common = "dir " + Files.createDirectory(directory) + "\nprotected-mode no\nbind "
                    + machines.network.host(id) + "\nport ";
            Files.writeString(
                    directory.resolve("server.conf"),
                    common + machines.port(id, Machines.REDIS) + "\nappendonly yes\nappendfsync always\n"
                            + (id.equals("w1") ? "" : "replicaof " + first));
            Files.writeString(
                    directory.resolve("sentinel.conf"),
                    common + machines.port(id, Machines.SENTINEL) + "\nsentinel monitor mymaster " + first
                            + " 2\nsentinel down-after-milliseconds mymaster 1000\nsentinel failover-timeout mymaster 5000");
        }
        machines.start(id, Oracle.command("server", directory + "/server.conf"));
        machines.start(id, Oracle.command("server", directory + "/sentinel.conf --sentinel"));
    }

    private String master(String according) {
        try (Jedis sentinel = machines.connect(according, Machines.SENTINEL)) {
            return Machines.WORKERS.get(machines.addresses(Machines.REDIS)
                    .indexOf(String.join(":", sentinel.sentinelGetMasterAddrByName("mymaster"))));
        }
    }

    private void awaitStable() {
        if (!IS_VALKEY) {
            machines.awaitStable();
        }
        await().atMost(Programs.TIMEOUT)
                .ignoreException(JedisConnectionException.class)
                .untilAsserted(() -> {
                    for (String id : Machines.WORKERS) {
                        try (Jedis sentinel = machines.connect(id, Machines.SENTINEL)) {
                            assertThat(master(id)).isEqualTo(master("w1"));
                            assertThat(sentinel.info()).contains("sentinel_tilt:0", "sentinels=3");
                            assertThat(sentinel.sentinelReplicas("mymaster"))
                                    .hasSize(2)
                                    .allSatisfy(replica -> assertThat(replica)
                                            .containsEntry("flags", "slave")
                                            .containsEntry("master-link-status", "ok"));
                        }
                    }
                });
    }

    private void startClients(List<String> sentinels) throws IOException, InterruptedException {
        clients.start("BullMQ", "failover.cjs", sentinels);
        clients.start("Sidekiq", "sidekiq_sentinel.rb", sentinels);
        clients.start("Celery", "celery_sentinel.py", sentinels);
        var configuration = new RedisSentinelConfiguration("mymaster", new TreeSet<>(sentinels));
        // Lettuce listens to the sentinels only if it has a ReadFrom setting.
        var lettuce = new LettuceConnectionFactory(
                configuration,
                LettuceClientConfiguration.builder()
                        .readFrom(ReadFrom.UPSTREAM)
                        .commandTimeout(Duration.ofSeconds(2))
                        .build());
        lettuce.start();
        clients.closeLater(lettuce::destroy);
        startSpring("Lettuce", lettuce);
        var jedis = new JedisConnectionFactory(configuration);
        jedis.afterPropertiesSet();
        clients.closeLater(jedis::destroy);
        startSpring("Jedis", jedis);
        Config config = new Config().setCodec(StringCodec.INSTANCE);
        sentinels.forEach(address ->
                config.useSentinelServers().setMasterName("mymaster").addSentinelAddress("redis://" + address));
        RedissonClient redisson = Redisson.create(config);
        clients.closeLater(redisson::shutdown);
        clients.start(
                "Redisson",
                (key, value) -> redisson.getBucket(key).set(value),
                key -> redisson.getBucket(key).get());
    }

    private void startSpring(String name, RedisConnectionFactory connections) {
        var values = new StringRedisTemplate(connections).opsForValue();
        clients.start(name, values::set, key -> String.valueOf(values.get(key)));
    }
}
