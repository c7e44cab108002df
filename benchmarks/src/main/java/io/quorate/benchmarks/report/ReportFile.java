package io.quorate.benchmarks.report;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** A Markdown file with a generated region between two marker comments. */
public final class ReportFile {
    static final String BEGIN = "<!-- begin of what 'quorate bench peers --report' writes -->";
    static final String END = "<!-- end of what 'quorate bench peers --report' writes -->";

    private final Path file;

    public ReportFile(Path file) {
        this.file = file.toAbsolutePath().normalize();
    }

    /** Replaces the generated region with the report. */
    public void write(MarkdownReport report) {
        try {
            String before = Files.exists(file) ? Files.readString(file, StandardCharsets.UTF_8) : "";
            Files.writeString(file, replaced(before, report.text()), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Replaces the region, or appends one if the text has none. */
    static String replaced(String text, String region) {
        String marked = BEGIN + "\n" + region.strip() + "\n" + END;
        int begin = text.indexOf(BEGIN);
        int end = text.indexOf(END);
        if (begin < 0 || end < begin) {
            return text + (text.isEmpty() || text.endsWith("\n\n") ? "" : "\n") + marked + "\n";
        }
        return text.substring(0, begin) + marked + text.substring(end + END.length());
    }
}
