package io.quorate.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.platform.failure.ExitCode;
import io.quorate.redis.rdb.Crc64;
import io.quorate.transfer.admin.StoringWorker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Imports snapshots and append-only files as Redis and its tools write them. Each character of a sample is a byte. */
@SuppressWarnings("NullAway.Init")
class ImportRedisFilesTest {
    private static final String END_MARK = "0123456789abcdef0123456789abcdef01234567";
    private static final String COMMANDS = "*2\r\n$6\r\nSELECT\r\n$1\r\n0\r\n*2\r\n$3\r\nDEL\r\n$1\r\nx\r\n";
    private static final String BASE = "appendonlydir/appendonly.aof.2.base.rdb";
    private static final String INCREMENT = "appendonlydir/appendonly.aof.2.incr.aof";
    private static final String MANIFEST = "appendonlydir/appendonly.aof.manifest";
    private static final String REMEDY = "--appendonly yes";

    @TempDir
    Path directory;

    @AutoClose
    private final StoringWorker worker = new StoringWorker();

    private final CommandRun command = new CommandRun();

    ImportRedisFilesTest() throws IOException {}

    /** Returns an RDB file with the key x, in which a field of the header is 1. */
    private static String snapshot(String field) {
        String content = "REDIS0010\372" + (char) field.length() + field + "\300\1\376\0\0\1x\3red\377";
        long checksum = Crc64.update(0, Bytes.wrap(content.getBytes(ISO_8859_1)));
        ByteBuffer end = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        return content + new String(end.putLong(checksum).array(), ISO_8859_1);
    }

    private Path write(String name, String content) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        return Files.writeString(file, content, ISO_8859_1);
    }

    private void writeDirectory(String laterWrites) throws IOException {
        write(BASE, snapshot("aof-base"));
        write(INCREMENT, laterWrites);
        write(MANIFEST, """
            file appendonly.aof.2.base.rdb seq 2 type b
            file appendonly.aof.1.incr.aof seq 1 type h
            file appendonly.aof.2.incr.aof seq 2 type i startoffset 2
            """);
    }

    private int run(String name, String... options) {

        return command.run(
                new String[] {"import", directory.resolve(name).toString(), "--controller", worker.address()}, options);
    }

    private void assertImported(String name, String... options) {
        assertThat(run(name, options)).as(command.errors::toString).isZero();
        assertThat(worker.values).isEqualTo(Map.of("x", "red"));
    }

    private void assertRefused(String name, String... causes) {
        assertThat(run(name, "--skip-bad")).isEqualTo(ExitCode.USAGE);
        assertThat(command.errors.toString()).contains(causes);
        assertThat(worker.values).isEmpty();
    }

    @Test
    void theEndMarkOfADisklessTransferIsAccepted() throws IOException {
        Files.write(directory.resolve("in"), ImportFilesTest.gzip((snapshot("a") + END_MARK).getBytes(ISO_8859_1)));
        assertImported("in", "--strict");
    }

    @Test
    void anEndMarkHidesNeitherDamageNorOtherData() throws IOException {
        write("damaged", snapshot("a").replace("red", "rod") + END_MARK);
        assertRefused("damaged", "the checksum is wrong");
        write("two", snapshot("a") + END_MARK + snapshot("a"));
        assertRefused("two", "more data follows", "--base-only");
        assertImported("two", "--base-only");
    }

    @ParameterizedTest
    @ValueSource(strings = {"appendonlydir", MANIFEST, BASE})
    void aDirectoryWithoutLaterWritesIsImported(String name) throws IOException {
        writeDirectory("");
        assertImported(name, "--strict", "--resume");
    }

    @ParameterizedTest
    @ValueSource(strings = {"appendonlydir", MANIFEST, BASE})
    void laterWritesAreLeftOutOnlyOnRequest(String name) throws IOException {
        writeDirectory(COMMANDS);
        assertRefused(name, "appendonly.aof.2.incr.aof", REMEDY, "--base-only");
        assertImported(name, "--base-only");
    }

    @Test
    void theFolderOptionAlsoTakesTheDirectory() throws IOException {
        writeDirectory("");
        String folder = directory.resolve("appendonlydir").toString();
        assertThat(command.run(
                        new String[] {"import", "--folder", folder, "--db=0:0", "--controller", worker.address()}))
                .isZero();
        assertThat(worker.values).isEqualTo(Map.of("x", "red"));
    }

    @Test
    void aPartOfADirectoryIsRefused() throws IOException {
        writeDirectory("");
        assertRefused(INCREMENT, "not the current base");
        Files.delete(directory.resolve(INCREMENT));
        assertRefused("appendonlydir", "appendonly.aof.2.incr.aof");
        write(MANIFEST, "file appendonly.aof.2.base.rdb seq 2 type b\nfile appendonly.aof.2.in");
        assertRefused("appendonlydir", "line 2");
    }

    @Test
    void aBaseWithoutItsManifestIsRecognizedByItsContentOrName() throws IOException {
        write("renamed.rdb", snapshot("aof-base"));
        assertRefused("renamed.rdb", "later writes", "--base-only");
        write(BASE, snapshot("a"));
        assertRefused(BASE, "base.rdb cannot be read: it is the base file");
        assertImported("renamed.rdb", "--base-only");
    }

    @Test
    void theCommandsAfterAPreambleAreLeftOutOnlyOnRequest() throws IOException {
        write("appendonly.aof", snapshot("aof-preamble") + COMMANDS);
        assertRefused("appendonly.aof", REMEDY, "--base-only");
        assertImported("appendonly.aof", "--base-only");
        write("appendonly.aof", snapshot("aof-preamble"));
        assertImported("appendonly.aof", "--strict");
    }

    /** Redis 7 moves the file of an earlier release into the directory. */
    @Test
    void anUpgradedFileIsCompleteOnlyIfNeitherItNorItsIncrementsHaveCommands() throws IOException {
        write(MANIFEST, "file appendonly.aof seq 1 type b\nfile appendonly.aof.2.incr.aof seq 2 type i\n");
        write("appendonlydir/appendonly.aof", snapshot("aof-preamble") + COMMANDS);
        write(INCREMENT, "");
        assertRefused("appendonlydir", REMEDY);
        write("appendonlydir/appendonly.aof", snapshot("aof-preamble"));
        write(INCREMENT, COMMANDS);
        assertRefused("appendonlydir/appendonly.aof", "appendonly.aof.2.incr.aof");
    }

    @ParameterizedTest
    @ValueSource(strings = {COMMANDS, "#TS:1900000000\r\n" + COMMANDS})
    void aFileOfCommandsIsRefusedWithTheRemedy(String content) throws IOException {
        write("appendonly.aof", content);
        assertRefused("appendonly.aof", REMEDY);
    }

    @Test
    void aSnapshotThatIsOlderThanTheAppendOnlyFileCausesAWarning() throws IOException {
        writeDirectory(COMMANDS);
        Path dump = write("dump.rdb", snapshot("a"));
        assertImported("dump.rdb", "--strict");
        Files.setLastModifiedTime(dump, FileTime.fromMillis(0));
        assertThat(run("dump.rdb", "--strict")).isEqualTo(ExitCode.USAGE);
        assertThat(command.errors.toString()).contains("is newer");
    }

    @Test
    void otherDirectoriesAndManifestsAreNotMistakenForAppendOnlyFiles() throws IOException {
        write("data/keys.csv", "key,value\nx,red\n");
        write("data/keys.csv.manifest", "{\"entries\":[]}\n");
        assertRefused("data", "--folder");
        assertImported("data/keys.csv");
    }
}
