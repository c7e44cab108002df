package io.quorate.acceptance.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.quorate.acceptance.torture.machine.Namespaces;
import io.quorate.acceptance.torture.machine.RunTag;
import io.quorate.api.Bytes;
import io.quorate.client.QuorateClient;
import io.quorate.client.WriteResult;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.PropertiesFile;
import io.quorate.node.config.Role;
import io.quorate.node.config.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/**
 * Validates the chart's manifests against the Kubernetes model, and tests their assumptions with network namespaces as pods.
 */
@Tag("extended")
class KubernetesIT {
    private static final List<String> PODS = IntStream.range(0, 9)
            .mapToObj(i -> i < 3 ? "quorate-controller-" + i : "quorate-worker-" + (i - 3))
            .toList();
    private static final String SERVE = "layout=serve";
    private static final String OPEN = "layout=separate,protectedMode=false";
    private static final String SECURE = "layout=separate,tls.enabled=true,auth.secret=admin,auth.security="
            + ",controller.settings.REQUIRE_AUTH=yes,worker.settings.REQUIRE_AUTH=yes";
    private static final String LOSES_ITS_DISK = "quorate-worker-2";

    private final Programs programs = new Programs();
    private final Path hosts = programs.directory.resolve("hosts");
    private final Map<String, String> addresses = new TreeMap<>();
    private final Map<String, Process> running = new TreeMap<>();
    private final Map<String, StatefulSet> sets = new TreeMap<>();

    @AfterEach
    void end() {
        programs.close();
    }

    private List<HasMetadata> manifests(String values) throws IOException {
        return new KubernetesSerialization()
                .unmarshal(new Helm(programs).run("template quorate " + Helm.CHART + " --no-hooks --set " + values));
    }

    @ParameterizedTest
    @ValueSource(strings = {SERVE, OPEN, SECURE})
    void theManifestsHaveNoUnknownFields(String values) throws IOException {
        assertThat(manifests(values))
                .hasSize(values.equals(SERVE) ? 10 : 12)
                .allSatisfy(each -> assertThat(each.toString())
                        .contains("additionalProperties={}")
                        .doesNotContainPattern("additionalProperties=\\{[^}]"));
    }

    @ParameterizedTest
    @ValueSource(strings = {SERVE, OPEN, SECURE})
    void theReadinessProbePacesARollingUpdate(String values) throws IOException {
        assertThat(manifests(values).stream()
                        .filter(StatefulSet.class::isInstance)
                        .map(each -> readiness((StatefulSet) each)))
                .hasSize(values.equals(SERVE) ? 1 : 2)
                .allSatisfy(probe -> assertThat(probe.getInitialDelaySeconds()).isGreaterThanOrEqualTo(30))
                .allMatch(probe -> probe.getHttpGet().getPath().matches("/rolloutz|/trafficz"));
    }

    private void loadSets() throws IOException {
        manifests(OPEN).stream()
                .filter(StatefulSet.class::isInstance)
                .forEach(each -> sets.put(each.getMetadata().getName(), (StatefulSet) each));
    }

    @Test
    void aWorkerAdvertisesItsStableNameAndItsContainerPorts() throws Exception {
        loadSets();
        String pod = "quorate-worker-1";
        var container =
                set(pod).getSpec().getTemplate().getSpec().getContainers().getFirst();
        Map<String, String> ports = new HashMap<>();
        container.getPorts().forEach(port -> ports.put(port.getName(), name(pod) + ":" + port.getContainerPort()));
        Map<String, String> variables = environment(pod, "127.0.0.1");
        Pattern.compile("`(SENTINEL_PORT|CLUSTER_PORT)=(\\d+)")
                .matcher(Files.readString(Path.of("../docs/kubernetes.md"))
                        + Files.readString(Path.of("../docs/separate.md")))
                .results()
                .forEach(setting -> variables.put(setting.group(1), setting.group(2)));
        Settings settings = Settings.of(Role.WORKER, Map.of(), variables, PropertiesFile.NONE);

        assertThat(NodeConfig.of(settings, true)
                        .worker()
                        .redisPorts()
                        .advertised()
                        .addresses())
                .containsExactly(ports.get("redis"), ports.get("sentinel"), ports.get("redis-cluster"));
    }

    private static Probe readiness(StatefulSet set) {
        return set.getSpec().getTemplate().getSpec().getContainers().getFirst().getReadinessProbe();
    }

    @Test
    @Tag("long")
    void noRequestFailsWhileEveryPodRestartsWithANewAddress() throws IOException {
        loadSets();
        List<String> places =
                IntStream.range(0, 2 * PODS.size()).mapToObj(i -> "p" + i).toList();
        Iterator<String> free = places.iterator();
        try (Namespaces network = Namespaces.create(RunTag.ofThisProcess(), places)) {
            for (String pod : PODS) {
                start(pod, network, free.next(), pod);
            }
            PODS.forEach(pod -> awaitReady(pod, 0));
            Process client = programs.start(
                    "client",
                    Map.of(),
                    List.of(
                            System.getProperty("java.home") + "/bin/java",
                            "-XX:TieredStopAtLevel=1",
                            "-Djdk.net.hosts.file=" + hosts,
                            "-cp",
                            System.getProperty("java.class.path"),
                            Counting.class.getName(),
                            "http://" + name(PODS.getFirst()) + ":8000"));
            for (String pod : PODS.reversed()) {
                assertThat(client.isAlive())
                        .as(() -> programs.printed("client"))
                        .isTrue();
                Process old = Objects.requireNonNull(running.get(pod));
                old.destroy();
                assertThat(old.onExit()).succeedsWithin(Duration.ofSeconds(30));
                programs.run(network.inside(places.get(PODS.indexOf(pod)), Programs.words("ip link set eth0 down")));
                start(pod, network, free.next(), pod.equals(LOSES_ITS_DISK) ? "new-disk" : pod);
                awaitReady(pod, readiness(set(pod)).getInitialDelaySeconds());
            }
            Programs.awaitHealthy("http://" + addresses.get(PODS.getFirst()) + ":8000");
            client.getOutputStream().close();
            assertThat(client.onExit()).succeedsWithin(Programs.TIMEOUT);
            assertThat(client.exitValue()).as(programs.printed("client")).isZero();
        }
    }

    private StatefulSet set(String pod) {
        return Objects.requireNonNull(sets.get(pod.replaceFirst("-\\d$", "")));
    }

    private String name(String pod) {
        return pod + "." + set(pod).getSpec().getServiceName() + ".test.svc";
    }

    /** Emulates the kubelet, the cluster DNS and the image. */
    private void start(String pod, Namespaces network, String place, String disk) throws IOException {
        addresses.put(pod, network.host(place));
        Files.move(
                Files.write(
                        hosts.resolveSibling("next"),
                        addresses.keySet().stream()
                                .map(each -> addresses.get(each) + " " + name(each))
                                .toList()),
                hosts,
                StandardCopyOption.ATOMIC_MOVE);
        var container =
                set(pod).getSpec().getTemplate().getSpec().getContainers().getFirst();
        Map<String, String> variables = environment(pod, network.host(place));
        variables.put("DATA_DIR", disk);
        variables.put("QUORATE_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -Djdk.net.hosts.file=" + hosts);
        running.put(
                pod,
                programs.start(
                        pod,
                        variables,
                        network.inside(place, Programs.words("quorate " + String.join(" ", container.getArgs())))));
    }

    private Map<String, String> environment(String pod, String ip) throws IOException {
        var container =
                set(pod).getSpec().getTemplate().getSpec().getContainers().getFirst();
        return LocalPods.environment(container, pod, ip, programs.directory);
    }

    /** Probes as the kubelet does: the initial delay is part of the manifest under test. */
    private void awaitReady(String pod, int seconds) {
        var container =
                set(pod).getSpec().getTemplate().getSpec().getContainers().getFirst();
        String probe = "http://" + addresses.get(pod) + ":"
                + container.getPorts().getFirst().getContainerPort()
                + container.getReadinessProbe().getHttpGet().getPath();
        await(pod)
                .atMost(Programs.TIMEOUT)
                .pollDelay(Duration.ofSeconds(seconds))
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> Programs.get(probe));
    }

    /** A client with default settings and the JVM's DNS cache. It increments counters until stdin is closed. */
    static final class Counting {
        private static final int KEYS = 200;

        private Counting() {}

        public static void main(String[] addresses) throws IOException {
            AtomicBoolean over = new AtomicBoolean();
            try (QuorateClient client =
                            QuorateClient.builder().address(addresses[0]).build();
                    var threads = Executors.newVirtualThreadPerTaskExecutor()) {
                var counts = Stream.of("a", "b")
                        .map(name -> CompletableFuture.supplyAsync(() -> count(client, name, over), threads))
                        .toList();
                over.set(System.in.read() < 0);
                LoggerFactory.getLogger(Counting.class)
                        .warn(
                                "Requests: {}",
                                counts.stream()
                                        .mapToLong(CompletableFuture::join)
                                        .sum());
            }
        }

        private static long count(QuorateClient client, String name, AtomicBoolean over) {
            long done = 0;
            for (; !over.get(); done++) {
                long sum = done / KEYS + 1;
                assertThat(client.add(Bytes.utf8(name + done % KEYS), 1))
                        .isInstanceOfSatisfying(
                                WriteResult.Applied.class,
                                applied -> assertThat(applied.sum()).hasValue(sum));
            }
            return done;
        }
    }
}
