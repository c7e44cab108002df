package io.quorate.acceptance.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JavaExamplesTest {
    @Test
    void everyExampleCompilesOnJava17(@TempDir Path directory) throws IOException {
        List<String> sources = new ArrayList<>();
        for (String page : List.of("java-client.md", "recipes.md")) {
            List<String> blocks = Examples.blocks(page, "java");
            assertThat(blocks).isNotEmpty().noneMatch(block -> block.contains("import io.quorate.api.*"));
            blocks.forEach(block -> sources.add(Examples.source("Example" + sources.size(), block)));
        }
        Examples.compile(directory, sources);
    }
}
