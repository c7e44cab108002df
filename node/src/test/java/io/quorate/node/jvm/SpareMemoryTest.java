package io.quorate.node.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("NullAway.Init")
class SpareMemoryTest {
    private static final long MIB = 1 << 20;

    /** Of a process with 1,024 MiB and a heap of 300. */
    private static final long RESERVE = 16 + 64 + 100;

    @TempDir
    Path root;

    @BeforeEach
    void describeALargeMachine() throws IOException {
        uses(400);
        write("proc/meminfo", "MemTotal: 9000000 kB\nMemFree: 1 kB\nMemAvailable:    8000000 kB\n");
        write("proc/self/cgroup", "0::/\n");
    }

    @Test
    void itFollowsWhatTheProcessUses() throws IOException {
        SpareMemory spare = open();
        assertThat(spare.bytes()).isEqualTo((624 + 64 - RESERVE) * MIB);

        uses(1_000);

        assertThat(spare.bytes()).isEqualTo((24 + 64 - RESERVE) * MIB);
    }

    @Test
    void otherProcessesOfTheMachineReduceIt() throws IOException {
        write(
                "proc/meminfo",
                "MemTotal: 9000000 kB\nMemAvailable: 307200 kB\nCommitLimit: 409600 kB\nCommitted_AS: 204800 kB\n");
        assertThat(open().bytes()).isEqualTo((300 - RESERVE) * MIB);

        write("proc/sys/vm/overcommit_memory", "2\n");
        assertThat(open().bytes()).isEqualTo((200 - RESERVE) * MIB);
    }

    @Test
    void theLimitOfAnAncestorGroupAppliesWithoutItsPageCache() throws IOException {
        write("proc/self/cgroup", "0::/pod/node\n");
        write("sys/fs/cgroup/pod/node/memory.max", "max\n");
        write("sys/fs/cgroup/pod/memory.max", 1_000 * MIB + "\n");
        write("sys/fs/cgroup/pod/memory.current", 990 * MIB + "\n");
        write(
                "sys/fs/cgroup/pod/memory.stat",
                "anon 1\ninactive_file %d\nactive_file %d\n".formatted(200 * MIB, 40 * MIB));

        assertThat(open().bytes()).isEqualTo((250 - RESERVE) * MIB);
    }

    @Test
    void aContainerOfTheFirstVersionFindsItsGroupAtTheRoot() throws IOException {
        write("proc/self/cgroup", "5:cpu,cpuacct:/docker/1\n4:memory:/docker/1\n");
        write("sys/fs/cgroup/memory/memory.limit_in_bytes", 1_000 * MIB + "\n");
        write("sys/fs/cgroup/memory/memory.usage_in_bytes", 900 * MIB + "\n");
        write(
                "sys/fs/cgroup/memory/memory.stat",
                "cache 1\nactive_file 1\ntotal_inactive_file %d\ntotal_active_file 0\n".formatted(200 * MIB));

        assertThat(open().bytes()).isEqualTo((300 - RESERVE) * MIB);
    }

    @Test
    void nothingIsSpareIfAFigureIsUnknown() throws IOException {
        write("proc/self/status", "Name: java\nVmSize: 1 kB\n");
        assertThat(open().bytes()).isNegative();

        Files.delete(root.resolve("proc/self/status"));
        assertThat(open().bytes()).isNegative();
    }

    private SpareMemory open() {
        return new SpareMemory(root, 1_024 * MIB, () -> 300 * MIB);
    }

    private void uses(long mebibytes) throws IOException {
        write("proc/self/status", "Name:\tjava\nVmRSS:\t  %d kB\nRssFile:\t 5 kB\n".formatted(mebibytes << 10));
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text);
    }
}
