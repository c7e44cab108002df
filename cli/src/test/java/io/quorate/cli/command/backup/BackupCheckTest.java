package io.quorate.cli.command.backup;

import static io.quorate.cli.command.AdminSamples.parse;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.http.controller.AdminApi;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BackupCheckTest {
    private static Optional<String> fault(String json) {
        return BackupCommands.Status.checkFailure(parse(json.replace('\'', '"'), AdminApi.BackupStatus.class), 60_000);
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
