package io.quorate.transfer.format;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The dialect of a CSV file, as detected from its header row.
 *
 * @param preamble the lines above the header: blank lines, comments, titles and Excel's {@code sep=} line
 * @param padded whether spaces around a separator are padding rather than cell content
 */
record CsvLayout(List<String> preamble, char separator, boolean padded) {
    private static final Pattern SEPARATOR = Pattern.compile("[,;\\t|]");
    private static final Pattern JSON = Pattern.compile("\\s*[{\\[]");

    /**
     * Detects the layout from the start of a file; empty if it is not CSV.
     *
     * @param isKeyColumn recognizes the column that every header must have
     */
    static Optional<CsvLayout> of(String head, Predicate<String> isKeyColumn, boolean hasCsvExtension) {
        List<String> lines = head.lines().toList();
        List<String> beforeJson = lines.stream()
                .takeWhile(line -> !JSON.matcher(line).lookingAt())
                .toList();
        Optional<String> header = beforeJson.stream()
                .filter(line -> !line.startsWith("#"))
                .filter(line ->
                        SEPARATOR.splitAsStream(line).anyMatch(cell -> isKeyColumn.test(cell.replace("\"", ""))))
                .findFirst();
        if (header.isPresent()) {
            return Optional.of(around(header.get(), lines));
        }
        // A table without a header is still treated as CSV, so that the error mentions the missing header.
        return beforeJson.stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .findFirst()
                .filter(line -> hasCsvExtension
                        || (beforeJson.size() == lines.size()
                                && SEPARATOR.matcher(line).find()))
                .map(line -> around(line, lines));
    }

    private static CsvLayout around(String header, List<String> lines) {
        String names = header.replaceAll("\"[^\"]*+\"", "x");
        Matcher found = SEPARATOR.matcher(names);
        String separator = found.find() ? found.group() : ",";
        List<String> preamble = lines.subList(0, lines.indexOf(header)).stream()
                .takeWhile(line -> line.startsWith("#") || filledCells(line, separator) <= 1)
                .toList();
        return new CsvLayout(
                preamble, separator.charAt(0), names.contains(separator + " ") || names.contains(" " + separator));
    }

    private static long filledCells(String line, String separator) {
        return Stream.of(line.replaceAll("\"[^\"]++\"", "x").replace("\"", "").split(Pattern.quote(separator)))
                .filter(cell -> !cell.isBlank())
                .count();
    }
}
