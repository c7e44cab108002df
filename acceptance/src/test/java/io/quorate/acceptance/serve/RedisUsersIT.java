package io.quorate.acceptance.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.PortBlock;
import io.quorate.acceptance.cluster.Quorate;
import io.quorate.acceptance.cluster.ServedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisAccessControlException;

/** Redis's commands for users, on a cluster whose first node has Redis's configuration. */
class RedisUsersIT {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final String SECRET = "--secret=";

    private static Jedis admin(ServedNode node) {
        Jedis redis = node.redis();
        redis.auth("admin-password");
        return redis;
    }

    private static boolean admits(ServedNode node, String user) {
        try (Jedis redis = node.redis()) {
            return redis.auth(user, "pw").equals("OK");
        } catch (JedisAccessControlException refused) {
            return false;
        }
    }

    private static void create(ServedNode node, String user) {
        await().atMost(LIMIT).ignoreExceptions().until(() -> {
            try (Jedis redis = admin(node)) {
                return redis.aclSetUser(user, "on", ">pw", "~*", "+@read").equals("OK");
            }
        });
    }

    private static void delete(ServedNode node, String user) {
        await().atMost(LIMIT).ignoreExceptions().until(() -> {
            try (Jedis redis = admin(node)) {
                return redis.aclDelUser(user) >= 0;
            }
        });
    }

    private static ServedNode start(Path directory, List<String> arguments, int port) {
        return new ServedNode(port, directory.resolve("quorate"), arguments).awaitReady();
    }

    @Test
    void usersChangeOnEveryNodeBeforeTheReplyAndADeletedOneStaysOutAfterAFailover() throws IOException {
        Path directory = Quorate.freshDirectory("users");
        Path acl = Files.writeString(directory.resolve("users.acl"), "user default on >admin-password ~* &* +@all\n");
        int port = PortBlock.free();
        Path config = Files.writeString(
                directory.resolve("redis.conf"),
                "port %d\nbind 127.0.0.1\ndir %s\naclfile %s\ntimeout 777\nsave \"\"\n"
                        .formatted(port - 1_621, directory, acl));
        List<String> arguments =
                List.of("redis-server", config.toString(), "--http-port", "" + port, "--partitions", "4", "--id", "a");

        Quorate.Ended checked = Quorate.run(
                Map.of(),
                Stream.concat(arguments.stream(), Stream.of("--check")).toList());
        assertThat(checked.output()).contains("A sync takes", "interrupted for about", "0 problems");
        assertThat(directory.toFile().list()).containsExactlyInAnyOrder("users.acl", "redis.conf");

        try (ServedNode first = start(directory, arguments, port)) {
            String secret = SECRET
                    + Quorate.run(Map.of(), List.of("secret", "--data-dir=" + directory))
                            .output()
                            .strip();
            try (ServedNode second = ServedNode.serve("--join=" + first.address(), secret);
                    ServedNode third = ServedNode.serve("--join=" + first.address(), secret)) {
                List<ServedNode> all = List.of(first, second.awaitReady(), third.awaitReady());
                await().atMost(LIMIT)
                        .until(() -> Quorate.run(
                                        Map.of("PASSWORD", "admin-password", "CONTROLLER", first.address()),
                                        List.of("status"))
                                .output()
                                .contains("Survives the failure of any one node"));
                assertFileAndParameters(all, acl);
                for (int round = 0; round < 6; round++) {
                    String user = "lease" + round;
                    create(all.get(round % 3), user);
                    assertThat(all).allMatch(node -> admits(node, user));
                    delete(all.get((round + 1) % 3), user);
                    assertThat(all).noneMatch(node -> admits(node, user));
                }

                create(first, "before");
                first.kill();
                create(second, "during");
                delete(third, "before");
                delete(third, "during");
                first.restart().awaitReady();
                assertThat(all).noneMatch(node -> admits(node, "before") || admits(node, "during"));
                assertThat(all).allMatch(node -> admits(node, "saved"));
            }
        }
    }

    private static void assertFileAndParameters(List<ServedNode> all, Path acl) throws IOException {
        try (Jedis founder = admin(all.getFirst());
                Jedis joiner = admin(all.getLast())) {
            assertThat(joiner.configGet("timeout")).containsEntry("timeout", "777");
            Files.writeString(acl, "user loaded on >pw ~* +get\n", StandardOpenOption.APPEND);
            founder.aclLoad();
            assertThat(all).allMatch(node -> admits(node, "loaded"));
            create(all.getLast(), "saved");
            founder.aclSave();
            assertThat(acl).content().contains("user saved ", "user loaded ");
        }
    }
}
