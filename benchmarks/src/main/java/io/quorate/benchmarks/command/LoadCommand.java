package io.quorate.benchmarks.command;

import io.quorate.benchmarks.load.Action;
import io.quorate.benchmarks.load.LeaderMap;
import io.quorate.benchmarks.load.Load;
import io.quorate.benchmarks.load.LoadGenerator;
import io.quorate.benchmarks.load.LoadResult;
import io.quorate.benchmarks.load.MeasurementListener;
import io.quorate.benchmarks.load.ReadBackResult;
import io.quorate.benchmarks.load.Routing;
import io.quorate.benchmarks.load.Timing;
import io.quorate.benchmarks.wire.Content;
import io.quorate.benchmarks.wire.Wait;
import io.quorate.cli.command.Output;
import io.quorate.platform.failure.ExitCode;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code quorate bench load}: generates load on a running store. */
@Command(
        name = "load",
        mixinStandardHelpOptions = true,
        description = {
            "Fills a running store with keys, generates load, and verifies that no acknowledged write" + " was lost.",
            "The keys are key-000000000000 and so on; their values are overwritten."
        })
public final class LoadCommand implements Callable<Integer> {
    private static final int MAX_KEYS = 50_000_000;
    private static final int MAX_VALUE_BYTES = 1 << 20;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private Output output = new Output();

    @Option(
            names = "--target",
            paramLabel = "quorate|redis|etcd",
            defaultValue = "quorate",
            description = "The kind of store. With redis, a write waits for one replica, unless --no-wait is given."
                    + " Default: quorate.")
    private Target target = Target.quorate;

    @Option(
            names = "--protocol",
            paramLabel = "redis|http",
            description = "How requests are sent to Quorate: the Redis protocol or HTTP. Default: redis.")
    private Protocol protocol = Protocol.redis;

    @Option(
            names = "--at",
            paramLabel = "HOST:PORT,…",
            split = ",",
            description = "The addresses of the store, used round-robin.")
    private List<String> at = new ArrayList<>();

    @Option(
            names = "--leaders-of",
            paramLabel = "URL",
            description = "The URL of a Quorate controller, instead of --at. Each connection goes directly to"
                    + " the leader of its keys. Each worker's Redis port must be 1000 below its HTTP port"
                    + " (the default).")
    private @Nullable String leadersOf;

    @Option(
            names = "--load",
            paramLabel = "KIND:CONNECTIONSxDEPTH",
            split = ",",
            required = true,
            description = "The workloads to run in order: put or get, each with its number"
                    + " of connections and pipeline depth.")
    private List<String> loads = new ArrayList<>();

    @Option(
            names = "--seconds",
            paramLabel = "S",
            defaultValue = "10",
            description = "Seconds to measure. Default: 10.")
    private double seconds;

    @Option(names = "--warm-up", paramLabel = "S", defaultValue = "5", description = "Seconds of warm-up. Default: 5.")
    private double warmUp;

    @Option(
            names = "--keys",
            paramLabel = "N",
            defaultValue = "100000",
            description = "The number of keys. Default: 100000.")
    private int keys;

    @Option(
            names = "--value-bytes",
            paramLabel = "N",
            defaultValue = "100",
            description = "The size of each value. Default: 100.")
    private int valueBytes;

    @Option(
            names = "--rate",
            paramLabel = "N",
            defaultValue = "0",
            description = "Requests per second in an open loop; latency is measured from each request's scheduled"
                    + " time. Default: a closed loop, in which each response triggers the next request.")
    private double rate;

    @Option(names = "--no-wait", description = "Lets Redis acknowledge a write before a replica has it.")
    private boolean noWait;

    @Option(names = "--no-fill", description = "Uses the keys of an earlier run.")
    private boolean noFill;

    @Override
    public Integer call() {
        List<Load> workloads = loads();
        LoadGenerator generator = generator();
        if (!noFill) {
            output.event("filling", "Filling %,d keys…".formatted(keys));
            generator.fill();
        }
        Timing timing = new Timing(duration(warmUp), duration(seconds), rate);
        boolean writes = !noFill;
        for (Load load : workloads) {
            LoadResult result = generator.run(load, timing, MeasurementListener.NONE);
            output.print(result.text(), result);
            writes |= load.kind() == Action.PUT;
        }
        return writes ? readBack(generator) : ExitCode.OK;
    }

    private int readBack(LoadGenerator generator) {
        ReadBackResult result = generator.readBack();
        output.print(result.text(), result);
        return result.lost() == 0 ? ExitCode.OK : ExitCode.VIOLATION;
    }

    private List<Load> loads() {
        if (keys < 1 || keys > MAX_KEYS || valueBytes < Content.STAMP_BYTES || valueBytes > MAX_VALUE_BYTES) {
            throw usageError("--keys must be between 1 and %d, and --value-bytes between %d and %d."
                    .formatted(MAX_KEYS, Content.STAMP_BYTES, MAX_VALUE_BYTES));
        }
        if (!(seconds > 0 && seconds <= 86_400 && warmUp >= 0 && warmUp <= 3_600 && rate >= 0)) {
            throw usageError("--seconds must be positive and at most 86400, --warm-up between 0 and 3600, and --rate at"
                    + " least 0.");
        }
        try {
            return loads.stream().map(Load::parse).toList();
        } catch (IllegalArgumentException invalid) {
            throw usageError(String.valueOf(invalid.getMessage()));
        }
    }

    private LoadGenerator generator() {
        Content content = new Content(valueBytes);
        return LoadGenerator.over(
                routing(), target.codecFactory(protocol, content, noWait ? Wait.NOTHING : Wait.REPLICA), keys);
    }

    private Routing routing() {
        String controller = leadersOf;
        if (controller == null) {
            return Routing.any(addresses());
        }
        if (target != Target.quorate) {
            throw usageError("--leaders-of requires --target quorate.");
        }
        return LeaderMap.routing(controller, protocol.portOffset(), keys);
    }

    private List<InetSocketAddress> addresses() {
        if (at.isEmpty()) {
            throw usageError("Specify the store with --at HOST:PORT or --leaders-of http://HOST:PORT.");
        }
        return at.stream().map(this::address).toList();
    }

    private InetSocketAddress address(String text) {
        int colon = text.lastIndexOf(':');
        if (colon < 1 || !text.substring(colon + 1).matches("\\d{1,5}")) {
            throw usageError("Invalid address '" + text + "': expected HOST:PORT.");
        }
        return new InetSocketAddress(text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)) & 0xFFFF);
    }

    private static Duration duration(double inSeconds) {
        return Duration.ofMillis((long) (inSeconds * 1_000));
    }

    private ParameterException usageError(String message) {
        return new ParameterException(spec.commandLine(), message);
    }
}
