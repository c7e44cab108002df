package io.quorate.acceptance.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;

/** The code blocks of the manual. */
final class Examples {
    static final String CLASS_PATH = System.getProperty("java.class.path");

    private static final Pattern CLASS = Pattern.compile("(?m)^(?:public )?class (\\w+)");
    private static final String IMPORTS = """
        import io.quorate.api.*;
        import io.quorate.client.*;
        import io.quorate.client.lock.*;
        import io.quorate.client.transaction.*;
        import java.nio.file.Path;
        import java.time.*;
        import java.util.*;
        """;

    private Examples() {}

    static List<String> blocks(String page, String language) throws IOException {
        return Pattern.compile("(?ms)^```" + language + "\n(.*?)^```")
                .matcher(Files.readString(Path.of("../docs", page)))
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    /** Returns a block as a source file. A fragment becomes a main method, with a {@code client} unless it has one. */
    static String source(String className, String block) {
        if (block.startsWith("import ")) {
            return block;
        }
        String client = block.contains("QuorateClient client") ? "" : "QuorateClient client = null;";
        return "%spublic class %s { public static void main(String[] arguments) throws Exception { %s\n%s}}"
                .formatted(IMPORTS, className, client, block);
    }

    /** Compiles the sources for Java 17. The use of a deprecated name is an error. */
    static void compile(Path directory, List<String> sources) throws IOException {
        List<String> arguments =
                new ArrayList<>(List.of("--release=17", "-proc:none", "-Xlint:deprecation", "-Werror"));
        arguments.addAll(List.of("-cp", CLASS_PATH, "-d", directory.toString()));
        for (String source : sources) {
            Matcher name = CLASS.matcher(source);
            assertThat(name.find()).as(source).isTrue();
            arguments.add(Files.writeString(directory.resolve(name.group(1) + ".java"), source)
                    .toString());
        }
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int exitCode = ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments.toArray(String[]::new));
        assertThat(exitCode).as(errors.toString(StandardCharsets.UTF_8)).isZero();
    }
}
