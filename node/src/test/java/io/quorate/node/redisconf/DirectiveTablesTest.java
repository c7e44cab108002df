package io.quorate.node.redisconf;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the tables and the example of redis-server.md against the code. */
class DirectiveTablesTest {
    private static Stream<String> section(String heading) throws IOException {
        return Files.readAllLines(Path.of("../docs/redis-server.md")).stream()
                .dropWhile(line -> !line.equals("## " + heading))
                .skip(1)
                .takeWhile(line -> !line.startsWith("## "));
    }

    private static List<String> firstColumn(String heading) throws IOException {
        return section(heading)
                .filter(line -> line.startsWith("| `"))
                .flatMap(row -> Stream.of(
                        row.split("\\|", -1)[1].replace("`", "").strip().split(", ", -1)))
                .toList();
    }

    @Test
    void theTablesListExactlyTheDirectivesThatAreNotIgnored() throws IOException {
        assertThat(firstColumn("Directives that take effect"))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(Directive.values()).map(Directive::text).toList());
        assertThat(firstColumn("Directives that stop the start"))
                .containsExactlyElementsOf(Stream.of(Refusal.values())
                        .flatMap(refusal -> refusal.names.stream())
                        .toList());
    }

    @Test
    void theExampleOfUsersIsAccepted() throws Exception {
        List<String> lines =
                section("Users").filter(line -> line.startsWith("user ")).toList();

        assertThat(Configs.users(String.join(";", lines))).hasSize(4);
    }
}
