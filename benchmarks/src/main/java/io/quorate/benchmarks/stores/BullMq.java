package io.quorate.benchmarks.stores;

import io.quorate.acceptance.harness.ChildProcess;
import io.quorate.acceptance.harness.Unchecked;
import io.quorate.benchmarks.load.LoadResult;
import io.quorate.benchmarks.load.LostWriteException;
import io.quorate.benchmarks.load.MeasurementListener;
import io.quorate.benchmarks.load.Timing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A Node.js process that adds BullMQ jobs and runs them. It reports in lines of JSON, and adds jobs until the file
 * {@code stop} appears. See {@code bullmq-load.cjs}.
 */
public final class BullMq implements AutoCloseable {
    private static final Program NODE = new Program("Node.js", "node", "nodejs");
    private static final Program NPM = new Program("npm", "npm", "npm");
    private static final String SCRIPT = "bullmq-load.cjs";
    private static final JsonMapper JSON = new JsonMapper();
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** Each measurement starts a new process, whose JIT compiler needs this time. */
    private static final Duration MIN_WARM_UP = Duration.ofSeconds(3);

    private final ChildProcess process;

    /** @param settings see the script */
    public BullMq(Workspace workspace, Map<String, Object> settings) {
        String node = NODE.path().toString();
        Path script = Unchecked.io(() -> install(workspace));
        process = workspace.start("bullmq", List.of(node, script.toString(), JSON.writeValueAsString(settings)));
    }

    /** Starts to add jobs at a modest rate. The producer and the consumer connect to different workers. */
    public static BullMq paced(Workspace workspace, List<Integer> ports, int perSecond) {
        BullMq jobs = new BullMq(workspace, Map.of("ports", ports, "perSecond", perSecond));
        jobs.awaitAcknowledged(1);
        return jobs;
    }

    /** Measures the rate of completed jobs. The producer and the consumer connect to the first server. */
    static LoadResult measure(Workspace workspace, Store store, Timing timing, MeasurementListener listener) {
        Map<String, Object> settings = Map.of(
                "ports", List.of(store.address(1).getPort()),
                "warmUpMillis", Math.max(MIN_WARM_UP.toMillis(), timing.warmUp().toMillis()),
                "measuredMillis", timing.measured().toMillis());
        try (BullMq jobs = new BullMq(workspace, settings)) {
            jobs.await("measuring");
            listener.onStart();
            JsonNode measured = jobs.await("measured");
            listener.onEnd();
            Result result = jobs.finish();
            if (result.lost() > 0) {
                throw new LostWriteException("%,d acknowledged jobs never ran.".formatted(result.lost()));
            }
            double seconds = measured.path("seconds").asDouble();
            long completed = measured.path("completed").asLong();
            LoadResult.Latency latency = JSON.treeToValue(measured.path("latency"), LoadResult.Latency.class);
            return new LoadResult(
                    "bullmq",
                    seconds,
                    completed,
                    completed / seconds,
                    result.errors(),
                    0,
                    latency,
                    result.firstError());
        }
    }

    /** Installs the BullMQ version of the acceptance tests in the build directory, and returns the script. */
    private static Path install(Workspace workspace) throws IOException {
        Path repository = QuorateStore.script().resolve("../../../../..").normalize();
        Path sources = repository.resolve("acceptance/src/test/programs");
        Path target = repository.resolve("benchmarks/target/npm");
        Path installed = target.resolve("installed.json");
        Path manifest = Files.createDirectories(target).resolve("package.json");
        Files.copy(sources.resolve("package.json"), manifest, StandardCopyOption.REPLACE_EXISTING);
        if (!Files.exists(installed) || Files.mismatch(manifest, installed) >= 0) {
            List<String> command = List.of(
                    NPM.path().toString(),
                    "install",
                    "--prefix=" + target,
                    "--no-package-lock",
                    "--no-audit",
                    "--no-fund",
                    "--ignore-scripts");
            workspace.start("npm", command).awaitSuccess(TIMEOUT);
            Files.copy(manifest, installed, StandardCopyOption.REPLACE_EXISTING);
        }
        return Files.copy(sources.resolve(SCRIPT), target.resolve(SCRIPT), StandardCopyOption.REPLACE_EXISTING);
    }

    /**
     * The outcome of the jobs.
     *
     * @param acknowledged the jobs whose {@code add} succeeded
     * @param lost the acknowledged jobs that had not run when the queue was empty
     * @param duplicates the runs of a job after its first
     * @param errors the errors that BullMQ reported, including lost connections
     * @param longestGapSeconds the longest time in which no job was acknowledged
     */
    public record Result(
            long acknowledged, long lost, long duplicates, long errors, String firstError, double longestGapSeconds) {}

    /**
     * Waits until jobs are being acknowledged and at least this many were acknowledged.
     *
     * @return the ports to which the process is connected, beginning with the producer's
     */
    public List<Integer> awaitAcknowledged(long count) {
        long needed = Math.max(count, await("progress").path("acknowledged").asLong() + 1);
        process.await(TIMEOUT, () -> await("progress").path("acknowledged").asLong() >= needed);
        return await("progress")
                .path("ports")
                .valueStream()
                .map(JsonNode::asInt)
                .toList();
    }

    /** Stops adding jobs, and waits until the queue is empty. */
    public Result finish() {
        Unchecked.io(() -> Files.createFile(process.directory().resolve("stop")));
        process.awaitSuccess(TIMEOUT);
        return JSON.treeToValue(await("result"), Result.class);
    }

    /** Waits for a complete line {@code EVENT JSON}, and returns the JSON of the last one. */
    private JsonNode await(String event) {
        process.await(TIMEOUT, () -> last(event).isPresent());
        return JSON.readTree(last(event).orElseThrow().substring(event.length()));
    }

    private Optional<String> last(String event) {
        String output = process.output();
        return output.substring(0, output.lastIndexOf('\n') + 1)
                .lines()
                .filter(line -> line.startsWith(event + " "))
                .reduce((earlier, later) -> later);
    }

    @Override
    public void close() {
        process.close();
    }
}
