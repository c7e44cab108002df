package io.quorate.node.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.quorate.core.cluster.Durability;
import io.quorate.core.cluster.SizeLimit.Policy;
import io.quorate.node.config.MemberConfig.Parameters;
import io.quorate.node.config.Role;
import io.quorate.node.config.TestConfigs;
import io.quorate.node.directory.NodeState.Section;
import io.quorate.node.directory.TestDirectories;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterParametersTest {
    private static final Map<String, String> CACHE =
            Map.of("MAXMEMORY", "2MiB", "MAXMEMORY_POLICY", "allkeys-lru", "NOTIFY_KEYSPACE_EVENTS", "Ex");

    @TempDir
    Path directory;

    private long maxBytes;
    private Policy policy = Policy.NOEVICTION;
    private String flags = "";
    private Durability durability = Durability.DURABLE;

    private Parameters apply(Parameters change) {
        maxBytes = change.maxBytes().orElse(maxBytes);
        policy = change.policy().orElse(policy);
        flags = change.eventFlags().orElse(flags);
        durability = change.durability().orElse(durability);
        return new Parameters(Optional.of(maxBytes), Optional.of(policy), Optional.of(flags), Optional.of(durability));
    }

    private ClusterParameters node(boolean isFounder, Map<String, String> environment) throws Exception {
        return new ClusterParameters(
                TestConfigs.of(Role.NODE, environment).member().parameters(),
                TestDirectories.state(directory),
                isFounder);
    }

    private String start(boolean isFounder, Map<String, String> environment) throws Exception {
        node(isFounder, environment).applyTo(this::apply);
        return maxBytes + " " + policy.label() + " " + flags;
    }

    @Test
    void aRestartKeepsALaterConfigSetUntilThatSettingIsEdited() throws Exception {
        assertThat(start(true, CACHE)).isEqualTo("2097152 allkeys-lru xE");
        maxBytes = 5_000_000;
        policy = Policy.VOLATILE_TTL;

        assertThat(start(true, CACHE)).isEqualTo("5000000 volatile-ttl xE");
        assertThat(start(true, Map.of("MAXMEMORY", "100", "MAXMEMORY_POLICY", "allkeys-lru")))
                .isEqualTo("1048576 volatile-ttl ");
        assertThat(start(true, Map.of())).isEqualTo("0 noeviction ");
    }

    @Test
    void aNodeThatJoinsChangesNothingUntilItsSettingsAreEdited() throws Exception {
        assertThat(start(false, CACHE)).isEqualTo("0 noeviction ");
        assertThat(start(false, CACHE)).isEqualTo("0 noeviction ");
        assertThat(start(false, Map.of("MAXMEMORY", "3MiB"))).isEqualTo("3145728 noeviction ");
    }

    @Test
    void theDurabilityFollowsTheLatestChange() throws Exception {
        Map<String, String> relaxed = Map.of("DURABILITY", "relaxed");
        start(true, relaxed);
        assertThat(durability).isEqualTo(Durability.RELAXED);

        durability = Durability.DURABLE;
        start(true, relaxed);
        assertThat(durability).isEqualTo(Durability.DURABLE);

        durability = Durability.RELAXED;
        start(true, Map.of());
        assertThat(durability).isEqualTo(Durability.DURABLE);
    }

    @Test
    void anEditThatFailedIsRepeated() throws Exception {
        assertThatIOException()
                .isThrownBy(() -> node(true, CACHE).applyTo(_ -> {
                    throw new IOException("no controller");
                }));

        assertThat(start(true, CACHE)).isEqualTo("2097152 allkeys-lru xE");
    }

    @Test
    void theFieldsNeverChangeAndUnreadableOnesAreNoEdit() throws Exception {
        var golden = Map.of("maxmemory", "2097152", "maxmemory-policy", "allkeys-lru", "notify-keyspace-events", "xE");
        start(true, CACHE);
        assertThat(TestDirectories.state(directory).get(Section.PARAMETERS)).contains(golden);

        TestDirectories.state(directory).put(Section.PARAMETERS, Map.of("maxmemory", "7", "maxmemory-policy", ""));
        maxBytes = 5_000_000;
        assertThat(start(true, CACHE)).startsWith("5000000 ");
        assertThat(TestDirectories.state(directory).get(Section.PARAMETERS)).contains(golden);
    }
}
