package io.quorate.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The documents at {@code /openapi.json} are complete and list the paths that the servers route. */
class OpenApiTest {
    private static final Path SOURCES = Path.of("src/main/java/io/quorate/http");
    private static final Path FILES_OF_THE_PAGE = Path.of("src/main/resources/ui/files.txt");
    private static final Pattern ROW =
            Pattern.compile("\\b(?:get|getWithoutHead|post|put|patch|delete)\\(\\s*\"(/[^\"]*)\"");
    private static final Pattern LISTED = Pattern.compile("Available paths: (.*?)(?:;|\\.$)");

    private final HttpFixture fixture = new HttpFixture();
    private final int worker = fixture.worker(new FakeWorkerService("w1"));
    private final int controller = fixture.controller(new FakeControllerService());

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void eachRoleServesItsDocumentWithTheVersionOfTheBuild() throws IOException {
        for (int port : new int[] {worker, controller}) {
            JsonNode document = document(port);
            assertThat(document.path("openapi").asString("")).isEqualTo("3.1.0");
            assertThat(document.path("info").path("version").asString("")).matches("\\d+\\.\\d+\\.\\d+(-SNAPSHOT)?");
        }
        assertThat(document(worker).path("info").path("title").asString("")).isEqualTo("Quorate worker");
        assertThat(document(controller).path("info").path("title").asString("")).isEqualTo("Quorate controller");
    }

    @Test
    void everyPathOfAWorkerIsDocumentedAndNoOther() throws IOException {
        assertThat(documented(worker)).isEqualTo(routed("WorkerHttp.java"));
    }

    @Test
    void everyPathOfAControllerIsDocumentedAndNoOther() throws IOException {
        Set<String> routed = routed("ControllerHttp.java");
        // StaticFiles adds the page and its files.
        routed.addAll(Set.of("/", "/ui/{file}"));
        assertThat(documented(controller)).isEqualTo(routed);
    }

    @Test
    void everyFileOfThePageIsDocumentedAndNoOther() throws IOException {
        JsonNode names = document(controller).at("/components/parameters/File/schema/enum");
        assertThat(names.valueStream().map(name -> name.asString("")))
                .containsExactlyInAnyOrderElementsOf(Files.readAllLines(FILES_OF_THE_PAGE));
    }

    @Test
    void anUnknownPathListsTheDocumentedOnes() throws IOException {
        assertThat(listed(worker)).isEqualTo(documented(worker));
        assertThat(listed(controller))
                .isEqualTo(documented(controller).stream()
                        .filter(path -> !path.startsWith("/ui/"))
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    @Test
    void everyReferenceResolvesAndEveryComponentIsReferenced() throws IOException {
        for (int port : new int[] {worker, controller}) {
            JsonNode document = document(port);
            Set<String> references = document.findValues("$ref").stream()
                    .map(reference -> reference.asString(""))
                    .collect(Collectors.toCollection(TreeSet::new));
            Set<String> components = new TreeSet<>();
            document.path("components")
                    .properties()
                    .forEach(kind -> kind.getValue()
                            .propertyNames()
                            .forEach(name -> components.add("#/components/" + kind.getKey() + "/" + name)));
            // The responses for undocumented paths and methods belong to no operation.
            components.remove("#/components/responses/NoSuchPath");
            components.remove("#/components/responses/MethodNotAllowed");
            references.remove("#/components/responses/NoSuchPath");
            assertThat(references).isEqualTo(components);
        }
    }

    private static JsonNode document(int port) throws IOException {
        return HttpFixture.send(port, "GET", "/openapi.json").json();
    }

    private static Set<String> documented(int port) throws IOException {
        return new TreeSet<>(document(port).path("paths").propertyNames());
    }

    private static Set<String> listed(int port) throws IOException {
        String detail =
                HttpFixture.send(port, "GET", "/nowhere").json().path("detail").asString("");
        return LISTED.matcher(detail)
                .results()
                .flatMap(list -> Stream.of(list.group(1).split(", ")))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the paths in the table of a server's source. */
    private static Set<String> routed(String file) throws IOException {
        return ROW.matcher(source(file))
                .results()
                .map(hit -> hit.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String source(String file) throws IOException {
        try (Stream<Path> files = Files.walk(SOURCES)) {
            return Files.readString(
                    files.filter(path -> path.endsWith(file)).findFirst().orElseThrow());
        }
    }
}
