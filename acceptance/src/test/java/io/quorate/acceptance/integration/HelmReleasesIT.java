package io.quorate.acceptance.integration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Releases at a real API server, with Kubernetes' scheduler and controllers. The tests stand in for the kubelets. */
@Tag("extended")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HelmReleasesIT {
    private final Programs programs = new Programs();
    private final Helm helm = new Helm(programs);
    private final ControlPlane kubernetes;

    HelmReleasesIT() throws IOException {
        try {
            kubernetes = new ControlPlane(programs, "statefulset,deployment,replicaset,job,serviceaccount");
        } catch (IOException | RuntimeException | AssertionError failure) {
            programs.close();
            throw failure;
        }
    }

    @AfterAll
    void end() {
        programs.close();
    }

    /** Every namespace enforces the Pod Security level restricted. */
    private String namespace(String name) throws IOException {
        kubernetes.create("""
                apiVersion: v1
                kind: Namespace
                metadata: {name: %s, labels: {pod-security.kubernetes.io/enforce: restricted}}
                """.formatted(name));
        return name;
    }

    private List<JsonNode> pods(String namespace, String components, int count) throws IOException {
        String path = "/api/v1/namespaces/%s/pods?labelSelector=app.kubernetes.io/component+in+(%s)"
                .formatted(namespace, components);
        Programs.eventually(() -> assertThat(kubernetes.list(path)).hasSize(count));
        return kubernetes.list(path);
    }

    private List<String> names(String path) throws IOException {
        return kubernetes.list(path).stream()
                .map(each -> each.at("/metadata/name").asString())
                .toList();
    }

    private int exitCode(Process process) {
        assertThat(process.onExit()).succeedsWithin(Programs.TIMEOUT);
        return process.exitValue();
    }

    @Test
    void podsSpreadOverMachinesWithoutZones() throws IOException {
        // The largest machine is always the least allocated.
        kubernetes.create(
                List.of(256, 8, 7, 6).stream().map(size -> """
                apiVersion: v1
                kind: Node
                metadata: {name: m%d, labels: {kubernetes.io/hostname: m%1$d}}
                spec: {taints: [{key: spread, effect: NoSchedule}]}
                status: {capacity: {cpu: %1$d, memory: %1$dGi, pods: 110}}
                """.formatted(size)).collect(Collectors.joining("---\n")));
        Process scheduler = kubernetes.startScheduler();
        String namespace = namespace("spread");
        String values =
                " -n spread --set protectedMode=false,%s.tolerations[0].key=spread,%1$s.tolerations[0].operator=Exists";
        helm.run("install a " + Helm.CHART + values.formatted("worker") + values.formatted("controller")
                + ",layout=separate");
        helm.run("install b " + Helm.CHART + values.formatted("node") + ",layout=serve");

        for (Map.Entry<String, Integer> role :
                Map.of("worker", 4, "controller", 3, "node", 3).entrySet()) {
            Programs.eventually(() -> assertThat(pods(namespace, role.getKey(), role.getValue()))
                    .allMatch(pod -> pod.path("spec").has("nodeName")));
            assertThat(pods(namespace, role.getKey(), role.getValue()))
                    .extracting(pod -> pod.at("/spec/nodeName").asString())
                    .doesNotHaveDuplicates();
        }
        scheduler.destroyForcibly().onExit().join();
    }

    @ParameterizedTest
    @CsvSource({"serve, 3", "separate, 7"})
    void theLongestReleaseNameGetsItsPods(String layout, int count) throws IOException {
        String namespace = namespace("long-" + layout);
        helm.run("install %s %s -n %s --set protectedMode=false,layout=%s,databases.1.size=1GiB"
                .formatted("a".repeat(53), Helm.CHART, namespace, layout));
        pods(namespace, "node,controller,worker,rollout,setup", count + 2);
    }

    /** Returns a chart that has the given one as its subchart. */
    private Path parent(String name, Path chart) throws IOException {
        Path parent = programs.directory.toAbsolutePath().resolve(name);
        Files.createDirectories(parent.resolve("charts"));
        Files.writeString(parent.resolve("Chart.yaml"), "{apiVersion: v2, name: shop, version: 1.0.0}");
        programs.run(Programs.words("cp -r " + chart + " " + parent.resolve("charts/quorate")));
        return parent;
    }

    @ParameterizedTest
    @CsvSource({"serve, node", "separate, worker"})
    void aSubchartLeavesTheNameOfTheReleaseToItsParent(String layout, String role) throws IOException {
        String namespace = namespace("sub-" + layout);
        helm.run("install shop %s -n %s --set quorate.protectedMode=false,quorate.layout=%s"
                .formatted(parent(namespace, Helm.CHART), namespace, layout));
        assertThat(names("/api/v1/namespaces/" + namespace + "/services"))
                .contains("shop-quorate", "shop-quorate-" + role)
                .allMatch(name -> name.startsWith("shop-quorate"));
    }

    @Test
    void releasesOf050KeepTheirStatefulSets() throws IOException {
        String namespace = namespace("former");
        Path former = helm.formerChart(Helm.RELEASE_050);
        helm.run("install quorate " + former + " -n former");
        helm.run("install shop " + parent("former-parent", former) + " -n former");
        String sets = "/apis/apps/v1/namespaces/" + namespace + "/statefulsets";
        List<JsonNode> before = kubernetes.list(sets).stream()
                .map(set -> set.at("/metadata/uid"))
                .toList();

        String upgrade = "upgrade quorate " + Helm.CHART + " -n former --reuse-values";
        assertThat(helm.refused(upgrade)).contains("nothing was changed", "protectedMode=false");
        helm.run(upgrade + " --set protectedMode=false");
        String parent = "upgrade shop " + parent("next-parent", Helm.CHART) + " -n former";
        assertThat(helm.refused(parent)).contains("shop-worker", "set layout=separate");
        helm.run(parent + " --set quorate.layout=separate,quorate.protectedMode=false");

        assertThat(kubernetes.list(sets))
                .hasSize(4)
                .map(set -> set.at("/metadata/uid"))
                .isEqualTo(before);
    }

    /** What a refused upgrade leaves as it is. Helm stores each revision in a secret. */
    private String state(String namespace) throws IOException {
        return kubernetes.kubectl("get statefulsets,deployments,services,secrets -n " + namespace
                + " -o jsonpath={range.items[*]}{.metadata.uid}{.metadata.generation}{.spec.selector}{end}");
    }

    @Test
    void aReleaseWithTheDefaultsOf060KeepsItsLayout() throws IOException {
        String namespace = namespace("keep-separate");
        helm.run("install quorate " + helm.formerChart(Helm.RELEASE_060) + " -n " + namespace);
        String before = state(namespace);
        String upgrade = "upgrade quorate " + Helm.CHART + " -n " + namespace;

        for (String flags : List.of(
                "",
                " --reset-then-reuse-values",
                " --set protectedMode=false",
                " --set layout=serve",
                " --reuse-values --set layout=serve")) {
            assertThat(helm.refused(upgrade + flags)).contains("nothing was changed", "set layout=separate");
        }

        assertThat(state(namespace)).contains("worker").isEqualTo(before);
        helm.run(upgrade + " --reuse-values --set protectedMode=false");
        helm.run(upgrade + " --set layout=separate,protectedMode=false");
        assertThat(names("/apis/apps/v1/namespaces/" + namespace + "/statefulsets"))
                .containsExactly("quorate-controller", "quorate-worker");

        pods(namespace, "worker", 4);
        helm.run("uninstall quorate -n " + namespace);
        assertThat(helm.refused("install quorate " + Helm.CHART + " -n " + namespace))
                .contains("data-quorate-worker-", "set layout=separate");
    }

    @Test
    void aReleaseOfNodesKeepsItsLayout() throws IOException {
        String namespace = namespace("keep-serve");
        helm.run("install quorate " + helm.formerChart(Helm.RELEASE_060) + " --set layout=serve -n " + namespace);
        String before = state(namespace);
        String upgrade = "upgrade quorate " + Helm.CHART + " -n " + namespace;

        for (String flags : List.of("", " --reuse-values")) {
            assertThat(helm.refused(upgrade + flags + " --set layout=separate,protectedMode=false"))
                    .contains("nothing was changed", "set layout=serve");
        }

        assertThat(state(namespace)).contains("node").isEqualTo(before);
        helm.run(upgrade + " --reuse-values");
        helm.run(upgrade + " --reset-values");
        assertThat(names("/apis/apps/v1/namespaces/" + namespace + "/statefulsets"))
                .containsExactly("quorate-node");
    }

    @Test
    void theRenderedDefaultsAreRefusedWhereThoseOf060Run() throws IOException {
        String apply = "apply --validate=false -n " + namespace("rendered-separate") + " -f ";
        kubernetes.kubectl(apply + helm.render("quorate " + helm.formerChart(Helm.RELEASE_060)));
        String defaults = helm.render("quorate " + Helm.CHART);

        for (String flags : List.of(" --dry-run=server --server-side --force-conflicts", " --prune --all")) {
            assertThat(helm.refused(ControlPlane.kubectlCommand(apply + defaults + flags)))
                    .contains("must-set-layout=separate");
        }

        assertThat(kubernetes.kubectl(
                        apply + helm.render("quorate " + Helm.CHART + " --set layout=separate,protectedMode=false")))
                .contains("statefulset.apps/quorate-worker configured", "service/quorate configured");
    }

    @Test
    void renderedNodesCanNameTheirLayoutAtAnyTime() throws IOException {
        String named = " --set layout=serve";
        String fresh = "apply --validate=false -n " + namespace("rendered-default") + " -f ";
        String former = "apply --validate=false -n " + namespace("rendered-serve") + " -f ";
        kubernetes.kubectl(fresh + helm.render("quorate " + Helm.CHART));
        kubernetes.kubectl(former + helm.render("quorate " + helm.formerChart(Helm.RELEASE_060) + named));

        kubernetes.kubectl(fresh + helm.render("quorate " + Helm.CHART + " --set image=quorate:next"));

        for (String apply : List.of(fresh, former)) {
            assertThat(kubernetes.kubectl(apply + helm.render("quorate " + Helm.CHART + named)))
                    .contains("statefulset.apps/quorate-node configured");
        }
    }

    @Test
    void theGeneratedSecretOutlivesUpgradesAndTheRelease() throws IOException {
        String release = "quorate " + Helm.CHART + " -n " + namespace("secret");
        String path = "/api/v1/namespaces/secret/secrets/quorate-auth";
        helm.run("install " + release);
        JsonNode first = kubernetes.get(path).path("data");

        helm.run("upgrade " + release + " --set image=quorate:next");
        helm.run("uninstall quorate -n secret");
        helm.run("install " + release);

        assertThat(kubernetes.get(path).path("data")).hasSize(2).isEqualTo(first);
    }

    @ParameterizedTest
    @CsvSource({"serve, 3", "separate, 7"})
    void helmWaitsUntilAllPodsAreReady(String layout, int count) throws IOException {
        String namespace = namespace("wait-" + layout);
        String release =
                "quorate %s -n %s --set protectedMode=false,layout=%s".formatted(Helm.CHART, namespace, layout);
        helm.run("install " + release);
        Process upgrade = programs.start(
                "upgrade", Map.of(), Helm.command("upgrade " + release + ",tools.podLabels.next=yes --wait"));
        Programs.eventually(() -> assertThat(pods(namespace, "rollout", 1))
                .allMatch(pod -> pod.at("/metadata/labels").has("next")));
        JsonNode rollout = pods(namespace, "rollout", 1).getFirst();
        List<JsonNode> pods = pods(namespace, "node,controller,worker", count);

        Process container = kubernetes.startRollout(namespace, rollout.path("spec"));
        Programs.eventually(() -> assertThat(programs.printed(namespace)).contains("Waiting for quorate-"));
        assertThat(kubernetes.isReady(namespace, rollout.path("spec"))).isFalse();
        for (JsonNode pod : pods) {
            kubernetes.report(pod, true);
        }
        Programs.eventually(() ->
                assertThat(kubernetes.isReady(namespace, rollout.path("spec"))).isTrue());
        assertThat(upgrade.isAlive()).isTrue();
        kubernetes.report(rollout, true);

        assertThat(exitCode(upgrade)).as(() -> programs.printed("upgrade")).isZero();
        container.destroyForcibly();
    }

    @ParameterizedTest
    @CsvSource({
        "serve, node, rollback quorate 1",
        "separate, worker, rollback quorate 1",
        "serve, node, upgrade quorate CHART --reuse-values --set node.replicas=4"
    })
    void podsAreRemovedOnlyOnceTheyAreDrained(String layout, String role, String scaleIn) throws IOException {
        String namespace = namespace(scaleIn.split(" ", -1)[0] + "-" + layout);
        String release = "quorate %s -n %s --set protectedMode=false,layout=%s,%s.replicas="
                .formatted(Helm.CHART, namespace, layout, role);
        helm.run("install " + release + 4);
        helm.run("upgrade " + release + 6);
        String set = "/apis/apps/v1/namespaces/%s/statefulsets/quorate-%s".formatted(namespace, role);

        Process helmProcess = programs.start(
                "scale-in",
                Map.of(),
                Helm.command(scaleIn.replace("CHART", Helm.CHART.toString()) + " -n " + namespace));
        JsonNode job = pods(namespace, "drain", 1).getFirst();
        String drained = runWithoutCluster(namespace, job.path("spec"), "quorate-" + role + "-4");
        assertThat(drained).isEqualTo("drain quorate-" + role + "-4\n");
        assertThat(kubernetes.get(set).at("/spec/replicas").asInt()).isEqualTo(6);
        kubernetes.report(job, "Succeeded", false);

        assertThat(exitCode(helmProcess)).as(() -> programs.printed("scale-in")).isZero();
        assertThat(kubernetes.get(set).at("/spec/replicas").asInt()).isEqualTo(4);
    }

    /** Runs a job's script. Of the surplus pods, one has joined, and a drain only prints its arguments. */
    private String runWithoutCluster(String namespace, JsonNode spec, String joined) throws IOException {
        String commands = """
                quorate() {
                  case $1 in rollout) %s "$@" --service-account=%s ;; status) echo '%s up' ;; *) echo "$@" ;; esac
                }
                """.formatted(Programs.QUORATE, namespace, joined);
        Map<String, String> variables = new HashMap<>(kubernetes.account(namespace, spec));
        variables.put("CREDENTIALS", namespace + "/credentials");
        Process job = programs.start(
                namespace,
                variables,
                List.of(
                        "sh",
                        "-ec",
                        commands + spec.at("/containers/0/command/2").asString()));
        assertThat(exitCode(job)).as(() -> programs.printed(namespace)).isZero();
        return programs.printed(namespace);
    }
}
