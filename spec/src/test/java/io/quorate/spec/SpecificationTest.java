package io.quorate.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.linesOf;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * TLC finds no error in the protocol, and finds one whenever a rule is disabled.
 *
 * <p>The tables in the README match TLC's results.
 */
@Tag("background")
class SpecificationTest {
    private static final Path SPECIFICATIONS = Path.of("").toAbsolutePath();
    /** The losses of {@code Healing.tla}, in the order of the README's columns. */
    private static final List<String> LOSSES = List.of("a", "b", "c", "a, b", "a, c", "b, c");

    /** The models that CI checks even if they are unchanged, to test TLC and this class. */
    private static final Set<String> SAMPLE = Set.of(
            "LeaseReads",
            "WithoutAckAfterSync",
            "WithoutFenceQuorum",
            "WithoutLeaderDiskCounts",
            "TxnBasic",
            "TxnWithoutExactRevision",
            "TxnWithoutCutOfNewestTerm");

    /** The fingerprints of the models when they last passed. */
    private static final List<String> RECORDED = linesOf(SPECIFICATIONS.resolve("checked.txt"));

    private static final Set<String> PASSED = ConcurrentHashMap.newKeySet();

    private static final ExecutorService PROCESSORS =
            Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());

    private final ModelChecker checker = new ModelChecker(SPECIFICATIONS, SPECIFICATIONS.resolve("target"));
    private final List<Model> models = Model.all(SPECIFICATIONS.resolve("models"));

    @TestFactory
    Stream<DynamicTest> sampleAndChangedModels() {
        assertThat(models.stream().map(Model::name).toList()).containsAll(SAMPLE);
        return checked(models.stream().filter(SpecificationTest::runsInCi).toList());
    }

    @TestFactory
    @Tag("long")
    Stream<DynamicTest> otherModels() {
        return checked(models.stream().filter(model -> !runsInCi(model)).toList());
    }

    private static boolean runsInCi(Model model) {
        return SAMPLE.contains(model.name()) || !RECORDED.contains(model.fingerprint());
    }

    /** Checks the models in parallel, one per processor. */
    private Stream<DynamicTest> checked(List<Model> models) {
        List<Future<Run>> runs = models.stream()
                .map(model -> PROCESSORS.submit(() -> checker.check(model)))
                .toList();
        return IntStream.range(0, runs.size())
                .mapToObj(number -> dynamicTest(
                        title(models.get(number)),
                        () -> check(models.get(number), runs.get(number).get())));
    }

    /** Writes the next version of {@code checked.txt}, which omits the changed models that did not pass. */
    @AfterAll
    static void end() throws IOException {
        PROCESSORS.shutdownNow();
        Files.write(
                SPECIFICATIONS.resolve("target/checked.txt"),
                Model.all(SPECIFICATIONS.resolve("models")).stream()
                        .map(Model::fingerprint)
                        .filter(each -> RECORDED.contains(each) || PASSED.contains(each))
                        .toList());
    }

    private static String title(Model model) {
        return model.name() + ": "
                + model.violated().map(invariant -> invariant + " is violated").orElse("holds");
    }

    private static void check(Model model, Run run) throws IOException {
        assertThat(run.violated())
                .as("invariant violated by %s, see %s", model.name(), run.file())
                .isEqualTo(model.violated());
        assertThat(run.holds())
                .as("%s completed, see %s", model.name(), run.file())
                .isEqualTo(model.violated().isEmpty());
        assertThat(readme()).as("what README.md says of %s", model.name()).contains(rows(model, run));
        PASSED.add(model.fingerprint());
    }

    /** Returns the expected README rows for the model; in the first table, text columns follow. */
    private static List<String> rows(Model model, Run run) {
        List<String> rows = new ArrayList<>();
        rows.add(String.format(
                Locale.ROOT,
                "| `%s` | %s | %d | %,d |",
                model.name(),
                model.violated().orElse("–"),
                run.depth(),
                run.distinctStates()));
        if (model.module().equals("Healing")) {
            rows.add("| `%s` | %s |"
                    .formatted(model.name(), LOSSES.stream().map(run::after).collect(Collectors.joining(" | "))));
        }
        return rows;
    }

    private static String readme() throws IOException {
        return Files.readString(SPECIFICATIONS.resolve("README.md"));
    }

    @Test
    void aChangedModuleChangesTheFingerprintsOfExactlyTheModelsThatUseIt(@TempDir Path copy) throws IOException {
        Path directory = Files.createDirectory(copy.resolve("models"));
        for (Model model : models) {
            Files.copy(model.file(), directory.resolve(model.name() + ".cfg"));
            String module = model.module() + ".tla";
            Files.copy(SPECIFICATIONS.resolve(module), copy.resolve(module), StandardCopyOption.REPLACE_EXISTING);
        }
        List<String> before = models.stream().map(Model::fingerprint).toList();

        Files.writeString(copy.resolve("Replication.tla"), "changed", StandardOpenOption.APPEND);

        assertThat(Model.all(directory))
                .filteredOn(model -> !before.contains(model.fingerprint()))
                .extracting(Model::module)
                .containsOnly("Replication", "Healing", "Restores", "Relaxed");
    }

    @Test
    void everyRuleIsDisabledByOneModel() throws IOException {
        List<String> rules = new ArrayList<>(Model.rules(SPECIFICATIONS.resolve("Replication.tla")));
        rules.addAll(Model.rules(SPECIFICATIONS.resolve("Lease.tla")));
        rules.addAll(Model.rules(SPECIFICATIONS.resolve("LongLocks.tla")));
        rules.addAll(Model.rules(SPECIFICATIONS.resolve("LongWrites.tla")));
        rules.addAll(Model.rules(SPECIFICATIONS.resolve("Transactions.tla")));
        assertThat(models.stream().flatMap(model -> model.broken().stream()))
                .containsExactlyInAnyOrderElementsOf(rules);
    }

    @Test
    void aModelEitherDisablesOneRuleAndFailsOrDisablesNoneAndHolds() {
        assertThat(models).allSatisfy(model -> assertThat(model.broken()).hasSizeLessThanOrEqualTo(1));
    }
}
