package io.quorate.benchmarks.command;

import io.quorate.acceptance.harness.ToolCommand;
import io.quorate.benchmarks.load.Action;
import io.quorate.benchmarks.load.CodecFactory;
import io.quorate.benchmarks.load.LeaderMap;
import io.quorate.benchmarks.load.Load;
import io.quorate.benchmarks.load.LoadGenerator;
import io.quorate.benchmarks.load.LoadResult;
import io.quorate.benchmarks.load.MeasurementListener;
import io.quorate.benchmarks.load.ReadBackResult;
import io.quorate.benchmarks.load.Routing;
import io.quorate.benchmarks.load.Timing;
import io.quorate.benchmarks.stores.QuorateStore;
import io.quorate.benchmarks.wire.Content;
import io.quorate.benchmarks.wire.EtcdCodec;
import io.quorate.benchmarks.wire.HttpCodec;
import io.quorate.benchmarks.wire.RedisCodec;
import io.quorate.benchmarks.wire.Wait;
import io.quorate.platform.failure.ExitCode;
import io.quorate.platform.net.HostPort;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Option;

/** {@code quorate bench load}: generates load on a running store. */
@Command(
        name = "load",
        description = {
            "Fills a running store with keys, generates load, and verifies that no acknowledged write" + " was lost.",
            "The keys are key-000000000000 and so on; their values are overwritten."
        })
public final class LoadCommand extends ToolCommand {
    private static final int MAX_KEYS = 50_000_000;
    private static final int MAX_VALUE_BYTES = 1 << 20;

    enum Target {
        quorate,
        redis,
        etcd
    }

    enum Protocol {
        redis,
        http
    }

    @Option(
            names = "--target",
            paramLabel = "quorate|redis|etcd",
            description = "The kind of store. With redis, a write waits for one replica, unless --no-wait is given.")
    private Target target = Target.quorate;

    @Option(
            names = "--protocol",
            paramLabel = "redis|http",
            description = "How requests are sent to Quorate: the Redis protocol or HTTP. ")
    private Protocol protocol = Protocol.redis;

    @Option(
            names = "--at",
            paramLabel = "HOST:PORT,…",
            split = ",",
            showDefaultValue = Visibility.NEVER,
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
            showDefaultValue = Visibility.NEVER,
            description = "The workloads to run in order: put or get, each with its number"
                    + " of connections and pipeline depth.")
    private List<String> loads = new ArrayList<>();

    @Option(names = "--seconds", paramLabel = "S", description = "Seconds to measure.")
    private double seconds = 10;

    @Option(names = "--warm-up", paramLabel = "S", description = "Seconds of warm-up.")
    private double warmUp = 5;

    @Option(names = "--keys", paramLabel = "N", description = "The number of keys.")
    private int keys = 100_000;

    @Option(names = "--value-bytes", paramLabel = "N", description = "The size of each value.")
    private int valueBytes = 100;

    @Option(
            names = "--rate",
            paramLabel = "N",
            showDefaultValue = Visibility.NEVER,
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
        requireBetween("--keys", keys, 1, MAX_KEYS);
        requireBetween("--value-bytes", valueBytes, Content.STAMP_BYTES, MAX_VALUE_BYTES);
        requireBetween("--seconds", seconds, 0, 86_400);
        requireBetween("--warm-up", warmUp, 0, 3_600);
        requireAtLeast("--rate", rate, 0);
        if (seconds == 0) {
            throw usageError("--seconds must be positive.");
        }
        try {
            return loads.stream().map(Load::parse).toList();
        } catch (IllegalArgumentException invalid) {
            throw usageError(String.valueOf(invalid.getMessage()));
        }
    }

    private LoadGenerator generator() {
        Content content = new Content(valueBytes);
        CodecFactory codec = slots -> switch (target) {
            case quorate -> protocol == Protocol.http ? new HttpCodec(content) : new RedisCodec(content, Wait.NOTHING);
            case redis -> new RedisCodec(content, noWait ? Wait.NOTHING : Wait.REPLICA);
            case etcd -> new EtcdCodec(content, slots);
        };
        return LoadGenerator.over(routing(), codec, keys);
    }

    private Routing routing() {
        String controller = leadersOf;
        if (controller == null) {
            return Routing.any(addresses());
        }
        if (target != Target.quorate) {
            throw usageError("--leaders-of requires --target quorate.");
        }
        return LeaderMap.routing(controller, protocol == Protocol.redis ? QuorateStore.REDIS_OFFSET : 0, keys);
    }

    private List<InetSocketAddress> addresses() {
        if (at.isEmpty()) {
            throw usageError("Specify the store with --at HOST:PORT or --leaders-of http://HOST:PORT.");
        }
        return at.stream().map(this::address).toList();
    }

    private InetSocketAddress address(String text) {
        return HostPort.parse(text)
                .map(each -> new InetSocketAddress(each.host(), each.port()))
                .orElseThrow(() -> usageError("Invalid address '" + text + "': expected HOST:PORT."));
    }

    private static Duration duration(double inSeconds) {
        return Duration.ofMillis((long) (inSeconds * 1_000));
    }
}
