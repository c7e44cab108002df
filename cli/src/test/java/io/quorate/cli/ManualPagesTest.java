package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every link in the manual resolves, and the index of decision records lists each one. */
class ManualPagesTest {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final List<String> DIRECTORIES = List.of("", "docs", "docs/adr", "spec", "benchmarks");
    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^```.*?^```");
    private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s]*)\\)");
    private static final Pattern MENTION = Pattern.compile("(docs/[\\w/-]+\\.md(?:#[\\w-]+)?)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");
    private static final Pattern RECORD_IN_INDEX = Pattern.compile("(?m)^- (\\[\\d+\\. .*)$");
    private static final Pattern NOT_IN_ANCHORS = Pattern.compile("[^\\p{L}\\p{N} _-]");

    @Test
    void everyLinkResolvesToAFileAndAHeading() throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path page : pages()) {
            for (String link : found(LINK, page)) {
                if (!link.contains("://") && !leadsSomewhere(page, link)) {
                    broken.add(ROOT.relativize(page) + " links to " + link);
                }
            }
        }
        assertThat(broken).isEmpty();
    }

    @Test
    void theIndexListsEveryDecisionRecordOnceUnderItsTitle() throws IOException {
        List<String> entries = new ArrayList<>();
        for (Path record : decisionRecords()) {
            entries.add("[" + found(HEADING, record).getFirst() + "](" + record.getFileName() + ")");
        }
        assertThat(found(RECORD_IN_INDEX, ROOT.resolve("docs/adr/README.md")))
                .containsExactlyInAnyOrderElementsOf(entries);
    }

    @Test
    void everyPageThatAMessageOrACommentNamesExists() throws IOException {
        List<String> links = new ArrayList<>();
        try (DirectoryStream<Path> modules =
                Files.newDirectoryStream(ROOT, module -> Files.exists(module.resolve("src/main")))) {
            for (Path module : modules) {
                try (Stream<Path> files = Files.walk(module.resolve("src/main"))) {
                    for (Path file : files.filter(each -> each.toString().matches(".*\\.(java|js|json)"))
                            .toList()) {
                        links.addAll(found(MENTION, file));
                    }
                }
            }
        }
        assertThat(links)
                .isNotEmpty()
                .allSatisfy(link -> assertThat(leadsSomewhere(ROOT.resolve("README.md"), link))
                        .as(link)
                        .isTrue());
    }

    @Test
    void everyDecisionRecordHasItsOwnNumberAndAmendsNoOther() throws IOException {
        List<Integer> numbers = new ArrayList<>();
        for (Path record : decisionRecords()) {
            String name = record.getFileName().toString();
            int number = Integer.parseInt(name.substring(0, name.indexOf('-')));
            numbers.add(number);
            assertThat(Files.readString(record))
                    .as(name)
                    .startsWith("# " + number + ". ")
                    .contains("\n## Decision\n")
                    .doesNotContainPattern("(?m)^Status:|This (amends|replaces) ");
        }
        assertThat(numbers).isNotEmpty().doesNotHaveDuplicates();
    }

    private static List<Path> decisionRecords() throws IOException {
        List<Path> records = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(ROOT.resolve("docs/adr"), "[0-9]*.md")) {
            files.forEach(records::add);
        }
        return records;
    }

    private static boolean leadsSomewhere(Path page, String link) throws IOException {
        String[] parts = link.split("#", 2);
        Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]).normalize();
        return Files.exists(target) && (parts.length == 1 || anchors(target).contains(parts[1]));
    }

    /** Returns the anchors that GitHub generates for the page's headings. */
    private static Set<String> anchors(Path page) throws IOException {
        return found(HEADING, page).stream()
                .map(heading -> NOT_IN_ANCHORS
                        .matcher(heading.toLowerCase(Locale.ROOT))
                        .replaceAll("")
                        .replace(' ', '-'))
                .collect(Collectors.toSet());
    }

    private static List<String> found(Pattern pattern, Path page) throws IOException {
        String text = CODE_BLOCK.matcher(Files.readString(page)).replaceAll("");
        return pattern.matcher(text).results().map(hit -> hit.group(1)).toList();
    }

    private static List<Path> pages() throws IOException {
        List<Path> pages = new ArrayList<>();
        for (String directory : DIRECTORIES) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(ROOT.resolve(directory), "*.md")) {
                files.forEach(pages::add);
            }
        }
        return pages;
    }
}
