package io.quorate.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks the conventions in every source file, and that each rule detects a violation. */
class ConventionsTest {

    private static final List<SourceFile> FILES = SourceFile.all();

    @Test
    void everyModuleIsScanned() {
        assertThat(FILES)
                .extracting(SourceFile::module)
                .contains("api", "client", "core", "redis", "node", "simulation", "cli", "acceptance", "benchmarks");
    }

    @Test
    void methodsStayShort() {
        assertThat(Conventions.longMethods(FILES)).isEmpty();
    }

    @Test
    void noFileHasForbiddenText() {
        assertThat(Conventions.leftovers(FILES)).isEmpty();
    }

    @Test
    void typeNamesAreNotVague() {
        assertThat(Conventions.vagueNames(FILES)).isEmpty();
    }

    @Test
    void everyPackageIsNullMarked() {
        assertThat(Conventions.unmarkedPackages(FILES)).isEmpty();
    }

    @Test
    void aMethodOneLineOverTheLimitIsReportedAndItsCommentDoesNotCount() {
        assertThat(Conventions.longMethods(List.of(method(Conventions.MAX_METHOD_LINES))))
                .isEmpty();
        assertThat(Conventions.longMethods(List.of(method(Conventions.MAX_METHOD_LINES + 1))))
                .containsExactly("core/src/main/java/io/quorate/core/A.java:4 long_ has 61 lines: split it");
    }

    @Test
    void aVagueNameIsReportedInNestedTypes() {
        assertThat(Conventions.vagueNames(List.of(main("class Log { record KeyUtils() {} }"))))
                .hasSize(1);
        assertThat(Conventions.vagueNames(List.of(main("class Database { interface Utility {} }"))))
                .isEmpty();
    }

    @Test
    void forbiddenTextIsReported() {
        String sleep = "Thread" + ".sleep(1);";
        String print = "System" + ".out.println();";
        assertThat(Conventions.leftovers(List.of(main("// TO" + "DO later")))).hasSize(1);
        assertThat(Conventions.leftovers(List.of(main(print)))).hasSize(1);
        assertThat(Conventions.leftovers(List.of(main(sleep)))).isEmpty();
        assertThat(Conventions.leftovers(List.of(test(sleep + print)))).hasSize(2);
        assertThat(Conventions.leftovers(List.of(test("@En" + "abledOnOs assume" + "True(a)"))))
                .hasSize(2);
        assertThat(Conventions.leftovers(List.of(new SourceFile("cli/src/main/java/A.java", print))))
                .isEmpty();
        assertThat(Conventions.leftovers(List.of(new SourceFile("server/src/main/web/a.js", "console" + ".log(1)"))))
                .hasSize(1);
    }

    @Test
    void aPackageWithoutNullMarkedIsReported() {
        SourceFile mark = new SourceFile("core/src/main/java/io/quorate/core/package-info.java", "@NullMarked\n");
        assertThat(Conventions.unmarkedPackages(List.of(main("class A {}")))).hasSize(1);
        assertThat(Conventions.unmarkedPackages(List.of(mark, main("class A {}"), test("class B {}"))))
                .isEmpty();
    }

    private static SourceFile main(String text) {
        return new SourceFile("core/src/main/java/io/quorate/core/A.java", text);
    }

    private static SourceFile test(String text) {
        return new SourceFile("core/src/test/java/io/quorate/core/ATest.java", text);
    }

    private static SourceFile method(int lineCount) {
        return main("class A {\n/** Says\n why. */\nvoid long_() {" + "\n".repeat(lineCount - 1) + "}\n}");
    }
}
