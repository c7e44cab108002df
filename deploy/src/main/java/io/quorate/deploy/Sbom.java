package io.quorate.deploy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Generates the SBOM of a packaged distribution and the license files of its components. */
record Sbom(Path home, Path mavenBom) {
    /** Returns the file contents by path. */
    Map<String, String> files() {
        JsonNode sbom = new JsonMapper().readTree(mavenBom);
        Map<String, String> files = new TreeMap<>();
        Set<String> lines = new TreeSet<>();
        for (JsonNode component : sbom.path("components")) {
            // Packaging strips native code from some jars, which invalidates Maven's hashes.
            ((ObjectNode) component).remove(List.of("hashes", "scope"));
            List<String> names = new ArrayList<>();
            for (JsonNode choice : component.path("licenses")) {
                JsonNode license = choice.path("license");
                String name = license.path("id")
                        .asString(license.path("name")
                                .asString(choice.path("expression").asString("")));
                names.add(name);
                if (license instanceof ObjectNode named && named.has("text")) {
                    byte[] text = Base64.getDecoder()
                            .decode(named.remove("text").path("content").asString());
                    files.put("licenses/" + name + ".txt", new String(text, StandardCharsets.UTF_8));
                }
            }
            lines.add("%s %s: %s"
                    .formatted(
                            component.path("name").asString(),
                            component.path("version").asString(),
                            String.join(", ", names)));
        }
        if (Files.isDirectory(home.resolve("runtime"))) {
            String license = "GPL-2.0-only WITH Classpath-exception-2.0";
            sbom.withArrayProperty("components")
                    .addObject()
                    .put("type", "platform")
                    .put("name", "OpenJDK")
                    .put("version", Runtime.version().toString())
                    .putArray("licenses")
                    .addObject()
                    .put("expression", license);
            lines.add("OpenJDK " + Runtime.version() + ": " + license + ", see runtime/legal");
        }
        files.put(
                "licenses/README",
                "The components of Quorate and their licenses. Each jar has its own notices in META-INF.\n\n"
                        + String.join("\n", lines) + "\n");
        files.put("sbom.json", sbom.toPrettyString() + "\n");
        return files;
    }
}
