package io.quorate.acceptance.integration;

import io.quorate.acceptance.cluster.PortBlock;
import io.quorate.acceptance.cluster.Prerequisites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A Kubernetes API server on loopback, with some of its controllers. No pod is ever run. */
final class ControlPlane {
    private final Programs programs;
    private final int port = PortBlock.free();
    private final Path root;

    /** @param controllers their names, separated by commas */
    ControlPlane(Programs programs, String controllers) throws IOException {
        this.programs = programs;
        this.root = programs.directory.toAbsolutePath();
        String etcd = "http://127.0.0.1:" + (port + 1);
        String token = UUID.randomUUID().toString();
        programs.start(
                "etcd",
                Map.of(),
                Programs.words(
                        "etcd --listen-client-urls %s --advertise-client-urls %1$s --listen-peer-urls http://127.0.0.1:%d"
                                .formatted(etcd, port + 2)));
        programs.run(Programs.words("quorate cert authority ca"));
        programs.run(Programs.words("quorate cert worker api api --authority ca --name 127.0.0.1"));
        Files.writeString(root.resolve("tokens"), token + ",admin,1,system:masters\n");
        Files.writeString(root.resolve("kubeconfig"), """
                current-context: test
                contexts: [{name: test, context: {cluster: test, user: admin}}]
                clusters: [{name: test, cluster: {server: "https://127.0.0.1:%d", certificate-authority: ca/ca.crt}}]
                users: [{name: admin, user: {token: "%s"}}]
                """.formatted(port, token));
        programs.start(
                "apiserver",
                Map.of(),
                command(
                        "KUBERNETES_HOME",
                        "kube-apiserver --bind-address=127.0.0.1 --advertise-address=127.0.0.1 --endpoint-reconciler-type=none --secure-port="
                                + port + " --etcd-servers=" + etcd
                                + " --tls-cert-file=api/tls.crt --tls-private-key-file=api/tls.key --token-auth-file=tokens --authorization-mode=RBAC --watch-cache=false --disable-admission-plugins=TaintNodesByCondition"
                                + " --service-account-key-file=api/tls.crt --service-account-signing-key-file=api/tls.key --service-account-issuer=test"));
        Programs.eventually(() -> kubectl("get --raw /readyz"));
        programs.start(
                "controllers",
                Map.of(),
                command(
                        "KUBERNETES_HOME",
                        "kube-controller-manager --kubeconfig=kubeconfig --secure-port=0 --leader-elect=false --kube-api-qps=200 --controllers="
                                + controllers));
    }

    /** Returns a command line whose program is installed in the directory that a variable names. */
    static List<String> command(String variable, String line) {
        Prerequisites.require(System.getenv(variable) != null, variable + " is not set");
        List<String> words = new ArrayList<>(List.of(line.split(" ")));
        words.set(0, System.getenv(variable) + "/bin/" + words.getFirst());
        return words;
    }

    static List<String> kubectlCommand(String line) {
        return List.of(("kubectl --kubeconfig=kubeconfig --cache-dir=cache " + line).split(" "));
    }

    String kubectl(String line) throws IOException {
        return programs.run(kubectlCommand(line));
    }

    JsonNode get(String path) throws IOException {
        return new JsonMapper().readTree(kubectl("get --raw " + path));
    }

    List<JsonNode> list(String path) throws IOException {
        return get(path).path("items").valueStream().toList();
    }

    void create(String yaml) throws IOException {
        Files.writeString(root.resolve("resources.yaml"), yaml);
        kubectl("create --validate=false -f resources.yaml");
    }

    /** Starts the scheduler with its defaults, except that it ignores volumes. */
    Process startScheduler() throws IOException {
        Files.writeString(root.resolve("scheduler.yaml"), """
                apiVersion: kubescheduler.config.k8s.io/v1
                kind: KubeSchedulerConfiguration
                clientConnection: {kubeconfig: kubeconfig}
                leaderElection: {leaderElect: false}
                profiles: [{plugins: {multiPoint: {disabled: [{name: VolumeBinding}, {name: VolumeZone}]}}}]
                """);
        return programs.start(
                "scheduler",
                Map.of(),
                command("KUBERNETES_HOME", "kube-scheduler --config=scheduler.yaml --secure-port=0"));
    }

    /** Reports a pod's readiness, as its kubelet would. */
    void report(JsonNode pod, boolean isReady) throws IOException {
        report(pod, "Running", isReady);
    }

    void report(JsonNode pod, String phase, boolean isReady) throws IOException {
        ObjectNode next = (ObjectNode) pod.deepCopy();
        next.withObjectProperty("metadata").remove("resourceVersion");
        next.withObjectProperty("status")
                .put("phase", phase)
                .putArray("conditions")
                .addObject()
                .put("type", "Ready")
                .put("status", isReady ? "True" : "False");
        Files.writeString(root.resolve("pod.json"), next.toString());
        kubectl("replace -f pod.json --raw /api/v1/namespaces/%s/pods/%s/status"
                .formatted(
                        pod.at("/metadata/namespace").asString(),
                        pod.at("/metadata/name").asString()));
    }

    /** Runs the container of the deployment that replaces pods. Its output has the name of its namespace. */
    Process startRollout(String namespace, JsonNode spec) throws IOException {
        Map<String, String> variables = new HashMap<>(account(namespace, spec));
        variables.put("QUORATE_JAVA_OPTS", spec.at("/containers/0/env/0/value").asString());
        List<String> command = new ArrayList<>(List.of(Programs.QUORATE));
        command.addAll(words(namespace, spec.at("/containers/0/args")));
        command.add("--service-account=" + namespace);
        return programs.start(namespace, variables, command);
    }

    /** Runs the container's readiness probe, if it has one. */
    boolean isReady(String namespace, JsonNode spec) throws IOException {
        List<String> probe = words(namespace, spec.at("/containers/0/readinessProbe/exec/command"));
        return probe.isEmpty()
                || programs.start("probe", Map.of(), probe).onExit().join().exitValue() == 0;
    }

    /** The directory with the name of the namespace stands in for the pod's {@code /tmp}. */
    static List<String> words(String namespace, JsonNode array) {
        return array.valueStream()
                .map(word -> word.asString().replace("/tmp/", namespace + "/"))
                .toList();
    }

    /** Puts the files of the pod's service account into the directory with the namespace's name, and returns its variables. */
    Map<String, String> account(String namespace, JsonNode spec) throws IOException {
        Path directory = Files.createDirectories(root.resolve(namespace));
        Files.writeString(root.resolve("request.json"), "{}");
        String issued = kubectl("create -f request.json --raw /api/v1/namespaces/%s/serviceaccounts/%s/token"
                .formatted(namespace, spec.path("serviceAccountName").asString()));
        Files.writeString(
                directory.resolve("token"),
                new JsonMapper().readTree(issued).at("/status/token").asString());
        Files.writeString(directory.resolve("namespace"), namespace);
        Files.write(directory.resolve("ca.crt"), Files.readAllBytes(root.resolve("api/ca.crt")));
        return Map.of("KUBERNETES_SERVICE_HOST", "127.0.0.1", "KUBERNETES_SERVICE_PORT", "" + port);
    }
}
