package io.quorate.benchmarks.command;

import io.quorate.benchmarks.load.Findings;
import io.quorate.benchmarks.load.Generator;
import io.quorate.benchmarks.load.Kind;
import io.quorate.benchmarks.load.LeaderMap;
import io.quorate.benchmarks.load.Load;
import io.quorate.benchmarks.load.LoadResult;
import io.quorate.benchmarks.load.Span;
import io.quorate.benchmarks.load.Spread;
import io.quorate.benchmarks.load.Timing;
import io.quorate.benchmarks.wire.Content;
import io.quorate.benchmarks.wire.Wait;
import io.quorate.cli.ExitCode;
import io.quorate.cli.command.Output;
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

/** {@code quorate bench load}: load on a store that runs already. */
@Command(
        name = "load",
        mixinStandardHelpOptions = true,
        description = {
            "Fills a running store with keys, puts load on it, and checks that every acknowledged write is" + " there.",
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
            paramLabel = "redis|http|client",
            description =
                    "How requests are sent to Quorate: the Redis protocol, HTTP, or the Java client. Default: redis.")
    private Protocol protocol = Protocol.redis;

    @Option(
            names = "--at",
            paramLabel = "HOST:PORT,…",
            split = ",",
            description = "The addresses of the store, which connections take in turn. For 'client', HTTP ports.")
    private List<String> at = new ArrayList<>();

    @Option(
            names = "--leaders-of",
            paramLabel = "URL",
            description =
                    "A controller of Quorate, instead of --at: each connection goes to the leader of its keys. The"
                            + " Redis port of a worker has to be 1000 below its HTTP port, as it is by default.")
    private @Nullable String leadersOf;

    @Option(
            names = "--load",
            paramLabel = "KIND:CONNECTIONSxDEPTH",
            split = ",",
            required = true,
            description =
                    "The loads, one after another: put, get, ycsb-a to ycsb-f, each with its number of connections"
                            + " and of requests in flight on each.")
    private List<String> loads = new ArrayList<>();

    @Option(
            names = "--seconds",
            paramLabel = "S",
            defaultValue = "10",
            description = "Seconds that are measured. Default: 10.")
    private double seconds;

    @Option(
            names = "--warm-up",
            paramLabel = "S",
            defaultValue = "5",
            description = "Seconds of warm-up before. Default: 5.")
    private double warmUp;

    @Option(names = "--keys", paramLabel = "N", defaultValue = "100000", description = "Default: 100000.")
    private int keys;

    @Option(names = "--value-bytes", paramLabel = "N", defaultValue = "100", description = "Default: 100.")
    private int valueBytes;

    @Option(
            names = "--rate",
            paramLabel = "N",
            defaultValue = "0",
            description = "Requests per second, sent at fixed times whatever the store does; latencies count from these"
                    + " times. Default: each connection sends its next request when it has an answer.")
    private double rate;

    @Option(names = "--no-wait", description = "Lets Redis answer a write before a replica has it.")
    private boolean noWait;

    @Option(names = "--no-fill", description = "Uses the keys of an earlier run.")
    private boolean noFill;

    @Override
    public Integer call() {
        List<Load> wanted = loads();
        Generator generator = generator();
        if (!noFill) {
            output.event("filling", "Filling %,d keys…".formatted(keys));
            generator.fill();
        }
        Timing timing = new Timing(duration(warmUp), duration(seconds), rate);
        boolean writes = !noFill;
        for (Load load : wanted) {
            LoadResult result = generator.run(load, timing, Span.UNHEARD);
            output.print(result.text(), result);
            writes |= load.kind().writes();
        }
        return writes ? readBack(generator) : ExitCode.OK;
    }

    private int readBack(Generator generator) {
        Findings findings = generator.readBack();
        output.print(findings.text(), findings);
        return findings.lost() == 0 ? ExitCode.OK : ExitCode.VIOLATION;
    }

    private List<Load> loads() {
        if (keys < 1 || keys > MAX_KEYS || valueBytes < Content.STAMP_BYTES || valueBytes > MAX_VALUE_BYTES) {
            throw wrong("--keys is from 1 to %d, --value-bytes from %d to %d."
                    .formatted(MAX_KEYS, Content.STAMP_BYTES, MAX_VALUE_BYTES));
        }
        if (!(seconds > 0 && seconds <= 86_400 && warmUp >= 0 && warmUp <= 3_600 && rate >= 0)) {
            throw wrong("--seconds is at most a day, --warm-up at most an hour, --rate is not negative.");
        }
        List<Load> wanted = parsed();
        boolean isRedis = target == Target.redis || (target == Target.quorate && protocol == Protocol.redis);
        if (isRedis && wanted.stream().anyMatch(load -> load.kind() == Kind.YCSB_E)) {
            throw wrong("The Redis protocol has no keys in order: ycsb-e needs --protocol http or client.");
        }
        return wanted;
    }

    private List<Load> parsed() {
        try {
            return loads.stream().map(Load::parse).toList();
        } catch (IllegalArgumentException noLoad) {
            throw wrong(String.valueOf(noLoad.getMessage()));
        }
    }

    private Generator generator() {
        Content content = new Content(valueBytes);
        if (target == Target.quorate && protocol == Protocol.client) {
            return Generator.throughClient(
                    addresses().stream()
                            .map(address -> "http://" + text(address))
                            .toList(),
                    content,
                    keys);
        }
        return Generator.over(spread(), target.wires(protocol, content, noWait ? Wait.NOTHING : Wait.REPLICA), keys);
    }

    private Spread spread() {
        String controller = leadersOf;
        if (controller == null) {
            return Spread.any(addresses());
        }
        if (target != Target.quorate) {
            throw wrong("--leaders-of is for Quorate alone.");
        }
        return LeaderMap.spread(controller, protocol.portOffset(), keys);
    }

    private List<InetSocketAddress> addresses() {
        if (at.isEmpty()) {
            throw wrong("Say where it is: --at HOST:PORT, or --leaders-of http://HOST:PORT.");
        }
        return at.stream().map(this::address).toList();
    }

    private InetSocketAddress address(String text) {
        int colon = text.lastIndexOf(':');
        if (colon < 1 || !text.substring(colon + 1).matches("\\d{1,5}")) {
            throw wrong("'" + text + "' is no HOST:PORT.");
        }
        return new InetSocketAddress(text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)) & 0xFFFF);
    }

    private static String text(InetSocketAddress address) {
        return address.getHostString() + ":" + address.getPort();
    }

    private static Duration duration(double wantedSeconds) {
        return Duration.ofMillis((long) (wantedSeconds * 1_000));
    }

    private ParameterException wrong(String why) {
        return new ParameterException(spec.commandLine(), why);
    }
}
