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
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Checks that every class, method and package named in ARCHITECTURE.md exists. */
class ArchitecturePageTest {
    private static final Path PAGE = Path.of("../ARCHITECTURE.md");
    private static final Pattern CLASS = Pattern.compile("`([A-Z]\\w*[a-z]\\w*)(?:\\.(\\w+))?`");
    private static final Pattern PACKAGE = Pattern.compile("`((?:core|server)\\.[a-z.]+)`");

    private final Map<String, List<JavaClass>> classes =
            ArchitectureTest.PRODUCT.stream().collect(groupingBy(JavaClass::getSimpleName));

    @Test
    void everyClassAndMethodExists() throws IOException {
        assertThat(named(CLASS))
                .hasSizeGreaterThan(20)
                .filteredOn(name -> !exists(name.group(1), name.group(2)))
                .extracting(MatchResult::group)
                .isEmpty();
    }

    private boolean exists(String type, @Nullable String method) {
        return classes.getOrDefault(type, List.of()).stream()
                .anyMatch(found -> method == null
                        || found.getMethods().stream()
                                .anyMatch(each -> each.getName().equals(method)));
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
        return what.matcher(Files.readString(PAGE)).results().toList();
    }
}
