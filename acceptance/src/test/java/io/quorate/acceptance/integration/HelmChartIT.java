package io.quorate.acceptance.integration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The chart against a real API server, and its containers as local processes. */
class HelmChartIT {
    private static final Path DEPLOY = Path.of("../deploy").toAbsolutePath().normalize();
    private static final String SECURE =
            "--set layout=separate,redisProfile=true,worker.replicas=3,tls.enabled=true,auth.secret=admin,monitoring.secret=scraper,databases.0.size=200MiB,databases.0.policy=allkeys-lru";
    private static final String BACKUP =
            " --set backup.target=s3://bucket/path,backup.s3.region=local,backup.s3.role_arn=role,backup.keySecret=key";

    private static final String PASSWORD = "-x7$Kq2'\"\\#$(ID)";
    private static final String NEXT_PASSWORD = "0123456789";

    private final Programs programs = new Programs();

    @AfterEach
    void end() {
        programs.close();
    }

    private String helm(String line) throws IOException {
        List<String> command = ControlPlane.command("HELM_HOME", "helm --kubeconfig=kubeconfig " + line);
        command.add(DEPLOY + "/helm");
        return programs.run(command);
    }

    @Test
    void theChartIsValid() throws IOException {
        helm("lint --strict");
        helm("lint --strict --set monitoring.enabled=true " + SECURE + BACKUP);
        helm("lint --strict --set networkPolicy.enabled=true,monitoring.enabled=true,monitoring.secret=scraper"
                + BACKUP);
    }

    @Test
    @Tag("extended")
    void anUpgradeStopsNoPodWhileAnotherIsDown() throws IOException {
        ControlPlane kubernetes = new ControlPlane(programs, "statefulset,disruption");
        helm("install quorate " + SECURE + BACKUP);
        Programs.eventually(() -> assertThat(pods(kubernetes)).hasSize(6));
        List<JsonNode> first = pods(kubernetes);
        for (int index = 0; index < first.size(); index++) {
            kubernetes.report(first.get(index), index % 3 > 0);
        }
        helm("upgrade quorate --reuse-values --set image=quorate:next");
        JsonNode rollout = kubernetes
                .get("/apis/apps/v1/namespaces/default/deployments/quorate-rollout")
                .at("/spec/template/spec");
        kubernetes.startRollout("default", rollout);
        awaitRollout("Waiting for quorate-controller-0, quorate-worker-0.");
        assertThat(updated(kubernetes)).isEmpty();
        kubernetes.report(first.get(0), true);
        List<String> order =
                List.of("worker-0", "controller-2", "controller-1", "controller-0", "worker-2", "worker-1");
        for (String pod : order) {
            awaitRollout("Waiting for quorate-" + pod + ".");
            Programs.eventually(() -> assertThat(updated(kubernetes)).hasSize(order.indexOf(pod) + 1));
            assertThat(kubernetes.isReady("default", rollout)).isFalse();
            kubernetes.report(kubernetes.get("/api/v1/namespaces/default/pods/quorate-" + pod), true);
        }
        awaitRollout("All pods are ready and up to date.");
        assertThat(kubernetes.isReady("default", rollout)).isTrue();
        renderedManifestsReplaceThoseOfRelease040(kubernetes);
    }

    private void renderedManifestsReplaceThoseOfRelease040(ControlPlane kubernetes) throws IOException {
        kubernetes.kubectl("create namespace plain");
        for (String file : List.of("controllers.yaml", "workers.yaml")) {
            Files.writeString(
                    programs.directory.resolve(file),
                    programs.run(
                            List.of("git", "-C", DEPLOY.toString(), "show", "fe987c3f:deploy/kubernetes/" + file)));
            kubernetes.kubectl("apply -n plain --validate=false -f " + file);
        }
        String manifests =
                new Helm(programs).render("quorate " + Helm.CHART + " --set layout=separate,protectedMode=false");
        assertThat(kubernetes.kubectl("apply -n plain --validate=false -f " + manifests))
                .contains("statefulset.apps/quorate-worker configured");
    }

    private void awaitRollout(String line) {
        Programs.eventually(
                () -> assertThat(programs.printed("default").strip()).endsWith(line));
    }

    private static List<JsonNode> pods(ControlPlane kubernetes) throws IOException {
        return kubernetes.list("/api/v1/namespaces/default/pods");
    }

    private static List<JsonNode> updated(ControlPlane kubernetes) throws IOException {
        return pods(kubernetes).stream()
                .filter(pod -> pod.at("/spec/containers/0/image").asString().equals("quorate:next"))
                .toList();
    }

    @Test
    @Tag("extended")
    void itsContainersFormASecureClusterWithoutAManualStep() throws IOException {
        LocalPods pods =
                new LocalPods(programs, helm("template quorate --set controller.settings.PARTITIONS=8 " + SECURE));
        secret("admin", "admin-password", PASSWORD + "\n");
        secret("2027", "admin-password", NEXT_PASSWORD);
        secret("scraper", "username", "scraper\n");
        secret("scraper", "password", "the-password-of-scraper\n");
        programs.run(Programs.words("quorate cert authority ca"));
        for (String pod : pods.nodes()) {
            programs.run(Programs.words("quorate cert %s %s %2$s --authority ca --name %s,%s"
                    .formatted(pod.split("-", -1)[1], pod, LocalPods.dnsName(pod), pods.address(pod))));
        }
        Map<String, Process> running = new HashMap<>();
        for (String pod : pods.nodes()) {
            running.put(pod, pods.start(pod, pod));
        }
        String redis =
                "redis-cli --tls --cacert ca/ca.crt --no-auth-warning -p 7001 -h " + pods.address("quorate-worker-1");
        String admin = redis + " --user admin --pass " + PASSWORD + " ";
        noAnonymousClientIsServedBeforeTheJob(pods, redis);
        runJob(pods, "job");
        Programs.eventually(() -> assertThat(
                        programs.run(Programs.words(admin + "eval return(redis.call('MSET','a',1,'b',2,'c',3)) 0")))
                .contains("OK"));
        assertThat(programs.run(Programs.words(admin + "config get maxmemory-policy")))
                .contains("allkeys-lru");
        assertThat(programs.run(Programs.words(admin + "-p 26379 sentinel get-master-addr-by-name mymaster")))
                .contains(".quorate-worker.test.svc");
        assertThat(programs.run(Programs.words(
                        "curl -s --noproxy * --cacert ca/ca.crt -u scraper:the-password-of-scraper https://"
                                + pods.address("quorate-worker-0") + ":8001/metrics")))
                .contains("quorate_build_info");
        aJobChangesThePassword(redis);

        Objects.requireNonNull(running.get("quorate-controller-1"))
                .destroyForcibly()
                .onExit()
                .join();
        pods.start("quorate-controller-1", "empty-disk");
        Programs.eventually(
                () -> assertThat(programs.printed("empty-disk")).contains("has caught up with the metadata log"));
    }

    @Test
    void itsServeNodesFormAClusterThatTheJobsConfigureAndShrink() throws IOException {
        LocalPods pods = new LocalPods(
                programs,
                helm(
                        "template quorate --set node.replicas=4,node.tlsSecret=clients,node.settings.PARTITIONS=8,databases.0.size=200MiB"));
        programs.run(Programs.words("quorate cert authority ca"));
        programs.run(Programs.words("quorate cert worker quorate clients --authority ca --name quorate"));
        Map<String, Process> running = new HashMap<>();
        for (String pod : pods.nodes()) {
            running.put(pod, pods.start(pod, pod));
        }
        String redis = "redis-cli --no-auth-warning -h " + pods.address("quorate-node-1");
        String client = redis + " --pass " + Files.readString(programs.directory.resolve("quorate-auth/password"));
        Programs.eventually(() -> assertThat(pods.exec("quorate-node-0", "quorate status"))
                .contains("4 of 4 workers up", "Survives the failure of any one node"));
        runJob(pods, "job");
        assertThat(programs.run(Programs.words(redis + " ping"))).contains("NOAUTH");
        assertThat(programs.run(Programs.words(client + " config get maxmemory")))
                .contains("209715200");
        assertThat(programs.run(Programs.words(client + " set key value"))).contains("OK");

        Process drain = pods.start(
                "drain",
                "drain",
                word -> word.replaceFirst("quorate rollout [^)]*", "echo quorate-node-3 quorate-node-4"));
        assertThat(drain.onExit().thenApply(Process::exitValue))
                .as(() -> programs.printed("drain"))
                .succeedsWithin(Programs.TIMEOUT)
                .isEqualTo(0);
        Objects.requireNonNull(running.get("quorate-node-3")).destroy();

        Programs.eventually(() -> assertThat(pods.exec("quorate-node-0", "quorate status"))
                .contains("Survives the failure of any one node, machine or zone.")
                .doesNotContainPattern("quorate-node-3 .* up "));
        assertThat(programs.run(Programs.words(client + " --tls --cacert ca/ca.crt get key")))
                .contains("value");
        for (String pod : pods.nodes().subList(0, 3)) {
            Programs.eventually(() -> Programs.get("http://" + pods.address(pod) + ":8001/livez"));
            Programs.eventually(() -> Programs.get("http://" + pods.address(pod) + ":8001/trafficz"));
        }
    }

    private void noAnonymousClientIsServedBeforeTheJob(LocalPods pods, String redis) {
        String users =
                "curl -s --noproxy * --cacert ca/ca.crt --retry 60 --retry-delay 1 --retry-connrefused https://%s:8000/admin/access"
                        .formatted(pods.address("quorate-controller-0"));
        Programs.eventually(
                () -> assertThat(programs.printed("quorate-worker-1")).contains("is listening"));
        List<String> replies = new ArrayList<>();
        Programs.eventually(() -> {
            replies.add(programs.run(Programs.words(redis + " ping")));
            assertThat(replies.getLast()).containsAnyOf("NOAUTH", "PONG");
        });
        assertThat(replies).noneMatch(reply -> reply.contains("PONG"));
        Programs.eventually(
                () -> assertThat(programs.run(Programs.words(users))).contains("unauthenticated"));
    }

    private void aJobChangesThePassword(String redis) throws IOException {
        String next =
                "template quorate " + SECURE + ",auth.secret=2027,monitoring.secret=,databases=null,redisProfile=false";
        String ping = redis + " --user admin --pass %s ping";

        runJob(new LocalPods(programs, helm(next + ",auth.previousSecret=admin")), "rotation");
        for (String password : List.of(PASSWORD, NEXT_PASSWORD)) {
            assertThat(programs.run(Programs.words(ping.formatted(password)))).contains("PONG");
        }

        runJob(new LocalPods(programs, helm(next)), "end-of-rotation");
        assertThat(programs.run(Programs.words(ping.formatted(PASSWORD)))).contains("WRONGPASS");
        assertThat(programs.run(Programs.words(ping.formatted(NEXT_PASSWORD)))).contains("PONG");
    }

    private void runJob(LocalPods pods, String name) throws IOException {
        assertThat(pods.start("job", name).onExit().thenApply(Process::exitValue))
                .as(() -> programs.printed(name))
                .succeedsWithin(Programs.TIMEOUT.multipliedBy(2))
                .isEqualTo(0);
    }

    /** The commands of the job only print their arguments, and the backup fails. */
    @Test
    void theJobPassesValuesUnchangedAndGivesUp() throws IOException {
        String target = "s3://bucket/it's \"$HOME\" $(DOMAIN) $$ `id` \\ #1";
        Files.writeString(programs.directory.resolve("target"), target + "\n");
        String manifests =
                helm("template no --set-file backup.target=target --set backup.s3.region=1,backup.keySecret=1");
        String commands = """
            sleep() { :; }
            quorate() { echo all healthy; printf '<%s>' "$@"; [ "$1" != backup ]; }
            """;

        Process job = programs.start(
                "job", Map.of(), List.of("sh", "-ec", commands + new LocalPods(programs, manifests).script("job")));

        assertThat(job.onExit().thenApply(Process::exitValue))
                .succeedsWithin(Programs.TIMEOUT)
                .isEqualTo(1);
        assertThat(programs.printed("job")).contains("<" + target + ">", "Giving up on: quorate backup start");
        assertThat(manifests).doesNotContainPattern("[nN]ame: (no|1)[,}\\n]");
    }

    private void secret(String name, String key, String value) throws IOException {
        Files.writeString(
                Files.createDirectories(programs.directory.resolve(name)).resolve(key), value);
    }
}
