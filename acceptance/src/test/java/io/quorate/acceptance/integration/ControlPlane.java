package io.quorate.acceptance.integration;

import io.quorate.acceptance.cluster.PortBlock;
import io.quorate.acceptance.cluster.Prerequisites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A Kubernetes API server on loopback, with its controllers for StatefulSets and disruption budgets. No pod is ever run. */
final class ControlPlane {
    private final Programs programs;
    private final int port = PortBlock.free();
    private final Path root;

    ControlPlane(Programs programs) throws IOException {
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
                                + " --tls-cert-file=api/tls.crt --tls-private-key-file=api/tls.key --token-auth-file=tokens --authorization-mode=RBAC --watch-cache=false"
                                + " --service-account-key-file=api/tls.crt --service-account-signing-key-file=api/tls.key --service-account-issuer=test"));
        Programs.eventually(() -> kubectl("get --raw /readyz"));
        programs.start(
                "controllers",
                Map.of(),
                command(
                        "KUBERNETES_HOME",
                        "kube-controller-manager --kubeconfig=kubeconfig --secure-port=0 --leader-elect=false --controllers=statefulset,disruption"));
    }

    /** Returns a command line whose program is installed in the directory that a variable names. */
    static List<String> command(String variable, String line) {
        Prerequisites.require(System.getenv(variable) != null, variable + " is not set");
        List<String> words = new ArrayList<>(List.of(line.split(" ")));
        words.set(0, System.getenv(variable) + "/bin/" + words.getFirst());
        return words;
    }

    String kubectl(String line) throws IOException {
        return programs.run(List.of(("kubectl --kubeconfig=kubeconfig --cache-dir=cache " + line).split(" ")));
    }

    JsonNode get(String path) throws IOException {
        return new JsonMapper().readTree(kubectl("get --raw " + path));
    }

    /** Reports a pod's readiness, as its kubelet would. */
    void report(JsonNode pod, boolean isReady) throws IOException {
        ObjectNode next = (ObjectNode) pod.deepCopy();
        next.withObjectProperty("metadata").remove("resourceVersion");
        next.withObjectProperty("status")
                .put("phase", "Running")
                .putArray("conditions")
                .addObject()
                .put("type", "Ready")
                .put("status", isReady ? "True" : "False");
        Files.writeString(root.resolve("pod.json"), next.toString());
        kubectl("replace -f pod.json --raw /api/v1/namespaces/default/pods/"
                + pod.at("/metadata/name").asString() + "/status");
    }

    /** Runs the container of a deployment with the token of its service account. */
    void startDeployment(String name) throws IOException {
        JsonNode pod =
                get("/apis/apps/v1/namespaces/default/deployments/" + name).at("/spec/template/spec");
        Files.writeString(root.resolve("request.json"), "{}");
        String issued = kubectl("create -f request.json --raw /api/v1/namespaces/default/serviceaccounts/"
                + pod.path("serviceAccountName").asString() + "/token");
        Files.writeString(
                root.resolve("api/token"),
                new JsonMapper().readTree(issued).at("/status/token").asString());
        Files.writeString(root.resolve("api/namespace"), "default");
        programs.start(
                name,
                Map.of(
                        "KUBERNETES_SERVICE_HOST",
                        "127.0.0.1",
                        "KUBERNETES_SERVICE_PORT",
                        "" + port,
                        "QUORATE_JAVA_OPTS",
                        pod.at("/containers/0/env/0/value").asString()),
                Programs.words(pod.at("/containers/0/args")
                        .valueStream()
                        .map(JsonNode::asString)
                        .collect(Collectors.joining(" ", "quorate ", " --service-account api"))));
    }
}
