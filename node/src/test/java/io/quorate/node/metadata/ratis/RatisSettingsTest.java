package io.quorate.node.metadata.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.metadata.ControllerPeer;
import io.quorate.node.metadata.MetadataLogLimits;
import io.quorate.node.metadata.MetadataLogSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys.Rpc;
import org.junit.jupiter.api.Test;

class RatisSettingsTest {
    @Test
    void theElectionTimeoutIsLongButTheFirstOneIsShort() {
        List<ControllerPeer> peers = IntStream.rangeClosed(1, 3)
                .mapToObj(number -> new ControllerPeer("c" + number, "127.0.0.1", 9_000 + number))
                .toList();
        RaftProperties properties = RatisSettings.of(
                new MetadataLogSettings(
                        "c1",
                        peers,
                        "group",
                        Path.of("unused"),
                        "127.0.0.1",
                        MetadataLogLimits.SNAPSHOT_EVERY_ENTRIES,
                        MetadataLogLimits.ELECTION_TIMEOUT_MILLIS,
                        false,
                        false),
                Path.of("unused"),
                false);

        assertThat(Rpc.timeoutMin(properties).toLong(TimeUnit.MILLISECONDS)).isGreaterThanOrEqualTo(1_000);
        assertThat(Rpc.firstElectionTimeoutMax(properties).toLong(TimeUnit.MILLISECONDS))
                .isLessThanOrEqualTo(600);
    }

    @Test
    void aJoiningControllerDoesNotUseTheSingleNodeTimeout() {
        Path unused = Path.of("unused");
        List<ControllerPeer> self = List.of(new ControllerPeer("c4", "127.0.0.1", 9_000));

        RaftProperties properties = RatisSettings.of(
                new MetadataLogSettings(
                        "c4",
                        self,
                        "group",
                        unused,
                        "127.0.0.1",
                        MetadataLogLimits.SNAPSHOT_EVERY_ENTRIES,
                        MetadataLogLimits.ELECTION_TIMEOUT_MILLIS,
                        true,
                        false),
                unused,
                true);

        assertThat(Rpc.firstElectionTimeoutMin(properties)).isEqualTo(Rpc.timeoutMin(properties));
    }
}
