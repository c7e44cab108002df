package io.quorate.transfer.format;

import io.quorate.transfer.format.TextFormats.Quotes;
import java.io.BufferedReader;
import java.io.FilterReader;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.dataformat.csv.CsvMapper;
import tools.jackson.dataformat.csv.CsvReadFeature;
import tools.jackson.dataformat.csv.CsvSchema;

/**
 * Splits CSV into rows, beginning with the header. Not thread-safe.
 *
 * <p>Scripts often write cells without quoting them. A cell that happens to begin with a quote then extends to the next
 * quote, or to the end of the file. Such a cell is reported, and never held in memory beyond a limit.
 */
final class CsvRows implements AutoCloseable {
    private static final Pattern LINE_END = Pattern.compile("\r\n|\r|\n");
    private static final String QUOTES_HINT = " If quotes are ordinary characters in this file, add --quotes none";

    private final CsvLayout layout;
    private final Quotes quotes;
    private final int maxRowChars;
    private final JsonParser parser;
    private long line;
    private long rowChars;
    private int columns;

    /** A row, or an error that prevents reading any further. */
    public sealed interface Row {
        /** The line on which the row starts, counted from 1. */
        long line();

        record Cells(long line, List<String> cells) implements Row {}

        record Broken(long line, String reason) implements Row {}
    }

    private static final class RowTooLongException extends IOException {}

    /** Takes ownership of the reader, which must be at the start of the text. */
    public CsvRows(Reader reader, CsvLayout layout, Quotes quotes, int maxRowChars) throws IOException {
        this.layout = layout;
        this.quotes = quotes;
        this.maxRowChars = maxRowChars;
        BufferedReader lines = new BufferedReader(reader);
        for (line = 1; line <= layout.preamble().size(); line++) {
            lines.readLine();
        }
        CsvSchema schema = CsvSchema.emptySchema().withColumnSeparator(layout.separator());
        this.parser = CsvMapper.builder()
                .configure(CsvReadFeature.TRIM_SPACES, layout.padded())
                .build()
                .reader(quotes == Quotes.NONE ? schema.withoutQuoteChar() : schema)
                .createParser(limited(lines));
    }

    private Reader limited(Reader reader) {
        return new FilterReader(reader) {
            @Override
            public int read(char[] into, int from, int length) throws IOException {
                if (rowChars > maxRowChars) {
                    throw new RowTooLongException();
                }
                int count = super.read(into, from, length);
                rowChars += count;
                return count;
            }
        };
    }

    /** Returns the next row, or empty at the end of the input. */
    public Optional<Row> next() throws IOException {
        rowChars = 0;
        try {
            if (parser.nextToken() == null) {
                return Optional.empty();
            }
            List<String> cells = new ArrayList<>();
            while (parser.nextToken() == JsonToken.VALUE_STRING) {
                cells.add(parser.getString());
            }
            return Optional.of(row(cells));
        } catch (JacksonIOException unreadable) {
            if (!(unreadable.getCause() instanceof RowTooLongException)) {
                throw unreadable.getCause();
            }
            return Optional.of(new Row.Broken(
                    line,
                    "a quote is not closed, or the row has more than " + maxRowChars + " characters." + QUOTES_HINT));
        } catch (JacksonException malformed) {
            return Optional.of(new Row.Broken(
                    line,
                    "invalid CSV: a quote is not closed at the end of its cell. Inside a quoted cell,"
                            + " write a quote as \"\"." + QUOTES_HINT));
        }
    }

    private Row row(List<String> cells) {
        columns = columns == 0 ? cells.size() : columns;
        String text = String.join(String.valueOf(layout.separator()), cells);
        long first = line;
        long last = first + LINE_END.matcher(text).results().count();
        line = last + 1;
        if (last == first) {
            return new Row.Cells(first, cells);
        }
        String span = "a quote on this line is not closed until line " + last;
        if (cells.size() != columns) {
            return new Row.Broken(
                    first, span + ", which gives " + cells.size() + " cells instead of " + columns + "." + QUOTES_HINT);
        }
        return quotes == Quotes.AUTO && looksLikeRows(text)
                ? new Row.Broken(
                        first,
                        span + ", and these lines look like separate rows." + QUOTES_HINT
                                + "; if the cell does span several lines, add --quotes csv")
                : new Row.Cells(first, cells);
    }

    /**
     * Whether the first and the last line would each be a complete row. An escaped quote shows that the writer follows
     * the quoting rules, and a comma followed by a space indicates prose.
     */
    private boolean looksLikeRows(String text) {
        List<String> lines = text.lines().filter(each -> !each.isBlank()).toList();
        if (lines.size() < 2 || text.contains("\"")) {
            return false;
        }
        boolean prose = !layout.padded()
                && layout.separator() != '\t'
                && lines.getLast().contains(layout.separator() + " ");
        return !prose && isRow(lines.getFirst()) && isRow(lines.getLast());
    }

    private boolean isRow(String text) {
        return text.chars().filter(each -> each == layout.separator()).count() == columns - 1;
    }

    @Override
    public void close() {
        parser.close();
    }
}
