package io.quorate.acceptance.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.PortBlock;
import io.quorate.acceptance.cluster.Prerequisites;
import io.quorate.acceptance.cluster.Quorate;
import io.quorate.acceptance.cluster.ServedNode;
import io.quorate.acceptance.harness.ChildProcess;
import io.quorate.api.Bytes;
import io.quorate.core.access.RedisRules;
import io.quorate.node.access.DeclaredUser;
import io.quorate.node.config.InvalidSettingsException;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.redisconf.NodeSettings;
import io.quorate.node.redisconf.RedisConf;
import io.quorate.redis.command.AclCategories;
import io.quorate.resp.command.CommandTable;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;

/** Compares {@code quorate redis-server} with the installed releases of Redis and Valkey, and their files. */
class RedisConfIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Path DEBIAN_FILE = Path.of("/etc/redis/redis.conf");

    private static final List<String> USERS = List.of(
            "admin ~* &* +@all",
            "safe ~* &* +@all -@dangerous",
            "app ~app:* %R~shared:* &events &chat.* +@all -@admin -flushall -flushdb -keys",
            "reader ~* +@read +ping",
            "counter ~* -@all +incr +eval +config|get +select|0",
            "quiet ~* +@all -@write -@scripting +hset",
            "quick ~* &* +@fast -@write",
            "glob ~*:a ~c?unt %W~app:[hl]* &*t.1 &ev[e]nts +@all -@dangerous",
            "blind %W~* +@all -@dangerous -@scripting",
            "several ~app:* +get +publish &events (+set +@list +eval ~shared:* ~jobs) (+subscribe +psubscribe &chat.* &other)",
            "first ~* &* +@all -@dangerous -@scripting -@pubsub db=0");

    private static final List<String> COMMANDS = List.of(
            "PING",
            "INFO server",
            "SELECT 0",
            "SELECT 1",
            "GET app:a",
            "GET shared:a",
            "GET other",
            "SET app:a 1",
            "SET shared:a 1",
            "SET app:a 1 GET",
            "LPUSH jobs a",
            "BRPOP jobs 0.01",
            "MGET app:a shared:a",
            "WATCH app:a",
            "INCR count",
            "HSET app:h a 1",
            "DEL app:a other",
            "KEYS *",
            "SORT app:list",
            "FLUSHDB",
            "FLUSHALL",
            "CONFIG GET port",
            "CONFIG SET maxmemory 0",
            "CLIENT LIST",
            "CLIENT SETNAME a",
            "SLOWLOG LEN",
            "ACL LIST",
            "ACL WHOAMI",
            "PUBLISH events a",
            "PUBLISH events2 a",
            "PUBLISH chat.1 a",
            "PUBLISH app:a a",
            "SUBSCRIBE events",
            "SUBSCRIBE other",
            "PSUBSCRIBE chat.*",
            "PSUBSCRIBE events*",
            "PSUBSCRIBE *t.1",
            "EVAL return(redis.call('INCR','count')) 0",
            "EVAL return(redis.call('GET','app:a')) 0",
            "EVAL return(redis.call('KEYS','*')) 0",
            "EVAL return(redis.call('FLUSHDB')) 0",
            "EVAL return(redis.call('PUBLISH','other','a')) 0");

    private final Path directory = Quorate.freshDirectory("conf");
    private final int httpPort = PortBlock.free();
    private final int redisPort = httpPort - 1_000;

    private static String program(String release) {
        return switch (release) {
            case "Debian" -> "redis-server";
            case "Valkey 9.1" -> Prerequisites.program("VALKEY_HOME", release, "valkey-server");
            default ->
                Prerequisites.program("REDIS_" + release.charAt("Redis ".length()) + "_HOME", release, "redis-server");
        };
    }

    /** Copies the installed file, and appends lines that keep the server away from the machine's own paths and ports. */
    private Path stockFile(String release) throws IOException {
        Path stock = release.equals("Debian")
                ? DEBIAN_FILE
                : Path.of(program(release)).resolveSibling("../etc/redis.conf");
        // Valkey's package has no file.
        boolean hasFile = !release.startsWith("Valkey");
        Prerequisites.require(!hasFile || Files.isReadable(stock), "Cannot read " + stock + ".");
        String text = hasFile ? Files.readString(stock).replaceAll("(?m)^dir .*", "") : "";
        return Files.writeString(
                directory.resolve("redis.conf"),
                text
                        + "\nbind 127.0.0.1\nport %d\ndir %s\npidfile redis.pid\nlogfile redis.log\n"
                                .formatted(redisPort, directory));
    }

    private ChildProcess start(String release, Path file) {
        ChildProcess server = new ChildProcess(
                "redis",
                new ProcessBuilder(program(release), file.toString(), "--daemonize", "no", "--logfile", ""),
                directory.resolve("output.txt"));
        server.await(TIMEOUT, () -> server.output().toLowerCase(Locale.ROOT).contains("ready to accept"));
        return server;
    }

    private Jedis connect() {
        return new Jedis("127.0.0.1", redisPort, (int) TIMEOUT.toMillis());
    }

    private NodeConfig config(List<String> arguments) throws InvalidSettingsException {
        return new NodeSettings(RedisConf.read(arguments, Map.of(), InputStream.nullInputStream(), directory), false)
                .config();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Debian", "Redis 6.2", "Redis 8.8", "Valkey 9.1"})
    void theStockFileEveryDirectiveAndARewrittenFileAreAccepted(String release) throws Exception {
        Path file = stockFile(release);
        assertThat(config(List.of(file.toString())).directory()).isEqualTo(directory.resolve("quorate"));

        try (ChildProcess _ = start(release, file);
                Jedis redis = connect()) {
            List<String> arguments = new ArrayList<>();
            new TreeMap<>(redis.configGet("*")).forEach((name, value) -> {
                // Redis itself does not accept these two values in a file.
                if (!Set.of("replicaof", "slaveof").contains(name)) {
                    arguments.addAll(List.of("--" + name, value));
                }
            });
            assertThat(arguments).hasSizeGreaterThan(300);
            assertThat(config(arguments).security().users()).isEmpty();

            redis.configSet("requirepass", "a \"b\" ü");
            redis.configSet("notify-keyspace-events", "KEA");
            redis.aclSetUser("app", "on", ">pw", "~app:*", "+@all", "-@dangerous");
            redis.configRewrite();
        }
        assertThat(file).content().contains("user default on ", "user app on ");
        assertThat(config(List.of(file.toString())).security().users())
                .hasSize(2)
                .contains(DeclaredUser.withPassword("a \"b\" ü"));
    }

    @Test
    void commandsAreInTheCategoriesOfValkey() throws Exception {
        try (ChildProcess _ = start("Valkey 9.1", stockFile("Valkey 9.1"));
                Jedis valkey = connect()) {
            List<String> all = valkey.commandList();
            List<String> differences = new ArrayList<>();
            for (String category : RedisRules.CATEGORIES) {
                if (category.equals("json") || category.equals("search")) {
                    // Valkey has them only with modules.
                    continue;
                }
                List<String> members = valkey.aclCat(category);
                assertThat(members).isNotEmpty();
                all.stream()
                        .filter(name -> !name.endsWith("|help")
                                && all.stream().noneMatch(other -> other.startsWith(name + "|")))
                        .filter(name -> isMember(name, category).anyMatch(ours -> ours != members.contains(name)))
                        .forEach(
                                name -> differences.add((members.contains(name) ? "+" : "-") + name + " @" + category));
            }
            // Quorate lacks that subcommand.
            assertThat(differences).allMatch(difference -> difference.startsWith("+cluster|flushslot "));
        }
    }

    /** Returns nothing for a command that Quorate lacks. */
    private static Stream<Boolean> isMember(String name, String category) {
        String[] words = (name.toUpperCase(Locale.ROOT) + "|").split("\\|", -1);
        return CommandTable.find(Bytes.utf8(words[0]))
                .map(spec -> AclCategories.contains(category, spec, words[1]))
                .stream();
    }

    @Test
    void usersAreDeniedWhatValkeyDeniesThem() throws Exception {
        Path file = stockFile("Valkey 9.1");
        Files.writeString(file, Files.readString(file) + "aclfile users.acl\nlogfile \"\"\n");
        Files.write(
                directory.resolve("users.acl"),
                Stream.concat(
                                Stream.of("user default off"),
                                USERS.stream().map(user -> "user " + user.replaceFirst(" ", " on >pw ")))
                        .toList());
        List<String> deniedByValkey;
        try (ChildProcess _ = start("Valkey 9.1", file);
                Jedis valkey = connect()) {
            deniedByValkey = denied();
            valkey.auth("admin", "pw");
            valkey.aclSave();
        }
        assertThat(directory.resolve("users.acl")).content().doesNotContain(">pw");
        assertThat(deniedByValkey).contains("safe: KEYS *").doesNotContain("safe: GET other");

        List<String> arguments =
                List.of("redis-server", file.toString(), "--http-port", "" + httpPort, "--sentinel-port", "off");
        try (ServedNode _ = new ServedNode(httpPort, directory, arguments).awaitReady();
                Jedis anonymous = connect()) {
            List<String> denied = denied();
            assertThat(Stream.concat(denied.stream(), deniedByValkey.stream())
                            .filter(each -> denied.contains(each) != deniedByValkey.contains(each))
                            .map(each -> (denied.contains(each) ? "denied " : "allowed ") + each))
                    .isEmpty();
            assertThatThrownBy(anonymous::ping).hasMessageStartingWith("NOAUTH");
            assertThat(httpStatus("admin")).isEqualTo(404);
            assertThat(httpStatus("safe")).isEqualTo(403);
        }
    }

    private List<String> denied() {
        List<String> denied = new ArrayList<>();
        for (String user : USERS.stream().map(line -> line.split(" ", 2)[0]).toList()) {
            for (String command : COMMANDS) {
                try (Jedis redis = connect()) {
                    redis.auth(user, "pw");
                    String[] words = command.split(" ", -1);
                    redis.sendCommand(
                            () -> words[0].getBytes(StandardCharsets.UTF_8),
                            Arrays.copyOfRange(words, 1, words.length));
                } catch (JedisDataException refused) {
                    assertThat(refused).as(command).hasMessageFindingMatch("NOPERM|ACL failure");
                    denied.add(user + ": " + command);
                }
            }
        }
        return denied;
    }

    private int httpStatus(String user) throws IOException, InterruptedException {
        String credentials = Base64.getEncoder().encodeToString((user + ":pw").getBytes(StandardCharsets.UTF_8));
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(
                            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + (httpPort + 1) + "/kv/missing"))
                                    .header("Authorization", "Basic " + credentials)
                                    .build(),
                            HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        }
    }

    @Test
    void debiansFileStartsADaemonWhateverTheEnvironmentHolds() throws Exception {
        List<String> command =
                List.of("redis-server", stockFile("Debian").toString(), "--requirepass", "pw", "--maxmemory", "100mb");
        Map<String, String> environment = Map.of(
                "QUORATE_HTTP_PORT", "" + httpPort,
                "QUORATE_SENTINEL_PORT", "off",
                "PORT", "none",
                "PASSWORD", "other",
                "REDIS_PORT", "tcp://localhost:6379");
        Path pidFile = directory.resolve("redis.pid");

        Quorate.Ended first = Quorate.run(environment, command);

        assertThat(first.exitCode()).as(first.output()).isZero();
        String pid = Files.readString(pidFile).strip();
        ProcessHandle daemon = ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
        try (Jedis redis = connect()) {
            assertThatThrownBy(redis::ping).hasMessageStartingWith("NOAUTH");
            redis.auth("pw");
            assertThat(redis.configGet("maxmemory")).containsEntry("maxmemory", "104857600");
            assertThat(Files.readAllLines(directory.resolve("redis.log")))
                    .filteredOn(line -> line.contains("no meaning"))
                    .singleElement()
                    .asString()
                    .contains("tcp-backlog, ", "appendfsync, ");

            Quorate.Ended second = Quorate.run(environment, command);
            assertThat(second.exitCode()).isOne();
            assertThat(second.output()).contains("in use");
            assertThat(pidFile).hasContent(pid);
            assertThat(first.output()).contains("Ready to accept connections");

            Quorate.Ended third = Quorate.run(
                    environment,
                    List.of(
                            "redis-server",
                            "--port",
                            "" + (redisPort + 1),
                            "--dir",
                            Quorate.freshDirectory("conf").toString()));
            assertThat(third.output()).contains("in use", "move them with --http-port");

            redis.shutdown();
            await().atMost(TIMEOUT).until(() -> Files.notExists(pidFile));
        } finally {
            daemon.destroyForcibly();
        }
    }
}
