package io.quorate.storage.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioner;
import io.quorate.core.backup.CatalogPage;
import io.quorate.core.backup.RestorePoint;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.key.KeyPrefix;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupFormatV1Test {
    private static final Bytes CONTENT = Bytes.utf8("a secret");
    private static final BackupFormatV1 PLAIN = new BackupFormatV1(Optional.empty());
    private static final BackupFormatV1 ENCRYPTED = new BackupFormatV1(Optional.of(Bytes.utf8("key")));
    private static final Path STORED = Path.of("src/test/resources/backup-v1").toAbsolutePath();

    @Test
    void aVersionOneBackupStaysRestorable() {
        Archive archive = Archive.at(
                STORED.toString(), new BackupSecrets(Optional.of(STORED.resolve("key.txt")), Optional.empty()));
        Catalog catalog = new Catalog(archive, Catalog.Check.CHECKSUMS);
        RestorePoints.Span span = new RestorePoints(catalog).spans().getFirst();
        assertThat(catalog.lost()).isEmpty();
        assertThat(restored(catalog, span.first())).containsExactly("a=1", "b=2");
        assertThat(restored(catalog, span.last())).containsExactly("b=2", "c=3");
        assertThat(archive.label().access().roles()).containsKey("shop");
    }

    private static List<String> restored(Catalog catalog, RestorePoints.Restorable point) {
        List<String> keys = new ArrayList<>();
        try (Replay replay = Replay.ofAll(catalog, point.point(), KeyPrefix.ALL)) {
            replay.records()
                    .forEachRemaining(each ->
                            keys.add(each.key() + "=" + each.record().value().bytes()));
        }
        return keys;
    }

    @Test
    void corruptionTruncationAndRenamingAreDetected() {
        for (BackupFormatV1 format : List.of(PLAIN, ENCRYPTED)) {
            Bytes file = format.seal("a", CONTENT.toArray());
            assertThat(format.open("a", file)).isEqualTo(CONTENT);
            assertThatThrownBy(() -> format.open("b", file)).isInstanceOf(BackupException.LostFile.class);
            for (int at = 0; at < file.length(); at++) {
                byte[] changed = file.toArray();
                changed[at]++;
                Stream.of(Bytes.wrap(changed), file.slice(0, at))
                        .forEach(corrupt -> assertThatThrownBy(() -> format.open("a", corrupt))
                                .isInstanceOf(BackupException.LostFile.class));
            }
        }
    }

    @Test
    void onlyTheRightKeyDecryptsAFile() {
        Bytes file = ENCRYPTED.seal("a", CONTENT.toArray());
        assertThat(new String(file.toArray(), StandardCharsets.ISO_8859_1)).doesNotContain("secret");
        assertThat(ENCRYPTED.seal("a", CONTENT.toArray())).isNotEqualTo(file);
        assertThatThrownBy(() -> PLAIN.open("a", file)).hasMessage("the backup is encrypted: set BACKUP_KEY_FILE");
        assertThatThrownBy(() -> new BackupFormatV1(Optional.of(CONTENT)).open("a", file))
                .hasMessageContaining("cannot decrypt");
        assertThatThrownBy(() -> ENCRYPTED.open("a", forged(file, 30))).hasMessageContaining("cannot decrypt");
        assertThatThrownBy(() -> ENCRYPTED.open("a", PLAIN.seal("a", CONTENT.toArray())))
                .hasMessageContaining("not encrypted");
    }

    @Test
    void aNewerFormatIsNotReportedAsCorruption() {
        assertThatThrownBy(() -> PLAIN.open(
                        "a", forged(PLAIN.seal("a", CONTENT.toArray(), BackupFormatV1.VERSION_WITH_POINT_SETTINGS), 4)))
                .isExactlyInstanceOf(BackupException.class)
                .hasMessageContaining("has format version 5");
    }

    @ParameterizedTest
    @CsvSource({"SHA256, 1, 00010204010305", "CRC16, 2, 0001020401030501"})
    void thePagesOfEarlierVersionsAreRead(Partitioner partitioner, byte version, String golden, @TempDir Path target) {
        Archive archive = Archive.at(target.toString(), BackupSecrets.NONE);
        archive.storage.create(List.of(Archive.CATALOG));
        String name = "catalog/0-1";
        var page = new CatalogPage(
                List.of(),
                List.of(new RestorePoint(1, 2, List.of(new LogPosition(3, 5)), partitioner, Optional.empty())));
        archive.storage.put(name, PLAIN.seal(name, HexFormat.of().parseHex(golden), version));

        assertThat(archive.page(name)).isEqualTo(page);
    }

    /** Increments one byte and fixes up the checksum. */
    private static Bytes forged(Bytes file, int at) {
        byte[] bytes = file.toArray();
        bytes[at]++;
        CRC32C crc = new CRC32C();
        crc.update('a');
        crc.update(bytes, 0, bytes.length - 4);
        ByteBuffer.wrap(bytes).putInt(bytes.length - 4, (int) crc.getValue());
        return Bytes.wrap(bytes);
    }
}
