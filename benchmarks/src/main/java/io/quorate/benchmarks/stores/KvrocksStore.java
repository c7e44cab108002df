package io.quorate.benchmarks.stores;

import io.quorate.acceptance.harness.ChildProcess;
import io.quorate.benchmarks.wire.Wait;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** One Kvrocks server. */
public final class KvrocksStore {
    private static final Program KVROCKS = new Program("Kvrocks", "kvrocks", "kvrocks");
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(60);

    private KvrocksStore() {}

    public static Store start(Workspace workspace, boolean syncsWrites) {
        Path program = KVROCKS.found()
                .orElseThrow(() -> new IllegalStateException("kvrocks is not on the PATH. conda-forge has it."));
        int port = workspace.ports().take(1);
        ChildProcess process = workspace.start(
                "kvrocks",
                List.of(
                        program.toString(),
                        "--bind",
                        "127.0.0.1",
                        "--port",
                        Integer.toString(port),
                        "--dir",
                        "data",
                        "--rocksdb.write_options.sync",
                        syncsWrites ? "yes" : "no"));
        process.await(READY_TIMEOUT, () -> RedisStore.probe(port, "PING").equals("+PONG"));
        return ExternalStore.ofRedis(workspace, KVROCKS.text(), List.of(process), port, Wait.NOTHING);
    }
}
