package io.quorate.cli.command.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class BackupCheckTest {
    private static Optional<String> fault(String json) {
        return BackupCommands.Status.checkFailure(new JsonMapper().readTree(json.replace('\'', '"')), 60_000);
    }

    @Test
    void onlyARunningBackupWithARecentRestorePointAndNoProblemPasses() {
        assertThat(fault("{'backup':{'newest':'t','lagMillis':60000},'problems':[]}"))
                .isEmpty();

        assertThat(fault("{'backup':{'newest':'t','lagMillis':60001},'problems':[]}")
                        .orElseThrow())
                .contains("more than 60 s old");
        assertThat(fault("{'backup':{'newest':'t','lagMillis':0},'problems':['a full disk']}")
                        .orElseThrow())
                .contains("a full disk");
        assertThat(fault("{'backup':{'lagMillis':0},'problems':[]}").orElseThrow())
                .contains("no restore point");
        assertThat(fault("{'problems':[]}").orElseThrow()).contains("no backup is running");
    }
}
