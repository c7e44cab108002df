package io.quorate.transfer.migrate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.core.key.Database;
import io.quorate.core.key.Key;
import io.quorate.transfer.migrate.translate.KeyHistory;
import io.quorate.transfer.migrate.translate.KeyHistory.Fact;
import io.quorate.transfer.redis.RespReader;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files in the directory of a migration. */
class StateFilesTest {
    @Test
    void theStateHasGoldenBytesAndDetectsEveryCorruptedOne(@TempDir Path directory) throws IOException {
        MigrationStateV1 state = new MigrationStateV1(directory);
        state.claim(new Database(16));
        state.nextGeneration();
        state.put(state.current("0.start"), 5);
        state.nextGeneration();
        state.put(state.current("0.start"), 7);
        Path file = directory.resolve("state");
        assertThat(Files.readString(file))
                .isEqualTo("quorate-migration 1\n2.0.start=7\ndatabase.16=claimed\ngeneration=2\na8dbf957\n");
        assertThat(new MigrationStateV1(directory).databases()).containsExactly(new Database(16));

        byte[] bytes = Files.readAllBytes(file);
        for (int at = 0; at < bytes.length; at++) {
            byte[] corrupted = bytes.clone();
            corrupted[at]++;
            Files.write(file, corrupted);
            assertThatThrownBy(() -> new MigrationStateV1(directory))
                    .hasMessageMatching(".* (is corrupt|has format version 2).*");
        }
    }

    @Test
    void aChangeThatCannotBeWrittenHasNoEffect(@TempDir Path directory) throws IOException {
        MigrationStateV1 state = new MigrationStateV1(directory);
        state.put(state.current("0.start"), 5);
        Files.delete(directory.resolve("state"));
        Files.createDirectories(directory.resolve("state/obstacle"));

        assertThatThrownBy(() -> state.put("cutover", "done")).isInstanceOf(IOException.class);
        assertThat(state.isCutOver()).isFalse();
        assertThatThrownBy(state::nextGeneration).isInstanceOf(IOException.class);
        assertThat(state.value(state.current("0.start"))).isEqualTo("5");

        Files.delete(directory.resolve("state/obstacle"));
        Files.delete(directory.resolve("state"));
        state.put("cutover", "done");
        assertThat(new MigrationStateV1(directory).isCutOver()).isTrue();
    }

    @Test
    void theHistoryHasGoldenBytesAndOverwritesATornTail(@TempDir Path directory) throws IOException {
        Path path = Files.write(directory.resolve("history"), new byte[3]);
        Key key = new Key(new Database(1), Bytes.utf8("a"));
        for (boolean isKnown : List.of(false, true)) {
            try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
                KeyHistory history = new KeyHistory();
                history.load(file);
                assertThat(history.has(Fact.WRITTEN, key)).isEqualTo(isKnown);
                assertThat(history.has(Fact.MAY_EXPIRE, key)).isFalse();
                history.add(Fact.WRITTEN, key);
                history.save();
            }
        }
        assertThat(HexFormat.of().formatHex(Files.readAllBytes(path))).isEqualTo("eb58821d5da596c9");
    }

    @Test
    void theSpoolYieldsWholeCommandsWithARestartAfterEveryByte(@TempDir Path directory) throws IOException {
        List<String> commands = new ArrayList<>();
        long offset = 100;
        for (byte next : Bytes.utf8("*2\r\n$4\r\nINCR\r\n$10\r\nabcdefghij\r\n*2\r\n$1\r\nX\r\n$0\r\n\r\n")
                .toArray()) {
            try (StreamSpool spool = new StreamSpool(directory, 100, 7)) {
                spool.append(new byte[] {next}, 1);
                RespReader reader = spool.reader(offset);
                StreamSpool.next(reader, spool.end())
                        .ifPresent(command -> commands.add(command.argv() + " " + reader.position()));
                offset = reader.position();
                spool.discardBefore(offset);
            }
        }
        assertThat(commands).containsExactly("[INCR, abcdefghij] 131", "[X, ] 148");
        assertThat(directory.toFile().list()).containsExactly("142.stream");
    }

    @Test
    void aCorruptedStreamFailsOnlyWithAClearError(@TempDir Path directory) throws IOException {
        Random random = new Random(Long.getLong("quorate.seed", 0));
        int rejected = 0;
        try (StreamSpool spool = new StreamSpool(directory, 0, StreamSpool.SEGMENT_BYTES)) {
            for (int round = 0; round < 2_000; round++) {
                StringBuilder text = new StringBuilder("*2\r\n$4\r\nINCR\r\n$1\r\na\r\n");
                text.insert(
                        random.nextInt(text.length()),
                        String.valueOf("*$09-\r\nx".charAt(random.nextInt(8))).repeat(1 + random.nextInt(20)));
                RespReader reader = spool.reader(spool.end());
                spool.append(Bytes.utf8(text.toString()).toArray(), text.length());
                try {
                    StreamSpool.next(reader, spool.end())
                            .ifPresent(command -> assertThat(command.argv()).hasToString("[INCR, a]"));
                } catch (IOException e) {
                    assertThat(e).hasMessageContaining("malformed at offset");
                    rejected++;
                }
            }
        }
        assertThat(rejected).isGreaterThan(1_000);
    }
}
