package io.quorate.benchmarks.stores;

import io.quorate.acceptance.harness.ChildProcess;
import io.quorate.acceptance.harness.SystemCommand;
import io.quorate.acceptance.harness.Unchecked;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** One PostgreSQL server with enough memory to cache a table and to build an index of it. */
public final class PostgresServer implements AutoCloseable {
    private static final Program POSTGRES = new Program("PostgreSQL", "postgres", "postgresql");
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(60);
    private static final long SPARE_MEBIBYTES = 128;

    /** PostgreSQL refuses to run as root, so root runs it as the user nobody. */
    private static final int NOBODY = 65_534;

    private final int port;
    private final ChildProcess process;

    /** @param tableBytes the size of the values in the table */
    public PostgresServer(Workspace workspace, long tableBytes) {
        Path program = POSTGRES.found()
                .orElseThrow(() -> new IllegalStateException(
                        "postgres is not on the PATH. conda-forge has it, in the packages postgresql and pgvector."));
        String data = Unchecked.io(() -> createDataDirectory(workspace)).toString();
        workspace
                .start(
                        "initdb",
                        command(
                                program.resolveSibling("initdb"),
                                "-D",
                                data,
                                "--username=bench",
                                "--auth=trust",
                                "--no-locale",
                                "--no-sync"))
                .awaitSuccess(READY_TIMEOUT);
        long buildMebibytes = 2 * (tableBytes >> 20) + SPARE_MEBIBYTES;
        port = workspace.ports().take(1);
        process = workspace.start(
                "postgres",
                command(
                        program,
                        "-D",
                        data,
                        "--listen_addresses=127.0.0.1",
                        "--port=" + port,
                        "--unix_socket_directories=",
                        "--shared_buffers=" + 2 * buildMebibytes + "MB",
                        "--maintenance_work_mem=" + buildMebibytes + "MB",
                        // A parallel build would otherwise need that much of /dev/shm, which is small in a container.
                        "--min_dynamic_shared_memory=" + (buildMebibytes + SPARE_MEBIBYTES) + "MB",
                        "--max_parallel_maintenance_workers="
                                + Runtime.getRuntime().availableProcessors(),
                        "--max_wal_size=16GB",
                        "--plan_cache_mode=force_generic_plan",
                        "--enable_seqscan=off",
                        "--jit=off"));
        process.await(READY_TIMEOUT, () -> process.output().contains("ready to accept connections"));
    }

    private static Path createDataDirectory(Workspace workspace) throws IOException {
        Path data = Files.createDirectory(workspace.directory().resolve("postgres-data"));
        if (SystemCommand.isRoot()) {
            Files.setAttribute(data, "unix:uid", NOBODY);
            Files.setPosixFilePermissions(workspace.directory(), PosixFilePermissions.fromString("rwx--x--x"));
        }
        return data;
    }

    private static List<String> command(Path program, String... arguments) {
        List<String> command = new ArrayList<>();
        if (SystemCommand.isRoot()) {
            Collections.addAll(command, "setpriv", "--reuid=" + NOBODY, "--regid=" + NOBODY, "--clear-groups");
        }
        command.add(program.toString());
        Collections.addAll(command, arguments);
        return command;
    }

    /** Returns a connection that prepares statements at their first use, and sends their parameters in binary. */
    public Connection connect() {
        try {
            return DriverManager.getConnection(
                    "jdbc:postgresql://127.0.0.1:%d/postgres?user=bench&sslmode=disable&prepareThreshold=-1"
                            .formatted(port));
        } catch (SQLException e) {
            throw new IllegalStateException("Cannot connect to PostgreSQL: " + e.getMessage(), e);
        }
    }

    public String version() {
        return POSTGRES.text();
    }

    @Override
    public void close() {
        process.close();
    }
}
