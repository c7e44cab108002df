package io.quorate.storage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.access.AccessRules;
import io.quorate.core.access.AccessRules.User;
import io.quorate.core.cluster.RedisConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LabelUsersTest {
    /** An earlier release would read the two hashes as one. */
    @Test
    void aBackupHasNoOldPasswords(@TempDir Path target) {
        Archive archive = Archive.at(target.toString(), BackupSecrets.NONE);
        AccessRules rules = AccessRules.NONE.withUser("ann", new User("new", "old", List.of()));

        archive.claim(new Archive.Label(new UUID(7, 7), 0, rules, RedisConfig.NONE));

        assertThat(archive.label().access().users()).containsEntry("ann", new User("new", List.of()));
    }
}
