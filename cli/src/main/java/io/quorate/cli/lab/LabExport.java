package io.quorate.cli.lab;

import io.quorate.platform.files.Resources;
import io.quorate.simulation.lab.BadLinkException;
import io.quorate.simulation.lab.LabLink;
import io.quorate.simulation.lab.Lesson;
import io.quorate.simulation.lab.Playback;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes the lessons as one HTML file. Browsers do not load modules or JSON from {@code file:} URLs, so the scripts are
 * in an import map and the server's responses in a data block.
 */
public final class LabExport {
    private static final String PAGE = "index.html";
    private static final String MARK = "<script type=\"application/json\" id=\"responses\">";
    private static final String ICON = "/ui/icon.svg";
    private static final List<String> LICENSES = List.of("LICENSE-htm.txt", "LICENSE-preact.txt");
    private static final Pattern IMPORT = Pattern.compile("from \"(?:\\./|/)([a-z/-]+\\.js)\"");
    private static final Pattern STYLESHEET = Pattern.compile("<link rel=\"stylesheet\" href=\"([^\"]+)\">");

    private LabExport() {}

    /**
     * Returns the page that it wrote. It replaces an earlier export, but no other file of that name.
     *
     * @throws FileAlreadyExistsException if there is such a file
     */
    public static Path to(Path directory) throws IOException {
        Path page = Files.createDirectories(directory).resolve(PAGE);
        if (Files.exists(page)
                && !Files.readString(page, StandardCharsets.ISO_8859_1).contains(MARK)) {
            throw new FileAlreadyExistsException(page.toString());
        }
        Path partial = directory.resolve(PAGE + ".partial");
        try {
            Files.writeString(partial, page());
            Files.move(partial, page, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(partial);
        }
        for (String license : LICENSES) {
            Files.writeString(directory.resolve(license), resource("/ui/vendor/" + license));
        }
        return page;
    }

    private static String page() {
        Map<String, String> modules = new TreeMap<>();
        addModule("lab/app.js", modules);
        String scripts = MARK + json(responses()) + "</script>"
                + "<script type=\"importmap\">" + json(Map.of("imports", modules)) + "</script>"
                + "<script type=\"module\">import \"lab/app.js\";</script>";
        return STYLESHEET
                .matcher(withIcon(resource("/lab/index.html")))
                .replaceAll(link -> Matcher.quoteReplacement("<style>" + resource(link.group(1)) + "</style>"))
                .replaceAll("<link rel=\"modulepreload\".*>", "")
                .replace("<script type=\"module\" src=\"/lab/app.js\"></script>", scripts);
    }

    private static Map<String, String> responses() {
        Map<String, Object> about = new TreeMap<>(LabServer.about());
        about.put("exported", true);
        Map<String, String> responses = new TreeMap<>();
        responses.put("/lab/api/about", json(about));
        responses.put("/lab/protocol.md", resource("/lab/protocol.md"));
        for (Lesson lesson : Lesson.all()) {
            String link = "lesson=" + lesson.name();
            try {
                responses.put(link, json(Playback.of(new LabLink(link))));
            } catch (BadLinkException impossible) {
                throw new IllegalStateException(link + " is a built-in lesson", impossible);
            }
        }
        return responses;
    }

    /** Adds a module and those that it imports. A data URL is no base for paths, so they become bare names. */
    private static void addModule(String name, Map<String, String> modules) {
        if (modules.putIfAbsent(name, "") == null) {
            String source = IMPORT.matcher(withIcon(resource("/" + name))).replaceAll(found -> {
                String imported = (found.group().contains("\"./") ? "lab/" : "") + found.group(1);
                addModule(imported, modules);
                return "from \"" + imported + "\"";
            });
            modules.put(name, dataUrl("text/javascript", source));
        }
    }

    private static String withIcon(String text) {
        return text.replace(ICON, dataUrl("image/svg+xml", resource(ICON)));
    }

    private static String dataUrl(String type, String text) {
        return "data:" + type + ";base64," + Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns JSON that cannot end the script element around it. */
    private static String json(Object value) {
        return LabServer.JSON.writeValueAsString(value).replace("<", "\\u003c");
    }

    private static String resource(String path) {
        return Resources.text(LabExport.class, path);
    }
}
