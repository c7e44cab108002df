package io.quorate.cli.transfer;

import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.csv.CsvMapper;
import tools.jackson.dataformat.csv.CsvSchema;

/** A table whose first row names the members of a record, with commas, semicolons or tabs. Not thread-safe. */
final class CsvSource implements RecordSource {
    /** A first row that is not JSON and has a separator, which is group 1. */
    static final Pattern BEGINNING = Pattern.compile("\"?[^{\\[\"\\r\\n,;\\t]+\"?([,;\\t])");

    private static final String EXPIRES = "expiresMillis";

    private final JsonParser parser;
    private List<String> columns = List.of();
    private long number;

    CsvSource(Reader reader, char separator) {
        this.parser = new CsvMapper()
                .reader(CsvSchema.emptySchema().withColumnSeparator(separator))
                .createParser(reader);
    }

    /** Whether the first line of the text has a column for keys. */
    static boolean namesKeys(String text) {
        return Stream.of(text.lines().findFirst().orElse("").split("[\",;\\t]"))
                .map(CsvSource::member)
                .anyMatch(List.of("key", "keyBase64")::contains);
    }

    private static String member(String column) {
        return RecordLine.MEMBERS.stream()
                .filter(column.strip()::equalsIgnoreCase)
                .findFirst()
                .orElse(column);
    }

    @Override
    public Optional<Read> next() throws IOException {
        number++;
        try {
            if (parser.nextToken() == null) {
                return Optional.empty();
            }
            List<String> cells = new ArrayList<>();
            while (parser.nextToken() == JsonToken.VALUE_STRING) {
                cells.add(parser.getString());
            }
            return read(number == 1 ? header(cells) : row(cells));
        } catch (JacksonIOException unreadable) {
            throw unreadable.getCause();
        } catch (JacksonException malformed) {
            return read(new Reading.Broken("it is not CSV: " + malformed.getOriginalMessage()));
        }
    }

    private Reading header(List<String> cells) {
        columns = cells.stream().map(CsvSource::member).toList();
        return RecordLine.MEMBERS.containsAll(columns) && Set.copyOf(columns).size() == columns.size()
                ? new Reading.Nothing()
                : new Reading.Broken("the first row has to name the columns key and value, and may name " + EXPIRES
                        + " and contentType; it has " + String.join(", ", cells));
    }

    private Reading row(List<String> cells) {
        if (cells.stream().allMatch(String::isEmpty)) {
            return new Reading.Nothing();
        }
        if (cells.size() != columns.size()) {
            return new Reading.Malformed("it has " + cells.size() + " cells, and the first row " + columns.size());
        }
        ObjectNode record = JsonNodeFactory.instance.objectNode();
        for (int i = 0; i < cells.size(); i++) {
            String cell = cells.get(i);
            if (columns.get(i).equals(EXPIRES) && cell.matches("\\d{1,18}")) {
                record.put(EXPIRES, Long.parseLong(cell));
            } else if (!cell.isEmpty() || columns.get(i).startsWith("value")) {
                record.put(columns.get(i), cell);
            }
        }
        return RecordLine.read(record);
    }

    private Optional<Read> read(Reading reading) {
        return Optional.of(new Read("row " + number, reading, new Place(number, 0, "")));
    }

    @Override
    public void close() {
        parser.close();
    }
}
