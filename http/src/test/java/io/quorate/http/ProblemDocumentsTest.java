package io.quorate.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Problem;
import io.quorate.http.message.Problems;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The manual's error page and the OpenAPI documents list exactly the problems, each with its status. */
class ProblemDocumentsTest {
    private static final Path PAGE = Path.of("../docs/problems.md");
    private static final Pattern HEADING = Pattern.compile("(?m)^### (.*)$");

    private final HttpFixture fixture = new HttpFixture();
    private final JsonNode worker = document(fixture.worker(new FakeWorkerService("w1")));
    private final JsonNode controller = document(fixture.controller(new FakeControllerService()));

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void thePageHasEveryProblemWithItsStatusAndNoOther() throws IOException {
        assertThat(HEADING.matcher(Files.readString(PAGE)).results().map(hit -> hit.group(1)))
                .containsExactlyInAnyOrderElementsOf(
                        names(problem -> "`" + problem.type() + "` (" + problem.httpStatus() + ")"));
    }

    @Test
    void theDocumentsListEveryProblemAndNoOther() {
        for (JsonNode document : List.of(worker, controller)) {
            JsonNode known = document.path("components")
                    .path("schemas")
                    .path("ProblemType")
                    .path("enum");
            assertThat(known.valueStream().map(type -> type.asString("")))
                    .containsExactlyInAnyOrderElementsOf(names(problem -> Problems.TYPE_PREFIX + problem.type()));
        }
    }

    @Test
    void everyProblemIsAResponseOfSomePathWithItsOwnStatus() {
        Set<String> answered = new TreeSet<>();
        for (JsonNode document : List.of(worker, controller)) {
            document.path("components").path("responses").forEach(response -> {
                JsonNode content = response.path("content").path(Problems.MEDIA_TYPE);
                JsonNode properties = content.path("schema").path("properties");
                properties.path("type").path("enum").forEach(type -> {
                    Problem problem = problem(type.asString(""));
                    answered.add(problem.type());
                    // HTTP has a more specific status for oversized headers.
                    int status = properties.path("status").path("const").asInt(0);
                    assertThat(status == 431 ? 400 : status).as(problem.type()).isEqualTo(problem.httpStatus());
                });
                if (!content.isMissingNode()) {
                    isSound(content.path("example"));
                }
            });
        }
        assertThat(answered).containsExactlyInAnyOrderElementsOf(names(Problem::type));
    }

    private static void isSound(JsonNode example) {
        Problem problem = problem(example.path("type").asString(""));
        assertThat(example.path("retryable").asBoolean()).as(problem.type()).isEqualTo(problem.retryable());
        assertThat(example.path("title").asString("")).isEqualTo(Problems.title(problem));
    }

    private static Problem problem(String type) {
        return Arrays.stream(Problem.values())
                .filter(problem -> type.equals(Problems.TYPE_PREFIX + problem.type()))
                .findFirst()
                .orElseThrow(() -> new AssertionError("unknown problem " + type));
    }

    private static List<String> names(Function<Problem, String> name) {
        return Arrays.stream(Problem.values()).map(name).toList();
    }

    private static JsonNode document(int port) {
        try {
            return HttpFixture.send(port, "GET", "/openapi.json").json();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
