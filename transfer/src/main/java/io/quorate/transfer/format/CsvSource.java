package io.quorate.transfer.format;

import io.quorate.platform.failure.CommandFailedException;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.KeySource;
import io.quorate.transfer.key.KeyTarget;
import io.quorate.transfer.key.Warnings;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Reads a CSV table whose header names the members of a record. Not thread-safe. */
final class CsvSource implements KeySource {
    private static final String EXPIRES = "expiresMillis";

    /**
     * Replaces bytes that cannot be decoded, so that their line can be reported. Valid text never contains a lone
     * surrogate.
     */
    private static final int UNDECODABLE = 0xDFFF;

    /** How databases and R write a missing value. A key or a value is never missing. */
    private static final Set<String> MISSING = Set.of("", "NULL", "null", "\\N", "NA");

    /** pandas writes an integer column that has gaps as floats. */
    private static final Pattern INTEGER = Pattern.compile("(\\d{1,18})(\\.0+)?");

    private final CsvRows rows;
    private final Predicate<String> ignores;
    private final Warnings warnings;
    private List<String> header = List.of();

    /** The member that each column sets; empty if the column has no name, or is ignored. */
    private List<String> columns = List.of();

    /** Takes ownership of the stream, which must be positioned after any byte-order mark. */
    CsvSource(InputStream in, Charset encoding, CsvLayout layout, TextFormats options, Warnings warnings)
            throws IOException {
        this.warnings = warnings;
        this.ignores = options.ignores();
        var decoder = encoding.newDecoder()
                .onMalformedInput(CodingErrorAction.REPLACE)
                .replaceWith(Character.toString(UNDECODABLE));
        this.rows = new CsvRows(new InputStreamReader(in, decoder), layout, options.quotes(), RecordParser.MAX_BYTES);
        if (layout.preamble().stream().anyMatch(line -> line.matches("(?!#|sep=).*[\\p{L}\\d].*"))) {
            warnings.warn(
                    "The text above the header in line " + (layout.preamble().size() + 1) + " was skipped.");
        }
    }

    static boolean isKeyColumn(String name) {
        return Set.of("key", "keyBase64").contains(member(name));
    }

    private static String member(String column) {
        return RecordParser.MEMBERS.stream()
                .filter(column.replaceAll("[\\s\\h_-]", "")::equalsIgnoreCase)
                .findFirst()
                .orElse(column.strip());
    }

    @Override
    public void copyTo(KeyTarget target) throws IOException, CommandFailedException {
        RecordParser records = new RecordParser(target, ignores);
        try (rows) {
            for (Optional<CsvRows.Row> next = rows.next(); next.isPresent(); next = rows.next()) {
                String location = "line " + next.get().line();
                Optional<Item.Rejected> error = switch (next.get()) {
                    case CsvRows.Row.Broken(long _, String reason) -> Optional.of(Item.fatal(reason));
                    case CsvRows.Row.Cells(long _, List<String> cells) ->
                        header.isEmpty() ? header(cells) : row(location, cells, records);
                };
                if (error.isPresent()) {
                    target.write(location, error.get());
                    if (error.get().cause() == Item.Cause.FATAL) {
                        return;
                    }
                }
            }
        }
    }

    private Optional<Item.Rejected> header(List<String> cells) {
        header = cells;
        columns = cells.stream()
                .map(CsvSource::member)
                .map(name -> name.isEmpty() || RecordParser.MEMBERS.contains(name) || !ignores.test(name) ? name : "")
                .toList();
        return headerError()
                .map(error -> Item.fatal(error + ". The first row of a CSV file must name the columns"
                        + " key and value, and may name " + EXPIRES + " and contentType; it has "
                        + String.join(", ", cells)));
    }

    private Optional<String> headerError() {
        if (columns.stream().noneMatch(CsvSource::isKeyColumn)) {
            return Optional.of("the header has no column key");
        }
        for (String column : columns.stream().filter(each -> !each.isEmpty()).toList()) {
            if (!RecordParser.MEMBERS.contains(column)) {
                return Optional.of("the column '" + column + "' is unknown" + RecordParser.IGNORE_HINT);
            }
            if (columns.indexOf(column) != columns.lastIndexOf(column)) {
                return Optional.of("the column " + column + " appears twice");
            }
        }
        return columns.contains("value") || columns.contains("valueBase64")
                ? Optional.empty()
                : Optional.of("the header has no column value");
    }

    /** Passes a row to the parser, unless it is skipped, or rejected with the result. */
    private Optional<Item.Rejected> row(String location, List<String> cells, RecordParser records)
            throws IOException, CommandFailedException {
        if (cells.stream().allMatch(String::isEmpty)
                || (cells.size() == 1 && cells.getFirst().isBlank())) {
            return Optional.empty();
        }
        if (cells.stream().anyMatch(cell -> cell.codePoints().anyMatch(each -> each == UNDECODABLE))) {
            return Optional.of(
                    Item.fatal("the text is not UTF-8 or UTF-16; save the file as UTF-8 (\"CSV UTF-8\" in Excel)"));
        }
        if (isHeaderOfAppendedFile(cells)) {
            return Optional.empty();
        }
        if (cells.equals(header)) {
            warnings.warn(
                    "A row repeats the header and was imported as a record. Delete its key if that was not intended.");
        }
        if (cells.size() > columns.size()
                || !columns.subList(cells.size(), columns.size()).stream().allMatch(String::isEmpty)) {
            return Optional.of(
                    Item.malformed("the row has " + cells.size() + " cells, but the header has " + columns.size()));
        }
        return record(location, cells, records);
    }

    /** Only a byte-order mark proves this, since {@code key,value} is also a valid record. */
    private boolean isHeaderOfAppendedFile(List<String> cells) {
        if (!cells.getFirst().startsWith("\uFEFF")) {
            return false;
        }
        List<String> unmarked = new ArrayList<>(cells);
        unmarked.set(0, cells.getFirst().replaceAll("[\uFEFF\"]", ""));
        return unmarked.equals(header);
    }

    private Optional<Item.Rejected> record(String location, List<String> cells, RecordParser records)
            throws IOException, CommandFailedException {
        ObjectNode record = JsonNodeFactory.instance.objectNode();
        for (int i = 0; i < cells.size(); i++) {
            String column = columns.get(i);
            String cell = cells.get(i);
            boolean isUnnamed = !cell.isBlank() && header.get(i).isBlank();
            if (!column.isEmpty()) {
                put(record, column, cell);
            } else if (isUnnamed && i == 0) {
                warnings.warn("The first column has no name, like the row index of pandas or R, and was skipped.");
            } else if (isUnnamed && !ignores.test("column " + (i + 1))) {
                return Optional.of(Item.malformed(
                        "cell " + (i + 1) + " is not empty, but its column has no name" + RecordParser.IGNORE_HINT));
            }
        }
        if (!record.has("value") && !record.has("valueBase64")) {
            record.put(columns.contains("value") ? "value" : "valueBase64", "");
        }
        if (!record.has("key") && !record.has("keyBase64")) {
            return Optional.of(Item.malformed("the key is empty"));
        }
        records.read(location, record);
        return Optional.empty();
    }

    /** An empty cell sets nothing, so that a table may have both {@code value} and {@code valueBase64}. */
    private static void put(ObjectNode record, String column, String cell) {
        if (column.startsWith("key") || column.startsWith("value")) {
            if (!cell.isEmpty()) {
                record.put(column, cell);
            }
            return;
        }
        String text = cell.strip();
        Matcher integer = INTEGER.matcher(text);
        if (column.equals(EXPIRES) && integer.matches()) {
            record.put(column, Long.parseLong(integer.group(1)));
        } else if (column.equals("db") && text.matches("\\d{1,3}")) {
            record.put(column, Integer.parseInt(text));
        } else if (!MISSING.contains(text)) {
            record.put(column, text);
        }
    }
}
