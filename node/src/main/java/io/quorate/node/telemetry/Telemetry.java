package io.quorate.node.telemetry;

import com.sun.management.OperatingSystemMXBean;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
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
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/** The metrics registry of one node; thread-safe. */
public final class Telemetry implements AutoCloseable {
    private static final Duration[] BUCKETS = LongStream.of(1, 2, 5, 10, 25, 50, 100, 250, 500, 1_000, 2_500)
            .mapToObj(Duration::ofMillis)
            .toArray(Duration[]::new);

    public final PrometheusMeterRegistry registry;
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
        gauge(
                "quorate.build.info",
                "Always 1; the labels give the version and feature level.",
                () -> 1,
                "version",
                software.version(),
                "level",
                Integer.toString(software.level()));
        clientConnections(DescriptorBudget.PROCESS);
    }

    private void clientConnections(DescriptorBudget budget) {
        gauge("quorate.client.connections", "Open client connections on all ports of this process.", budget::clients);
        gauge(
                "quorate.client.connections.limit",
                "Client connections that the process's limit on file descriptors allows.",
                budget::maxClients);
        counter(
                "quorate.client.connections.rejected",
                "Connections to this process that arrived beyond a limit on connections.",
                budget::rejected);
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

    /** @param labels names and values, to which those of this view are added */
    public void gauge(String name, String description, Supplier<Number> value, String... labels) {
        Gauge.builder(name, value)
                .description(description)
                .tags(tags.and(labels))
                .register(registry);
    }

    public void counter(String name, String description, DoubleSupplier total, String... labels) {
        FunctionCounter.builder(name, registry, _ -> total.getAsDouble())
                .description(description)
                .tags(tags.and(labels))
                .register(registry);
    }

    /** Registers {@code quorate_tls_certificate_end_time_seconds} for the certificate presented to clients. */
    public void certificate(Supplier<Instant> expiry) {
        gauge(
                "quorate.tls.certificate.end.time.seconds",
                "Expiry time of the TLS certificate, in Unix seconds.",
                () -> expiry.get().getEpochSecond());
    }

    /** Registers {@code quorate_open}. */
    public void open(BooleanSupplier isOpen) {
        gauge(
                "quorate.open",
                "1 if this node is reachable from other machines without authentication.",
                () -> isOpen.getAsBoolean() ? 1 : 0);
    }

    /** Registers the metrics of a node's RDB snapshots. */
    public void snapshots(Supplier<Instant> lastSave, LongSupplier failures) {
        gauge(
                "quorate.rdb.last.save.time.seconds",
                "Unix time at which this node wrote its RDB file, or else started.",
                () -> lastSave.get().getEpochSecond());
        counter("quorate.rdb.save.failures", "Saves of this node's RDB file that have failed.", failures::getAsLong);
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
