package io.quorate.acceptance.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs Helm, with the API server of a {@link ControlPlane} if there is one. */
record Helm(Programs programs) {
    static final Path CHART = Path.of("../deploy/helm").toAbsolutePath().normalize();

    /** The last release whose chart has only the layout separate. */
    static final String RELEASE_050 = "507e090f";

    /** The last release whose chart has the layout separate as its default. */
    static final String RELEASE_060 = "18c98108";

    static List<String> command(String line) {
        return ControlPlane.command("HELM_HOME", "helm --kubeconfig=kubeconfig " + line);
    }

    String run(String line) throws IOException {
        return programs.run(command(line));
    }

    /** Runs a command that must fail, and returns its output. */
    String refused(String line) throws IOException {
        return refused(command(line));
    }

    String refused(List<String> command) throws IOException {
        String name = "refused-" + UUID.randomUUID();
        assertThat(programs.start(name, Map.of(), command).onExit().thenApply(Process::exitValue))
                .as(() -> command + ": " + programs.printed(name))
                .succeedsWithin(Programs.TIMEOUT)
                .isEqualTo(1);
        return programs.printed(name);
    }

    /** Writes the manifests as the manual renders them, and returns the file's name. */
    String render(String line) throws IOException {
        Files.writeString(programs.directory.resolve("rendered.yaml"), run("template --no-hooks " + line));
        return "rendered.yaml";
    }

    /** Returns the resources of {@code helm template}. */
    List<JsonNode> template(String line) throws IOException {
        KubernetesSerialization yaml = new KubernetesSerialization();
        return yaml.<List<HasMetadata>>unmarshal(run("template " + line)).stream()
                .map(each -> JsonMapper.shared().readTree(yaml.asJson(each)))
                .toList();
    }

    /** Returns the directory of the chart of a release. */
    Path formerChart(String commit) throws IOException {
        Path directory =
                Files.createDirectories(programs.directory.toAbsolutePath().resolve(commit));
        programs.run(Programs.words(
                "git -C %s archive -o %s.tar %s deploy/helm".formatted(CHART.resolve("../.."), directory, commit)));
        programs.run(Programs.words("tar xf %s.tar -C %1$s".formatted(commit)));
        return directory.resolve("deploy/helm");
    }
}
