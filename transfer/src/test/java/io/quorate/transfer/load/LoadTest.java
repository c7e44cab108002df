package io.quorate.transfer.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Reply;
import io.quorate.platform.failure.StartupException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoadTest {
    private static final SizeCheck NO_LIMIT = new SizeCheck(() -> Optional.of(RedisConfig.NONE), Optional::empty);
    private static final String MANIFEST = "appendonlydir/appendonly.aof.manifest";
    private static final String NO_CHECKSUM = "\u00ff" + "\0".repeat(8);

    @TempDir
    private Path directory = Path.of("");

    private final List<String> sent = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private Optional<Boolean> appendOnly = Optional.empty();
    private Optional<FoundFiles.Loaded> committed = Optional.empty();
    private boolean acceptsLoss;
    private boolean loadsTruncated = true;
    private Function<String, Reply> replies = _ -> Reply.OK;

    /** Commands are separated by semicolons. */
    private static String commands(String text) {
        return Stream.of(text.split("; "))
                .map(line -> "*" + line.split(" ").length + "\r\n"
                        + Stream.of(line.split(" "))
                                .map(word -> "$" + word.length() + "\r\n" + word + "\r\n")
                                .collect(Collectors.joining()))
                .collect(Collectors.joining());
    }

    /** A snapshot with one string. */
    private static String snapshot(String key) {
        return "REDIS0009\0" + (char) key.length() + key + "\1v" + NO_CHECKSUM;
    }

    private Path write(String name, String content) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        return Files.writeString(directory.resolve(name), content, StandardCharsets.ISO_8859_1);
    }

    private Load prepare() throws StartupException, IOException {
        sent.clear();
        warnings.clear();
        var files =
                new RedisFiles(directory, "dump.rdb", appendOnly, "appendonly.aof", "appendonlydir", loadsTruncated);
        return new Load(FoundFiles.find(files, true), directory, this::keep, _ -> {}, warnings::add);
    }

    private CompletableFuture<List<Reply>> run(List<Arguments> batch) {
        List<String> lines = batch.stream()
                .map(command -> command.argv().stream().map(Bytes::toString).collect(Collectors.joining(" ")))
                .toList();
        sent.addAll(lines);
        return CompletableFuture.completedFuture(lines.stream()
                .map(line -> line.startsWith("PEXPIRETIME")
                        ? new Reply.Int(-1)
                        : line.startsWith("SCAN") ? Reply.array(Reply.bulk("0"), Reply.array()) : replies.apply(line))
                .toList());
    }

    /** Ends a load before it moves the files, which most tests use again. */
    private void keep(long digest) {
        committed = Optional.of(new FoundFiles.Loaded(digest, Instant.now()));
        throw new CancellationException();
    }

    private String load() throws StartupException, IOException {
        try {
            prepare().run(this::run, Optional.empty(), NO_LIMIT, acceptsLoss);
        } catch (CancellationException complete) {
            assertThat(sent).endsWith("WAITAOF 1 0 0");
            return String.join("; ", sent).replaceFirst("(; SELECT 0)?(; )?WAITAOF 1 0 0$", "");
        }
        throw new AssertionError("The load was not committed");
    }

    private void assertStops(String... parts) {
        assertThatThrownBy(this::load).isInstanceOf(StartupException.class).hasMessageContainingAll(parts);
    }

    private void writeManifest() throws IOException {
        write(
                MANIFEST,
                "file b.base.rdb seq 2 type b\nfile old seq 1 type h\nfile 2.aof seq 2 type i\nfile 3.aof seq 3 type i\n");
        write("appendonlydir/b.base.rdb", snapshot("base"));
        write("appendonlydir/2.aof", commands("SELECT 3; INCR two"));
        write("appendonlydir/3.aof", commands("INCR three"));
    }

    @Test
    void indexesAreDefinedAsByAClientAndOnlyATemporaryErrorStops() throws Exception {
        write(
                "appendonly.aof",
                commands("FT._CREATEIFNX a SCHEMA t TAG; _FT._ALTERIFNX a SCHEMA ADD s GEOSHAPE; FT._ALIASADDIFNX b a;"
                        + " FT._ALIASDELIFX b; FT._DROPIFX a _FORCEKEEPDOCS; _FT._DROPINDEXIFX a DD; INCR n"));
        appendOnly = Optional.of(true);
        replies = line -> line.contains("GEOSHAPE") ? new Reply.ErrorReply("ERR GEOSHAPE is not supported") : Reply.OK;
        assertThat(load().replace("SELECT 0; ", ""))
                .startsWith(
                        "FT.CREATE a SCHEMA t TAG; FT.ALTER a SCHEMA ADD s GEOSHAPE; FT.ALIASUPDATE b a; FT.ALIASDEL b; FT.DROPINDEX a; FT.DROPINDEX a; INCR n");
        replies = line -> line.startsWith("FT.") ? new Reply.ErrorReply("MISCONF full") : Reply.OK;
        assertStops("FT.CREATE", "free disk space");
    }

    @Test
    void anIndexThatIsRefusedAndNotDroppedStopsTheLoadUnlessItsLossIsAccepted() throws Exception {
        String log = "FT.CREATE a SCHEMA s GEOSHAPE; FT.ALIASADD x a; FT.CREATE b SCHEMA t TEXT; FT.SYNUPDATE b 1 c d";
        write("appendonly.aof", commands(log));
        replies = line -> line.matches(".*(GEOSHAPE|ALIAS|SYN).*") ? new Reply.ErrorReply("ERR unsupported") : Reply.OK;
        assertStops("index 'a' is not loadable: unsupported; FT.SYNUPDATE of 'b'", "--accept-loss yes");

        for (String end : List.of("FT.DROPINDEX a; FT.DROPINDEX b", "FLUSHALL")) {
            write("appendonly.aof", commands(log + "; " + end));
            assertThat(load()).contains("FT.CREATE b");
        }
        write("appendonly.aof", commands(log));
        acceptsLoss = true;
        assertThat(load()).contains("FT.CREATE b");
    }

    @Test
    void jsonCommandsAreReplayedForTheServerOfTheSnapshot() throws Exception {
        String log = commands("JSON.CLEAR k $.a");
        write("appendonly.aof", "REDIS0011\u00fa\12valkey-ver\0058.1.0" + NO_CHECKSUM + log);
        assertThat(load()).isEqualTo("QUORATE.JSON k VALKEY JSON.CLEAR $.a");
        write("appendonly.aof", log);
        replies = line -> line.contains("EARLY_REDISJSON") ? new Reply.ErrorReply("AMBIGUOUS it differs") : Reply.OK;
        assertStops("JSON.CLEAR of the key 'k'", "BGREWRITEAOF");

        for (String base : List.of("SET k 1", "JSON.SET k . 1")) {
            write("appendonlydir/1.base.aof", commands(base));
            write(MANIFEST, "file 1.base.aof seq 1 type b\nfile 1.incr.aof seq 1 type i\n");
            write("appendonlydir/1.incr.aof", log);
            assertThat(load()).endsWith((base.startsWith("JSON") ? "VALKEY" : "UNKNOWN") + " JSON.CLEAR $.a");
        }
    }

    @Test
    void theFilesAreChosenAsByRedis() throws Exception {
        Path dump = write("dump.rdb", snapshot("dump"));
        assertThat(load()).isEqualTo("SET dump v");
        assertThat(warnings).isEmpty();
        appendOnly = Optional.of(true);
        assertThat(load()).isEqualTo("SET dump v");

        write("appendonly.aof", snapshot("preamble") + commands("INCR single"));
        assertThat(load()).isEqualTo("SET preamble v; INCR single");
        write(MANIFEST, "file appendonly.aof seq 1 type b\n");
        assertThat(load()).as("an interrupted conversion").isEqualTo("SET preamble v; INCR single");
        writeManifest();
        assertThat(load()).isEqualTo("SET base v; SELECT 3; INCR two; SELECT 0; INCR three");
        assertThat(warnings).singleElement().asString().contains("appendonly.aof is ignored");

        appendOnly = Optional.of(false);
        Files.setLastModifiedTime(dump, FileTime.fromMillis(1_000));
        assertThat(load()).isEqualTo("SET dump v");
        assertThat(warnings).singleElement().asString().contains("3.aof is ignored");
    }

    @Test
    void aFileThatIsCutAnywhereLosesOnlyItsIncompleteCommandOrTransaction() throws Exception {
        String first = "#TS:1\r\n" + commands("INCR a");
        String whole = first + "#TS:2\r\n" + commands("MULTI; SWAPDB 0 1; INCR b; EXEC");
        for (int length = 0; length < whole.length(); length++) {
            write("appendonly.aof", whole.substring(0, length));
            assertThat(load()).isEqualTo(length < first.length() ? "" : "INCR a");
        }
        loadsTruncated = false;
        assertStops("incomplete command or transaction", "aof-load-truncated yes");
        write("appendonly.aof", whole);
        assertThat(load()).isEqualTo("SELECT 1; INCR a; SELECT 0; INCR b");
    }

    @Test
    void keysAreLoadedWhereTheLastSwapLeavesThem() throws Exception {
        write(
                "appendonly.aof",
                snapshot("a") + commands("SWAPDB 0 1; INCR b; SWAPDB 1 2; SELECT 1; FLUSHDB; SELECT 2; INCR c"));
        assertThat(load()).isEqualTo("SELECT 2; SET a v; SELECT 0; INCR b; SELECT 1; FLUSHDB; SELECT 2; INCR c");
    }

    @Test
    void onlyTimesArePostponed() throws Exception {
        write(
                "appendonly.aof",
                commands("SET EX EX IFEQ EX EXAT 7; EXPIREAT k -5 LT; MSETEX 1 PX 1 PXAT 8; HSETEX h FIELDS 1 PX 1;"
                        + " HSETEX h FIELDS 1 f v PXAT 9; PEXPIREAT k 9223372036854775807"));
        assertThat(load())
                .startsWith("SET EX EX IFEQ EX PXAT 500000000007000; PEXPIREAT k 500000000000000 LT;"
                        + " MSETEX 1 PX 1 PXAT 500000000000008; HSETEX h FIELDS 1 PX 1;"
                        + " HSETEX h PXAT 500000000000009 FIELDS 1 f v; PEXPIREAT k 9223372036854775807;");
    }

    @Test
    void whatCannotBeLoadedIsNamedWithItsRemedy() throws Exception {
        write("dump.rdb", "");
        assertStops("dump.rdb: it is empty", "redis-check-rdb");
        write("dump.rdb", snapshot("key").substring(0, 12));
        assertStops("dump.rdb", "ends too early", "redis-check-rdb");
        write("dump.rdb", "REDIS0009\7\1m\u0081\105\u00e2\126\70\u00df\u0091\54\3\0" + NO_CHECKSUM);
        assertStops("the key 'm' of database 0", "module type ReJWON-RL", "rename or delete");

        write("appendonly.aof", commands("INCR a") + "\0".repeat(9));
        assertStops("the command at byte 21 is corrupt", "redis-check-aof");
        write("appendonly.aof", commands("BF.ADD a 1"));
        assertStops("BF.ADD, which Quorate lacks");
        write("appendonly.aof", commands("SELECT 256"));
        assertStops("database 256");
        write("appendonly.aof", commands("EVALSHA abc 0"));
        assertStops("NOSCRIPT", "BGREWRITEAOF");
        write("appendonly.aof", commands("PEXPIREAT k"));
        assertStops("PEXPIREAT of the key 'k'", "arguments are invalid");
        write("appendonly.aof", commands("INCR a; INCR long"));
        replies = line -> line.endsWith("long") ? new Reply.ErrorReply("ERR the key is too long") : Reply.OK;
        assertStops("INCR of the key 'long'", "too long", "rename or delete");
        write("appendonly.aof", commands("XGROUP CREATE jobs g 0"));
        replies = line -> line.startsWith("XGROUP") ? new Reply.ErrorReply("BUSYGROUP it exists") : Reply.OK;
        assertStops("XGROUP of the key 'jobs'", LoadException.REWRITE);

        writeManifest();
        write("appendonlydir/2.aof", "*2\r\n");
        assertStops("2.aof", "not the last file");
        Files.delete(directory.resolve("appendonlydir/2.aof"));
        assertStops("2.aof: the file is missing");
        write(MANIFEST, "file\n");
        assertStops("line 1 of appendonly.aof.manifest is invalid");
        Files.delete(directory.resolve(MANIFEST));
        Files.delete(directory.resolve("appendonly.aof"));
        assertStops("no appendonly.aof.manifest");
    }

    @Test
    void filesAreLoadedOnlyWhenTheLoadIsCompleteAndUntilTheyChange() throws Exception {
        write("dump.rdb", snapshot("key"));
        FoundFiles found = FoundFiles.find(RedisFiles.in(directory), true);
        replies = line -> line.startsWith("SET") ? new Reply.ErrorReply("MISCONF the disk is full") : Reply.OK;
        assertStops("free disk space");
        assertThat(committed).isEmpty();

        replies = _ -> Reply.OK;
        load();
        assertThat(found.are(committed.orElseThrow())).isTrue();
        write("dump.rdb", snapshot("new"));
        assertThat(found.are(committed.orElseThrow())).isFalse();
    }

    @Test
    void filesThatChangeDuringTheLoadLeaveItUnfinished() throws Exception {
        write("appendonly.aof", commands("INCR a"));
        Load load = prepare();
        write("appendonly.aof", commands("INCR a; INCR a"));
        assertThatThrownBy(() -> load.run(this::run, Optional.empty(), NO_LIMIT, acceptsLoss))
                .hasMessageContaining("Redis is still running");
        assertThat(committed).isEmpty();
    }
}
