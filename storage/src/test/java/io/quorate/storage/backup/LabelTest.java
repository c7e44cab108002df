package io.quorate.storage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.access.AccessRules;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.key.Database;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LabelTest {
    private static final UUID CLUSTER = new UUID(7, 7);
    private static final RedisConfig REDIS = RedisConfig.NONE
            .withProfile(true)
            .with(new SizeLimit(new Database(1), 1 << 20, SizeLimit.Policy.VOLATILE_TTL));
    private static final String VERSION_3 =
            "5142414b03000000003328b52ffd203375010054020000010561646d696e030677726974653a076d6f6e69746f720000011001010101808040070200738e46002c4f30f4b8";

    @Test
    void aLabelHasVersion3(@TempDir Path target) throws IOException {
        Archive archive = Archive.at(target.toString(), BackupSecrets.NONE);
        Path file = target.resolve(Archive.LABELS, CLUSTER.toString());
        archive.claim(new Archive.Label(CLUSTER, 0, AccessRules.NONE, RedisConfig.NONE));
        assertThat(BackupFormatV1.version(Bytes.wrap(Files.readAllBytes(file)))).isEqualTo(3);
        archive.write(new Archive.Label(CLUSTER, 0, AccessRules.NONE, REDIS));
        assertThat(archive.redisConfig()).contains(REDIS);

        byte[] golden = HexFormat.of().parseHex(VERSION_3);
        Files.write(file, golden);
        assertThat(archive.redisConfig()).contains(REDIS);
        golden[golden.length / 2] ^= 1;
        Files.write(file, golden);
        assertThat(archive.redisConfig()).isEmpty();
    }
}
