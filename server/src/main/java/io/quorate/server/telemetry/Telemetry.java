package io.quorate.server.telemetry;

import com.sun.management.OperatingSystemMXBean;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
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
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The meters of one controller or worker; thread-safe. */
public final class Telemetry implements AutoCloseable {
    private static final Duration[] BUCKETS = {
        Duration.ofMillis(1),
        Duration.ofMillis(2),
        Duration.ofMillis(5),
        Duration.ofMillis(10),
        Duration.ofMillis(25),
        Duration.ofMillis(50),
        Duration.ofMillis(100),
        Duration.ofMillis(250),
        Duration.ofMillis(500),
        Duration.ofMillis(1_000),
        Duration.ofMillis(2_500)
    };

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final ConcurrentHashMap<Request, Timer> requests = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<Command, Timer> commands = new ConcurrentHashMap<>();
    private final AtomicBoolean scraped = new AtomicBoolean();

    /** One kind of answer; there are as many as endpoints, methods and statuses, never as many as keys. */
    private record Request(String route, String method, int status) {}

    /** One kind of answer; there are as many as families of commands and first words of errors. */
    private record Command(String family, String outcome) {}

    /**
     * @param software what the process runs: {@code quorate_build_info}
     */
    public Telemetry(Software software) {
        Gauge.builder("quorate.build.info", () -> 1)
                .description("What the process runs, in the labels; always 1.")
                .tags("version", software.version(), "level", Integer.toString(software.level()))
                .register(registry);
    }

    /** Tells when the certificate ends that clients are shown: {@code quorate_tls_certificate_end_time_seconds}. */
    public void certificate(Supplier<Instant> ends) {
        Gauge.builder(
                        "quorate.tls.certificate.end.time.seconds",
                        () -> ends.get().getEpochSecond())
                .description("When the certificate for TLS ends.")
                .register(registry);
    }

    /** Tells whether whoever reaches the process may do everything: {@code quorate_open}. */
    public void open(BooleanSupplier isOpen) {
        Gauge.builder("quorate.open", () -> isOpen.getAsBoolean() ? 1 : 0)
                .description("1 while other machines reach this process and nobody has to sign in.")
                .register(registry);
    }

    /** Takes down that a request was answered: {@code quorate_http_requests_seconds}. */
    public void recordRequest(String route, String method, int status, long nanos) {
        requests.computeIfAbsent(new Request(route, method, status), this::timer)
                .record(nanos, TimeUnit.NANOSECONDS);
    }

    private Timer timer(Request request) {
        return Timer.builder("quorate.http.requests")
                .description("Answered requests, from their headers to the answer.")
                .tags(Tags.of(
                        Tag.of("route", request.route()),
                        Tag.of("method", request.method()),
                        Tag.of("status", Integer.toString(request.status()))))
                .serviceLevelObjectives(BUCKETS)
                .register(registry);
    }

    /** Takes down that a command of a Redis client was answered: {@code quorate_redis_commands_seconds}. */
    public void recordCommand(String family, String outcome, long nanos) {
        commands.computeIfAbsent(new Command(family, outcome), this::timer).record(nanos, TimeUnit.NANOSECONDS);
    }

    private Timer timer(Command command) {
        return Timer.builder("quorate.redis.commands")
                .description("Answered commands of Redis clients, from their arrival to the answer.")
                .tags(Tags.of(Tag.of("family", command.family()), Tag.of("outcome", command.outcome())))
                .serviceLevelObjectives(BUCKETS)
                .register(registry);
    }

    /** Where further meters are registered. */
    public MeterRegistry registry() {
        return registry;
    }

    /** All meters in the text format of Prometheus. */
    public String scrape() {
        if (scraped.compareAndSet(false, true)) {
            bindJvm();
        }
        return registry.scrape();
    }

    /** At the first scrape, because what the JVM knows of itself takes a good part of a second to load. */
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
