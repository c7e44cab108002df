package io.quorate.acceptance;

import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Checks that the classes, members and packages named in the descriptions of the code exist. */
class ArchitecturePageTest {
    private static final List<String> SOURCES = List.of(
            "ARCHITECTURE.md",
            "docs/formats.md",
            "core/src/main/java",
            "redis/src/main/java",
            "storage/src/main/java",
            "resp/src/main/java",
            "http/src/main/java",
            "transfer/src/main/java",
            "node/src/main/java");
    private static final Pattern JAVADOC_CODE = Pattern.compile("\\{@code[\\s*]+([^}]+)}");
    private static final Pattern CLASS = Pattern.compile("`([A-Z]\\w*[a-z]\\w*)(?:\\.(\\w+))?`");
    private static final Pattern PACKAGE =
            Pattern.compile("`(?!node.lock)((?:core|redis|platform|storage|resp|http|transfer|node)\\.[a-z.]+)`");

    private final Map<String, List<JavaClass>> classes =
            ArchitectureTest.PRODUCT.stream().collect(groupingBy(JavaClass::getSimpleName));

    @Test
    void everyClassAndMemberExists() throws IOException {
        assertThat(named(CLASS))
                .hasSizeGreaterThan(20)
                .filteredOn(name -> !exists(name.group(1), name.group(2)))
                .extracting(MatchResult::group)
                .isEmpty();
    }

    private boolean exists(String type, @Nullable String member) {
        return classes.getOrDefault(type, List.of()).stream()
                .anyMatch(found -> member == null
                        || found.getMembers().stream()
                                .anyMatch(each -> each.getName().equals(member)));
    }

    @Test
    void everyPackageExists() throws IOException {
        assertThat(named(PACKAGE))
                .hasSizeGreaterThan(5)
                .filteredOn(name -> !ArchitectureTest.PRODUCT.containPackage("io.quorate." + name.group(1)))
                .extracting(MatchResult::group)
                .isEmpty();
    }

    private static List<MatchResult> named(Pattern what) throws IOException {
        StringBuilder text = new StringBuilder();
        for (String source : SOURCES) {
            try (Stream<Path> files = Files.walk(Path.of("..", source))) {
                for (Path file :
                        files.filter(ArchitecturePageTest::describesCode).toList()) {
                    text.append(JAVADOC_CODE.matcher(Files.readString(file)).replaceAll("`$1`"));
                }
            }
        }
        return what.matcher(text).results().toList();
    }

    private static boolean describesCode(Path file) {
        return file.endsWith("package-info.java") || file.toString().endsWith(".md");
    }
}
