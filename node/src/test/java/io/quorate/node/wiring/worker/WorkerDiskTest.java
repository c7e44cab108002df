package io.quorate.node.wiring.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.cluster.Member;
import io.quorate.core.port.ReplicaMeta;
import io.quorate.node.access.StartupGate;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.Role;
import io.quorate.node.config.TestConfigs;
import io.quorate.node.directory.DataDirectory;
import io.quorate.node.directory.TestDirectories;
import io.quorate.node.wiring.NodeContext;
import io.quorate.node.wiring.NodeLink;
import io.quorate.storage.log.LogListener;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WorkerDiskTest {
    private static final LogListener NOBODY = new LogListener() {
        @Override
        public void durable(long sequence) {}

        @Override
        public void failed(Throwable cause) {
            throw new IllegalStateException(cause);
        }
    };

    private static WorkerDisk open(Path directory) throws Exception {
        return WorkerDisk.open(options(directory), NOBODY);
    }

    static WorkerOptions options(Path directory) throws Exception {
        return options(DataDirectory.of(directory, Role.WORKER));
    }

    private static WorkerOptions options(DataDirectory directory) throws Exception {
        NodeConfig config =
                TestConfigs.of(Role.WORKER, Map.of("ID", "w1", "MEMORY", "16MiB", "CONTROLLER", "http://127.0.0.1:1"));
        NodeContext node = new NodeContext(
                config,
                directory,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                new StartupGate(),
                new NodeLink());
        return WorkerOptions.ofLoops(node, 1).getFirst();
    }

    @Test
    void aWorkerWithACorruptStoreQuarantinesItAndStartsEmpty(@TempDir Path directory) throws Exception {
        WorkerDisk first = open(directory);
        Member before = first.member();
        first.store.write(ReplicaMeta.dropped(3, 0, 7), List.of());
        first.close();
        Path own = directory.resolve(".quorate");
        try (Stream<Path> files = Files.list(own.resolve("rocksdb"))) {
            for (Path manifest :
                    files.filter(file -> file.toString().contains("MANIFEST")).toList()) {
                Files.writeString(manifest, "damaged");
            }
        }

        WorkerDisk second = open(directory);

        assertThat(second.member().worker()).isEqualTo("w1");
        assertThat(second.member()).isNotEqualTo(before);
        assertThat(second.store.replicas()).isEmpty();
        second.close();
        try (Stream<Path> files = Files.list(own)) {
            assertThat(files.filter(file -> file.toString().contains("aside-" + before.disk())))
                    .singleElement()
                    .satisfies(aside -> assertThat(aside.resolve("rocksdb").resolve("CURRENT"))
                            .exists());
        }
    }

    @Test
    void theQuarantineOfANodeLeavesEverythingButItsWorkersData(@TempDir Path root) throws Exception {
        String others =
                "secret dump.rdb .quorate/node .quorate/generation-3 .quorate/metadata/peers .quorate/predecessor"
                        + " .quorate/audit.log .quorate/controller-audit.log.1 .quorate/aside-metadata-7/peers";
        TestDirectories.files(root, others + " .quorate/keys/key");
        DataDirectory directory = TestDirectories.node(root);
        assertThat(WorkerDisk.hasBeenUsed(directory)).isFalse();

        WorkerDisk disk = WorkerDisk.open(options(directory), NOBODY);
        disk.close();
        disk.quarantine();

        assertThat(Stream.of(others.split(" ")).map(root::resolve)).allMatch(Files::exists);
        assertThat(List.of(directory.identity(), directory.log(), directory.keys()))
                .noneMatch(Files::exists);
        assertThat(WorkerDisk.hasBeenUsed(directory)).isTrue();
    }
}
