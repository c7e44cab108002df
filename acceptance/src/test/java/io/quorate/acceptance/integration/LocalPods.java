package io.quorate.acceptance.integration;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretProjection;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeProjection;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs the containers of rendered manifests as local processes, each at a loopback address of its own. It stands in for the
 * kubelet, the cluster DNS and the image. A secret is a directory with its name, and the namespace is {@code test}.
 */
final class LocalPods {
    private final Programs programs;
    private final Path root;
    private final Map<String, PodSpec> specs = new TreeMap<>();
    private final Map<String, String> addresses = new TreeMap<>();
    private final Map<String, Map<String, String>> environments = new HashMap<>();

    LocalPods(Programs programs, String manifests) throws IOException {
        this.programs = programs;
        this.root = programs.directory.toAbsolutePath();
        for (HasMetadata each : new KubernetesSerialization().<List<HasMetadata>>unmarshal(manifests)) {
            if (each instanceof StatefulSet set) {
                IntStream.range(0, set.getSpec().getReplicas())
                        .forEach(ordinal -> specs.put(
                                set.getMetadata().getName() + "-" + ordinal,
                                set.getSpec().getTemplate().getSpec()));
            } else if (each instanceof Job job) {
                specs.put(
                        job.getMetadata().getName().contains("-drain-") ? "drain" : "job",
                        job.getSpec().getTemplate().getSpec());
            } else if (each instanceof Secret secret) {
                Path directory = Files.createDirectories(
                        root.resolve(secret.getMetadata().getName()));
                for (Map.Entry<String, String> entry : secret.getData().entrySet()) {
                    Files.write(
                            directory.resolve(entry.getKey()),
                            Base64.getDecoder().decode(entry.getValue()));
                }
            }
        }
        specs.keySet()
                .forEach(pod -> addresses.put(
                        pod, "127.66." + ProcessHandle.current().pid() % 250 + "." + (addresses.size() + 1)));
        Files.write(
                root.resolve("hosts"),
                Stream.concat(
                                Stream.of("127.0.0.1 localhost"),
                                nodes().stream().map(pod -> address(pod) + " " + dnsName(pod)))
                        .toList());
    }

    List<String> nodes() {
        return specs.keySet().stream().filter(pod -> pod.matches(".*-\\d+")).toList();
    }

    String address(String pod) {
        return Objects.requireNonNull(addresses.get(pod));
    }

    static String dnsName(String pod) {
        return pod + "." + pod.replaceFirst("-\\d+$", "") + ".test.svc";
    }

    /** @param disk names the pod's volumes and its output */
    Process start(String pod, String disk) throws IOException {
        return start(pod, disk, UnaryOperator.identity());
    }

    /** @param edit changes each word of the container's command */
    Process start(String pod, String disk, UnaryOperator<String> edit) throws IOException {
        PodSpec spec = Objects.requireNonNull(specs.get(pod));
        Container container = spec.getContainers().getFirst();
        Path own = root.resolve("pods").resolve(disk);
        Files.createDirectories(own.resolve("tmp"));
        for (Volume volume : spec.getVolumes()) {
            if (volume.getProjected() != null) {
                for (VolumeProjection source : volume.getProjected().getSources()) {
                    project(source.getSecret(), own.resolve(volume.getName()));
                }
            }
        }
        UnaryOperator<String> mounted =
                text -> text.replaceAll("/(secrets|tmp)\\b", Matcher.quoteReplacement(own.toString()) + "/$1");
        Map<String, String> variables = environment(container, pod, address(pod), root);
        variables.replaceAll((_, value) -> mounted.apply(value));
        variables.putAll(Map.of(
                "HOST",
                // A controller that binds a loopback address would advertise it, and refuse nodes that have a name.
                container.getArgs().contains("serve") ? dnsName(pod) : address(pod),
                "DATA_DIR",
                own + "/data",
                "PATH",
                Path.of(Programs.QUORATE).getParent() + ":" + System.getenv("PATH"),
                "QUORATE_JAVA_OPTS",
                "-XX:TieredStopAtLevel=1 -Djdk.net.hosts.file=hosts"));
        environments.put(pod, variables);
        Stream<String> command = container.getCommand().isEmpty()
                ? Stream.of(Programs.QUORATE)
                : container.getCommand().stream()
                        .map(word -> expand(word, variables))
                        .map(mounted)
                        .map(edit);
        return programs.start(
                disk,
                variables,
                Stream.concat(command, container.getArgs().stream()).toList());
    }

    /** Runs a command in a pod that was started, and returns its output. The pod listens on its own address only. */
    String exec(String pod, String line) throws IOException {
        Map<String, String> variables = new HashMap<>(Objects.requireNonNull(environments.get(pod)));
        variables.put("CONTROLLER", "http://" + address(pod) + ":8000");
        String name = "exec-" + UUID.randomUUID();
        programs.start(name, variables, Programs.words(line)).onExit().join();
        return programs.printed(name);
    }

    /** Returns the last word of the pod's command, as its shell receives it. */
    String script(String pod) throws IOException {
        Container container =
                Objects.requireNonNull(specs.get(pod)).getContainers().getFirst();
        return expand(container.getCommand().getLast(), environment(container, pod, address(pod), root));
    }

    /** As the kubelet does: {@code $$} is a dollar sign, and a reference to an unknown variable stays. */
    private static String expand(String text, Map<String, String> variables) {
        return Pattern.compile("\\$\\$|\\$\\((\\w+)\\)")
                .matcher(text)
                .replaceAll(match -> Matcher.quoteReplacement(
                        match.group(1) == null ? "$" : variables.getOrDefault(match.group(1), match.group())));
    }

    private void project(SecretProjection secret, Path volume) throws IOException {
        Path source = root.resolve(secret.getName());
        List<KeyToPath> items = secret.getItems().isEmpty()
                ? Stream.of(Objects.requireNonNull(source.toFile().list()))
                        .map(key -> new KeyToPath(key, null, key, null))
                        .toList()
                : secret.getItems();
        for (KeyToPath item : items) {
            Path target = volume.resolve(item.getPath());
            Files.createDirectories(target.getParent());
            Files.copy(source.resolve(item.getKey()), target, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    static Map<String, String> environment(Container container, String pod, String ip, Path secrets)
            throws IOException {
        Map<String, String> fields = Map.of(
                "metadata.name",
                pod,
                "metadata.namespace",
                "test",
                "spec.nodeName",
                "machine-" + pod.charAt(pod.length() - 1),
                "status.podIP",
                ip,
                "metadata.labels['topology.kubernetes.io/zone']",
                "zone-" + pod.charAt(pod.length() - 1) % 3);
        Map<String, String> variables = new HashMap<>(Map.of("HOST", "0.0.0.0"));
        for (EnvVar each : container.getEnv()) {
            var from = each.getValueFrom();
            String value = from == null
                    ? each.getValue()
                    : from.getFieldRef() != null
                            ? fields.get(from.getFieldRef().getFieldPath())
                            : Files.readString(secrets.resolve(
                                    from.getSecretKeyRef().getName(),
                                    from.getSecretKeyRef().getKey()));
            variables.put(each.getName(), expand(Objects.requireNonNull(value), variables));
        }
        return variables;
    }
}
