package io.quorate.node.telemetry;

import com.sun.management.OperatingSystemMXBean;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.jvm.ClassLoaderMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.quorate.core.cluster.Software;
import io.quorate.node.telemetry.CommandLatencies.Series;
import io.quorate.platform.net.DescriptorBudget;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/** The metrics registry of one node; thread-safe. */
public final class Telemetry implements AutoCloseable {
    private static final Duration[] BUCKETS = LongStream.of(1, 2, 5, 10, 25, 50, 100, 250, 500, 1_000, 2_500)
            .mapToObj(Duration::ofMillis)
            .toArray(Duration[]::new);

    private final PrometheusMeterRegistry registry;
    private final Tags tags;
    private final ConcurrentHashMap<Request, Timer> requests = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<String, Map<String, Series>> commands = new ConcurrentHashMap<>();
    private final CommandLatencies latencies;
    private final AtomicBoolean scraped;

    /** The labels of a request timer. Their cardinality is bounded, because they never contain a key. */
    private record Request(String route, String method, int status) {}

    /** @param software exported as {@code quorate_build_info} */
    public Telemetry(Software software) {
        this(
                new PrometheusMeterRegistry(PrometheusConfig.DEFAULT),
                Tags.empty(),
                new CommandLatencies(BUCKETS),
                new AtomicBoolean());
        registry.getPrometheusRegistry().register(latencies);
        Gauge.builder("quorate.build.info", () -> 1)
                .description("Always 1; the labels give the version and feature level.")
                .tags("version", software.version(), "level", Integer.toString(software.level()))
                .register(registry);
        clientConnections(DescriptorBudget.PROCESS);
    }

    private void clientConnections(DescriptorBudget budget) {
        Gauge.builder("quorate.client.connections", budget::clients)
                .description("Open client connections on all ports of this process.")
                .register(registry);
        Gauge.builder("quorate.client.connections.limit", budget::maxClients)
                .description("Client connections that the process's limit on file descriptors allows.")
                .register(registry);
        FunctionCounter.builder("quorate.client.connections.rejected", budget, DescriptorBudget::rejected)
                .description("Connections to this process that arrived beyond a limit on connections.")
                .register(registry);
    }

    private Telemetry(PrometheusMeterRegistry registry, Tags tags, CommandLatencies latencies, AtomicBoolean scraped) {
        this.latencies = latencies;
        this.registry = registry;
        this.tags = tags;
        this.scraped = scraped;
    }

    /** Returns a view of the same registry that adds the label {@code loop}. */
    public Telemetry ofLoop(int number) {
        return new Telemetry(registry, Tags.of("loop", Integer.toString(number)), latencies, scraped);
    }

    /** The labels that this view adds. */
    public Tags tags() {
        return tags;
    }

    /** Registers {@code quorate_tls_certificate_end_time_seconds} for the certificate presented to clients. */
    public void certificate(Supplier<Instant> expiry) {
        Gauge.builder(
                        "quorate.tls.certificate.end.time.seconds",
                        () -> expiry.get().getEpochSecond())
                .description("Expiry time of the TLS certificate, in Unix seconds.")
                .register(registry);
    }

    /** Registers {@code quorate_open}. */
    public void open(BooleanSupplier isOpen) {
        Gauge.builder("quorate.open", () -> isOpen.getAsBoolean() ? 1 : 0)
                .description("1 if this node is reachable from other machines without authentication.")
                .register(registry);
    }

    /** Registers the metrics of a node's RDB snapshots. */
    public void snapshots(Supplier<Instant> lastSave, LongSupplier failures) {
        Gauge.builder("quorate.rdb.last.save.time.seconds", () -> lastSave.get().getEpochSecond())
                .description("Unix time at which this node wrote its RDB file, or else started.")
                .register(registry);
        FunctionCounter.builder("quorate.rdb.save.failures", registry, _ -> failures.getAsLong())
                .description("Saves of this node's RDB file that have failed.")
                .register(registry);
    }

    /** Updates {@code quorate_http_requests_seconds}. */
    public void recordRequest(String route, String method, int status, long nanos) {
        requests.computeIfAbsent(new Request(route, method, status), this::timer)
                .record(nanos, TimeUnit.NANOSECONDS);
    }

    private Timer timer(Request request) {
        return Timer.builder("quorate.http.requests")
                .description("HTTP request latency, from the arrival of the headers to the response.")
                .tags(tags)
                .tag("route", request.route())
                .tag("method", request.method())
                .tag("status", Integer.toString(request.status()))
                .serviceLevelObjectives(BUCKETS)
                .register(registry);
    }

    /** Updates {@code quorate_redis_commands_seconds}. */
    public void recordCommand(String family, String outcome, long nanos) {
        Map<String, Series> byOutcome = commands.get(family);
        Series series = byOutcome == null ? null : byOutcome.get(outcome);
        if (series == null) {
            series = commands.computeIfAbsent(family, _ -> new ConcurrentHashMap<>())
                    .computeIfAbsent(outcome, _ -> latencies.add(tags.and("family", family, "outcome", outcome)));
        }
        series.record(nanos);
    }

    public MeterRegistry registry() {
        return registry;
    }

    /** Returns all metrics in the Prometheus text format. */
    public String scrape() {
        if (scraped.compareAndSet(false, true)) {
            bindJvm();
        }
        return registry.scrape();
    }

    /** Deferred until the first scrape, because loading the JVM's management beans takes most of a second. */
    private void bindJvm() {
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        new ClassLoaderMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        new UptimeMetrics().bindTo(registry);
        FunctionCounter.builder(
                        "process.cpu.seconds",
                        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class),
                        system -> system.getProcessCpuTime() / 1e9)
                .description("CPU time that the process has used.")
                .register(registry);
    }

    @Override
    public void close() {
        registry.close();
    }
}
