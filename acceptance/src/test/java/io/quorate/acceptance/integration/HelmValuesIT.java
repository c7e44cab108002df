package io.quorate.acceptance.integration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** What the chart renders. */
class HelmValuesIT {
    /** With the job that applies values. */
    private static final String RELEASE =
            "quorate " + Helm.CHART + " --set protectedMode=false,databases.1.size=1GiB,layout=";

    private final Programs programs = new Programs();
    private final Helm helm = new Helm(programs);

    @AfterEach
    void end() {
        programs.close();
    }

    private static Stream<JsonNode> ofKind(List<JsonNode> resources, String kinds) {
        return resources.stream().filter(each -> each.path("kind").asString().matches(kinds));
    }

    private static List<JsonNode> pods(List<JsonNode> resources) {
        return ofKind(resources, "StatefulSet|Deployment|Job")
                .map(each -> each.at("/spec/template"))
                .toList();
    }

    @Test
    void theDefaultIsThreeNodesWithAPassword() throws IOException {
        List<JsonNode> resources = helm.template("quorate " + Helm.CHART);

        assertThat(ofKind(resources, "StatefulSet")).singleElement().satisfies(set -> {
            assertThat(set.at("/spec/replicas").asInt()).isEqualTo(3);
            assertThat(set.at("/spec/template/spec/containers/0").toString())
                    .contains("\"args\":[\"serve\"]", "PASSWORD_FILE")
                    .doesNotContain("PROTECTED_MODE");
        });
        assertThat(ofKind(resources, "Secret")).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--is-upgrade",
                "--set protectedMode=false",
                "--set redisProfile=true",
                "--set tls.enabled=true,auth.secret=a",
                "--set worker.replicas=5"
            })
    void whatMayBeAReleaseWithWorkersMustNameItsLayout(String flags) throws IOException {
        assertThat(helm.refused("template quorate " + Helm.CHART + " " + flags))
                .contains("set layout=separate")
                .doesNotContain("kind:");
    }

    @Test
    void theValuesOfRelease050KeepTheirNamesSelectorsAndClaims() throws IOException {
        String values =
                " --no-hooks --set layout=separate,protectedMode=false,redisProfile=true,worker.replicas=5,worker.storageClass=fast,tls.enabled=true";
        String former = helm.formerChart(Helm.RELEASE_050).toString();
        for (String release : List.of("quorate ", "a".repeat(41) + " ")) {
            assertThat(identities(helm.template(release + Helm.CHART + values)))
                    .hasSize(12)
                    .containsExactlyInAnyOrderElementsOf(identities(helm.template(release + former + values)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"tls.enabled=false", "tls.enabled=true", "tls.enabled=true,auth.secret=a,auth.security="})
    void podsWithoutAPasswordMustBeAskedFor(String values) throws IOException {
        String line = "template quorate " + Helm.CHART + " --set layout=separate," + values;

        assertThat(helm.refused(line))
                .contains("layout=serve", "auth.secret", "protectedMode=false")
                .doesNotContain("kind:");
        assertThat(helm.run(line + ",protectedMode=false")).contains("{name: PROTECTED_MODE, value: \"no\"}");
    }

    @Test
    void podsThatAdvertiseAnIpv6AddressBindIpv6() throws IOException {
        String line = "template " + RELEASE + "separate,worker.settings.ADVERTISE_PEER=[$(POD_IP)]:9001";

        assertThat(helm.run(line).lines())
                .filteredOn(each -> each.contains("{name: HOST, value: \"::\"}"))
                .hasSize(2);
    }

    private static List<List<JsonNode>> identities(List<JsonNode> resources) {
        return resources.stream()
                .map(each -> Stream.of(
                                "/kind",
                                "/metadata/name",
                                "/spec/selector",
                                "/spec/serviceName",
                                "/spec/replicas",
                                "/spec/ports",
                                "/spec/volumeClaimTemplates")
                        .map(each::at)
                        .toList())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"serve", "separate"})
    void theUsualValuesReachEveryPod(String layout) throws IOException {
        Files.writeString(programs.directory.resolve("values.yaml"), """
                podAnnotations: {scraped: true}
                podLabels: {team: a, app.kubernetes.io/name: other}
                commonLabels: {cost: 7}
                nodeSelector: {pool: data}
                tolerations: [{key: data, operator: Exists}]
                affinity: {podAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 3, podAffinityTerm: {topologyKey: rack}}]}}
                priorityClassName: high
                podSecurityContext: {fsGroup: 2000}
                securityContext: {runAsUser: 2000}
                tools: {podLabels: {team: b}}
                service: {type: LoadBalancer}
                networkPolicy: {enabled: true}
                """);
        List<JsonNode> resources = helm.template(RELEASE + layout + " -f values.yaml");

        assertThat(pods(resources)).hasSize(layout.equals("serve") ? 4 : 5).allSatisfy(pod -> {
            boolean isTool = !pod.at("/spec/containers/0").has("ports");
            assertThat(Stream.of(
                                    "/metadata/annotations/scraped",
                                    "/metadata/labels/team",
                                    "/metadata/labels/app.kubernetes.io~1name",
                                    "/metadata/labels/cost",
                                    "/spec/nodeSelector/pool",
                                    "/spec/tolerations/0/key",
                                    "/spec/affinity/podAffinity/preferredDuringSchedulingIgnoredDuringExecution/0/weight",
                                    "/spec/priorityClassName",
                                    "/spec/securityContext/fsGroup",
                                    "/spec/containers/0/securityContext/runAsUser",
                                    "/spec/containers/0/securityContext/readOnlyRootFilesystem")
                            .map(path -> pod.at(path).asString("")))
                    .containsExactly(
                            "true",
                            isTool ? "b" : "a",
                            "quorate",
                            "7",
                            "data",
                            "data",
                            "3",
                            "high",
                            "2000",
                            "2000",
                            "true");
        });
        assertThat(resources).allMatch(each -> each.at("/metadata/labels").has("cost"));
        assertServiceAndPolicy(resources, layout);
    }

    private void assertServiceAndPolicy(List<JsonNode> resources, String layout) {
        JsonNode service = ofKind(resources, "Service")
                .filter(each -> each.at("/spec/type").asString("").equals("LoadBalancer"))
                .findFirst()
                .orElseThrow();
        JsonNode policy = ofKind(resources, "NetworkPolicy").findFirst().orElseThrow();
        assertThat(service.at("/metadata/name").asString()).isEqualTo("quorate");
        assertThat(policy.at("/spec/ingress/1").findValuesAsString("port"))
                .containsExactlyInAnyOrder(
                        "8000", "8001", layout.equals("serve") ? "6379" : "7001", "7002", "7003", "26379");
        assertThat(policy.at("/spec/ingress/0/from/0/podSelector/matchExpressions/0/values"))
                .containsAll(pods(resources).stream()
                        .map(pod -> pod.at("/metadata/labels/app.kubernetes.io~1component"))
                        .toList());
    }

    /** The rules of restricted-v2 beyond the Pod Security level restricted, which {@link HelmReleasesIT} enforces. */
    @ParameterizedTest
    @ValueSource(strings = {"serve", "separate"})
    void onOpenShiftNoPodChoosesItsIdentity(String layout) throws IOException {
        assertThat(pods(helm.template(RELEASE + layout + " --api-versions security.openshift.io/v1")))
                .isNotEmpty()
                .allSatisfy(pod -> assertThat(pod.toString())
                        .doesNotContain("\"fsGroup\"", "runAsUser", "seLinuxOptions", "hostPort")
                        .contains("\"seccompProfile\":{\"type\":\"RuntimeDefault\"}"));
        assertThat(pods(helm.template(RELEASE + layout)))
                .allMatch(pod -> pod.at("/spec/securityContext/fsGroup").asInt(0) == 10_001);
    }

    @ParameterizedTest
    @ValueSource(strings = {"serve", "separate"})
    void aClusterDoesNotSilenceTheAlertsOfAnotherNamespace(String layout) throws IOException {
        List<String> jobs = new ArrayList<>();
        for (String namespace : List.of("well", "failed", "gone")) {
            List<JsonNode> resources = helm.template(
                    RELEASE + layout + ",monitoring.enabled=true,monitoring.secret=scraper -n " + namespace);
            Files.writeString(
                    programs.directory.resolve(namespace + ".yml"),
                    ofKind(resources, "PrometheusRule")
                            .findFirst()
                            .orElseThrow()
                            .path("spec")
                            .toString());
            // Without a relabeling, the operator names the job after a label of the service.
            jobs.add(ofKind(resources, "ServiceMonitor")
                    .findFirst()
                    .orElseThrow()
                    .at("/spec/endpoints/0/relabelings/0/replacement")
                    .asString("quorate"));
        }
        Files.writeString(programs.directory.resolve("test.yml"), """
                rule_files: [well.yml, failed.yml, gone.yml]
                tests:
                  - interval: 1m
                    input_series:
                      - {series: 'quorate_controller_active{job="%s",instance="a"}', values: 1x9}
                      - {series: 'quorate_controller_active{job="%s",instance="b"}', values: 0x9}
                      - {series: 'up{job="%2$s",instance="b"}', values: 1x9}
                    promql_expr_test:
                      - eval_time: 5m
                        expr: count by (job) (ALERTS{alertstate="firing"})
                        exp_samples: [{labels: '{job="%2$s"}', value: 1}, {labels: '{job="%s"}', value: 1}]
                """.formatted(jobs.toArray()));

        assertThat(programs.run(Programs.words("promtool test rules test.yml"))).contains("SUCCESS");
    }
}
