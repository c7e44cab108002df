package io.quorate.acceptance.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import io.quorate.acceptance.cluster.PortBlock;
import io.quorate.acceptance.harness.RedisConnection;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Imports the file of the {@link Oracle}, and lets it load the export. {@code -Dquorate.rdb.keys} sets the number of small keys. */
@Tag("extended")
class RdbFilesIT {
    private static final int KEYS = Integer.getInteger("quorate.rdb.keys", 3_000);

    private static final String FILL = """
        local c = redis.call
        local function add(key, kind, i)
          if kind == 0 then c('HSET', key, i, '\\255' .. i)
          elseif kind == 1 then c('RPUSH', key, i)
          elseif kind == 2 then c('SADD', key, i)
          elseif kind == 3 then c('ZADD', key, i / 7, i)
          elseif kind == 4 then c('XADD', key, i, 'f' .. i % 3, i)
          else c('SETRANGE', key, i * 500 % 1500000, 'v') end
        end
        for key = 0, ARGV[1] - 1 do
          if key % 10 > 4 then c('SET', key, ('v'):rep(40)) else for i = 1, 3 do add(key, key % 10, i) end end
          if key % 7 == 0 then c('PEXPIREAT', key, 4000000000000 + key) end
        end
        for kind = 0, 5 do
          for i = 1, 2500 do add('large' .. kind, kind, i) end
        end
        for _, size in ipairs({'', 'large'}) do
          c('HPEXPIREAT', size .. 0, 4100000000000, 'FIELDS', 1, 2)
          c('XGROUP', 'CREATE', size .. 4, 'g', 0)
          c('XREADGROUP', 'GROUP', 'g', 'c', 'COUNT', 700, 'STREAMS', size .. 4, '>')
          c('XDEL', size .. 4, 2)
        end
        c('SELECT', 3) c('SET', 'in', 3)
        c('SELECT', 16) c('SADD', 'in', 16) c('SET', '', 1)
        """;

    /** The digest covers the databases, keys and values. */
    private static final List<String> READS = List.of(
            "DEBUG DIGEST",
            "PEXPIRETIME 0",
            "PEXPIRETIME 7",
            "HPEXPIRETIME 0 FIELDS 2 1 2",
            "HPEXPIRETIME large0 FIELDS 2 1 2",
            "XINFO GROUPS 4",
            "XINFO GROUPS large4",
            "XPENDING large4 g",
            "FCALL one 0");

    @AutoClose
    private final Programs programs = new Programs();

    @AutoClose
    private final ClusterUnderTest cluster = ClusterUnderTest.inOneProcess("rdb", "--redis-database", "16");

    private int runs;

    @Test
    void anExportHasTheContentsOfTheImportedFile() throws IOException {
        List<String> expected;
        try (RedisConnection source = load("in.rdb")) {
            assertThat(source.pipeline(List.of(
                            List.of("EVAL", FILL, "0", Integer.toString(KEYS)),
                            List.of(
                                    "FUNCTION",
                                    "LOAD",
                                    "#!lua name=a\nredis.register_function('one', function() return 1 end)"),
                            List.of("SAVE"))))
                    .noneMatch(reply -> reply.startsWith("-"));
            expected = contents(source);
        }
        byte[] file = Files.readAllBytes(programs.directory.resolve("in.rdb"));
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(programs.directory.resolve("packed")))) {
            out.write(file);
        }
        file[file.length - 1]++;
        Files.write(programs.directory.resolve("damaged"), file);
        try (RedisConnection copy = new RedisConnection(cluster.redisPort("w1"))) {
            assertThat(quorate("import damaged --skip-bad", 2)).contains("the checksum is wrong");
            assertThat(copy.callRaw("DBSIZE")).isEqualTo(":0\r\n");

            assertThat(quorate("import packed", 0)).contains((KEYS + 9) + " written");
            assertThat(copy.callRaw("DBSIZE")).isEqualTo(":" + (KEYS + 6) + "\r\n");
            assertThat(copy.callRaw("FCALL one 0")).isEqualTo(":1\r\n");
            assertThat(quorate("export out.rdb --format rdb", 0)).contains((KEYS + 9) + " keys", "--databases");
            assertThat(copy.callRaw("INFO commandstats"))
                    .as("small collections are pipelined")
                    .containsPattern("cmdstat_restore:calls=\\d{4}.*failed_calls=0");
        }
        try (RedisConnection loaded = load("out.rdb")) {
            assertThat(contents(loaded)).isEqualTo(expected);
        }
        assertThat(quorate("import in.rdb --db 16,3:4 --if-absent", 0))
                .contains("1 written", "2 existing", "Database 0 also has keys");
        quorate("export part.rdb --format rdb --db 4:0", 0);
        try (RedisConnection loaded = load("part.rdb")) {
            assertThat(loaded.callRaw("INFO keyspace")).containsOnlyOnce("db").contains("db0:keys=1,");
        }
    }

    private static List<String> contents(RedisConnection server) throws IOException {
        List<String> replies =
                server.pipeline(READS.stream().map(Programs::words).toList());
        assertThat(replies.getFirst()).matches("\\+\\p{XDigit}{40}\r\n");
        return replies;
    }

    private RedisConnection load(String file) throws IOException {
        int port = PortBlock.free();
        programs.start(
                file,
                Map.of(),
                Oracle.command(
                        "server",
                        "--bind 127.0.0.1 --databases 256 --enable-debug-command yes --sanitize-dump-payload yes"
                                + " --dbfilename " + file + " --port " + port));
        Programs.eventually(() -> assertThat(programs.printed(file)).containsIgnoringCase("ready to accept"));
        return new RedisConnection(port);
    }

    private String quorate(String arguments, int exitCode) throws IOException {
        String name = "quorate" + runs++;
        Process process = programs.start(
                name, Map.of(), Programs.words("quorate " + arguments + " --controller " + cluster.address("c1")));
        assertThat(process.onExit().join().exitValue())
                .as(() -> programs.printed(name))
                .isEqualTo(exitCode);
        return programs.printed(name);
    }
}
