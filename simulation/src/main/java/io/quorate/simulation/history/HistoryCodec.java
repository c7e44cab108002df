package io.quorate.simulation.history;

import io.quorate.api.Revision;
import io.quorate.simulation.history.FlatJson.Fields;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The file format of a history, version 1: one JSON object per line and operation.
 *
 * <p>A line has {@code v}, {@code id}, {@code client}, {@code key}, {@code call}, {@code start}, {@code result}, and
 * {@code end} if there was a response. Depending on the call it has {@code value}, {@code expected} or {@code amount}.
 * Depending on the result it has {@code found}, {@code revision}, {@code existed}, {@code total} or {@code current}, if
 * known. Blank lines are skipped, and malformed lines are rejected.
 */
public final class HistoryCodec {
    /** The only supported version. */
    public static final long VERSION = 1;

    public static final int MAX_LINE_CHARS = 4 << 20;

    private HistoryCodec() {}

    public static String line(Operation operation) {
        Map<String, Object> fields = new TreeMap<>();
        fields.put("v", VERSION);
        fields.put("id", operation.id());
        fields.put("client", operation.client());
        fields.put("key", operation.key());
        fields.put("start", operation.startNanos());
        if (operation.endNanos() != Operation.NEVER) {
            fields.put("end", operation.endNanos());
        }
        putCall(fields, operation.call());
        putResult(fields, operation.result());
        return FlatJson.write(fields);
    }

    /**
     * Reads all lines without closing the reader.
     *
     * @throws MalformedHistoryException with the line number, if a line is malformed
     */
    public static History read(Reader reader) throws IOException {
        List<Operation> operations = new ArrayList<>();
        BufferedReader lines = new BufferedReader(reader);
        long number = 0;
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            number++;
            if (!line.isBlank()) {
                if (operations.size() >= History.MAX_OPERATIONS) {
                    throw new MalformedHistoryException(
                            "line %d: more than %d operations".formatted(number, History.MAX_OPERATIONS));
                }
                operations.add(operation(line, number));
            }
        }
        try {
            return new History(operations);
        } catch (IllegalArgumentException cause) {
            throw new MalformedHistoryException(cause);
        }
    }

    private static Operation operation(String line, long number) {
        try {
            if (line.length() > MAX_LINE_CHARS) {
                throw new IllegalArgumentException("longer than %d characters".formatted(MAX_LINE_CHARS));
            }
            Fields fields = FlatJson.read(line);
            long version = fields.number("v");
            if (version != VERSION) {
                throw new IllegalArgumentException("unsupported version %d; expected %d".formatted(version, VERSION));
            }
            Operation operation = new Operation(
                    fields.number("id"),
                    fields.string("client"),
                    fields.string("key"),
                    call(fields),
                    fields.number("start"),
                    fields.optionalNumber("end").orElse(Operation.NEVER),
                    result(fields));
            fields.requireNoMore();
            return operation;
        } catch (IllegalArgumentException cause) {
            throw new MalformedHistoryException(number, cause);
        }
    }

    private static void putCall(Map<String, Object> fields, Call call) {
        switch (call) {
            case Call.Read _ -> fields.put("call", "read");
            case Call.Delete _ -> fields.put("call", "delete");
            case Call.Put(String value) -> {
                fields.put("call", "put");
                fields.put("value", value);
            }
            case Call.PutIf(Version expected, String value) -> {
                fields.put("call", "putIf");
                fields.put("expected", expected.toString());
                fields.put("value", value);
            }
            case Call.DeleteIf(Version expected) -> {
                fields.put("call", "deleteIf");
                fields.put("expected", expected.toString());
            }
            case Call.Add(long amount) -> {
                fields.put("call", "add");
                fields.put("amount", amount);
            }
        }
    }

    private static Call call(Fields fields) {
        String call = fields.string("call");
        return switch (call) {
            case "read" -> new Call.Read();
            case "delete" -> new Call.Delete();
            case "put" -> new Call.Put(fields.string("value"));
            case "putIf" -> new Call.PutIf(version(fields.string("expected")), fields.string("value"));
            case "deleteIf" -> new Call.DeleteIf(version(fields.string("expected")));
            case "add" -> new Call.Add(fields.number("amount"));
            default -> throw new IllegalArgumentException("unknown call '" + call + "'");
        };
    }

    private static void putResult(Map<String, Object> fields, Result result) {
        switch (result) {
            case Result.ReadValue read -> {
                fields.put("result", "read");
                read.value().ifPresent(value -> fields.put("found", value));
                read.revision().ifPresent(revision -> fields.put("revision", revision.toString()));
            }
            case Result.Applied applied -> {
                fields.put("result", "applied");
                applied.revision().ifPresent(revision -> fields.put("revision", revision.toString()));
                applied.existed().ifPresent(existed -> fields.put("existed", existed));
                applied.total().ifPresent(total -> fields.put("total", total));
            }
            case Result.ConditionFailed(Version current) -> {
                fields.put("result", "conditionFailed");
                fields.put("current", current.toString());
            }
            case Result.NotApplied _ -> fields.put("result", "notApplied");
            case Result.Unknown _ -> fields.put("result", "unknown");
        }
    }

    private static Result result(Fields fields) {
        String result = fields.string("result");
        return switch (result) {
            case "read" ->
                new Result.ReadValue(
                        fields.optionalString("found"),
                        fields.optionalString("revision").map(HistoryCodec::revision));
            case "applied" ->
                new Result.Applied(
                        fields.optionalString("revision").map(HistoryCodec::revision),
                        fields.optionalBoolean("existed"),
                        fields.optionalNumber("total"));
            case "conditionFailed" -> new Result.ConditionFailed(version(fields.string("current")));
            case "notApplied" -> new Result.NotApplied();
            case "unknown" -> new Result.Unknown();
            default -> throw new IllegalArgumentException("unknown result '" + result + "'");
        };
    }

    private static Version version(String text) {
        return text.equals("absent") ? new Version.Absent() : new Version.At(revision(text));
    }

    private static Revision revision(String text) {
        return Revision.parse(text)
                .orElseThrow(() -> new IllegalArgumentException("'" + text + "' is not a revision <term>-<index>"));
    }
}
