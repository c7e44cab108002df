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

/** The SBOM of a distribution as it is packed, and the licences of its parts. */
record PartsList(Path home, Path ofMaven) {
    /** Contents by path. */
    Map<String, String> files() {
        JsonNode sbom = new JsonMapper().readTree(ofMaven);
        Map<String, String> files = new TreeMap<>();
        Set<String> lines = new TreeSet<>();
        for (JsonNode part : sbom.path("components")) {
            // Some jars lose native code, so Maven's hashes are not theirs.
            ((ObjectNode) part).remove(List.of("hashes", "scope"));
            List<String> names = new ArrayList<>();
            for (JsonNode choice : part.path("licenses")) {
                JsonNode licence = choice.path("license");
                String name = licence.path("id")
                        .asString(licence.path("name")
                                .asString(choice.path("expression").asString("")));
                names.add(name);
                if (licence instanceof ObjectNode named && named.has("text")) {
                    byte[] text = Base64.getDecoder()
                            .decode(named.remove("text").path("content").asString());
                    files.put("licenses/" + name + ".txt", new String(text, StandardCharsets.UTF_8));
                }
            }
            lines.add("%s %s: %s"
                    .formatted(
                            part.path("name").asString(), part.path("version").asString(), String.join(", ", names)));
        }
        if (Files.isDirectory(home.resolve("runtime"))) {
            String licence = "GPL-2.0-only WITH Classpath-exception-2.0";
            sbom.withArrayProperty("components")
                    .addObject()
                    .put("type", "platform")
                    .put("name", "OpenJDK")
                    .put("version", Runtime.version().toString())
                    .putArray("licenses")
                    .addObject()
                    .put("expression", licence);
            lines.add("OpenJDK " + Runtime.version() + ": " + licence + ", see runtime/legal");
        }
        files.put(
                "licenses/README",
                "The parts of Quorate and their licences. Jars keep their own notices in META-INF.\n\n"
                        + String.join("\n", lines) + "\n");
        files.put("sbom.json", sbom.toPrettyString() + "\n");
        return files;
    }
}
