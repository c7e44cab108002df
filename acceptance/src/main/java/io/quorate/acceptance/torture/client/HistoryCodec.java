package io.quorate.acceptance.torture.client;

import io.quorate.api.Revision;
import io.quorate.simulation.history.Call;
import io.quorate.simulation.history.Operation;
import io.quorate.simulation.history.Result;
import io.quorate.simulation.history.Version;
import java.io.IOException;
import java.io.LineNumberReader;
import java.io.Reader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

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
    private static final long VERSION = 1;

    private static final int MAX_LINE_CHARS = 4 << 20;

    /** Escapes everything beyond ASCII, because UTF-8 cannot encode an unpaired surrogate. */
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
            .enable(JsonNodeFeature.WRITE_PROPERTIES_SORTED)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.USE_LONG_FOR_INTS, DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private HistoryCodec() {}

    public static String line(Operation operation) {
        return MAPPER.writeValueAsString(members(operation));
    }

    private static ObjectNode members(Operation operation) {
        ObjectNode line = MAPPER.createObjectNode()
                .put("v", VERSION)
                .put("id", operation.id())
                .put("client", operation.client())
                .put("key", operation.key())
                .put("start", operation.startNanos());
        if (operation.endNanos() != Operation.NEVER) {
            line.put("end", operation.endNanos());
        }
        putCall(line, operation.call());
        putResult(line, operation.result());
        return line;
    }

    /**
     * Reads all lines without closing the reader.
     *
     * @throws IOException with the line number, if a line is malformed
     */
    static List<Operation> read(Reader reader) throws IOException {
        Map<Long, Operation> operations = new LinkedHashMap<>();
        LineNumberReader lines = new LineNumberReader(reader);
        try {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (!line.isBlank()) {
                    Operation operation = operation(line);
                    if (operations.put(operation.id(), operation) != null) {
                        throw new IllegalArgumentException("two operations have the id " + operation.id());
                    }
                }
            }
        } catch (IllegalArgumentException | JacksonException malformed) {
            String reason =
                    malformed instanceof JacksonException json ? json.getOriginalMessage() : malformed.getMessage();
            throw new IOException("line %d: %s".formatted(lines.getLineNumber(), reason), malformed);
        }
        return List.copyOf(operations.values());
    }

    /** Converts the members leniently, and then requires that the operation is written with the same ones. */
    private static Operation operation(String text) {
        if (text.length() > MAX_LINE_CHARS) {
            throw new IllegalArgumentException("longer than %d characters".formatted(MAX_LINE_CHARS));
        }
        JsonNode line = MAPPER.readTree(text);
        long version = line.required("v").asLong();
        if (version != VERSION) {
            throw new IllegalArgumentException("unsupported version %d; expected %d".formatted(version, VERSION));
        }
        Operation operation = new Operation(
                line.required("id").asLong(),
                line.required("client").asString(),
                line.required("key").asString(),
                call(line),
                line.required("start").asLong(),
                line.path("end").asLong(Operation.NEVER),
                result(line));
        ObjectNode written = members(operation);
        List<String> wrong = line.propertyNames().stream()
                .filter(name -> !line.path(name).equals(written.path(name)))
                .toList();
        if (!wrong.isEmpty()) {
            throw new IllegalArgumentException("unexpected or invalid members: " + wrong);
        }
        return operation;
    }

    private static void putCall(ObjectNode line, Call call) {
        switch (call) {
            case Call.Read _ -> line.put("call", "read");
            case Call.Delete _ -> line.put("call", "delete");
            case Call.Put(String value) -> line.put("call", "put").put("value", value);
            case Call.PutIf(Version expected, String value) ->
                line.put("call", "putIf").put("expected", expected.toString()).put("value", value);
            case Call.DeleteIf(Version expected) -> line.put("call", "deleteIf").put("expected", expected.toString());
            case Call.Add(long amount) -> line.put("call", "add").put("amount", amount);
        }
    }

    private static Call call(JsonNode line) {
        String call = line.required("call").asString();
        return switch (call) {
            case "read" -> new Call.Read();
            case "delete" -> new Call.Delete();
            case "put" -> new Call.Put(line.required("value").asString());
            case "putIf" ->
                new Call.PutIf(
                        version(line.required("expected")),
                        line.required("value").asString());
            case "deleteIf" -> new Call.DeleteIf(version(line.required("expected")));
            case "add" -> new Call.Add(line.required("amount").asLong());
            default -> throw new IllegalArgumentException("unknown call '" + call + "'");
        };
    }

    private static void putResult(ObjectNode line, Result result) {
        switch (result) {
            case Result.ReadValue read -> {
                line.put("result", "read");
                read.value().ifPresent(value -> line.put("found", value));
                read.revision().ifPresent(revision -> line.put("revision", revision.toString()));
            }
            case Result.Applied applied -> {
                line.put("result", "applied");
                applied.revision().ifPresent(revision -> line.put("revision", revision.toString()));
                applied.existed().ifPresent(existed -> line.put("existed", existed));
                applied.total().ifPresent(total -> line.put("total", total));
            }
            case Result.ConditionFailed(Version current) ->
                line.put("result", "conditionFailed").put("current", current.toString());
            case Result.NotApplied _ -> line.put("result", "notApplied");
            case Result.Unknown _ -> line.put("result", "unknown");
        }
    }

    private static Result result(JsonNode line) {
        String result = line.required("result").asString();
        Optional<Revision> revision = line.optional("revision").map(HistoryCodec::revision);
        return switch (result) {
            case "read" -> new Result.ReadValue(line.optional("found").map(JsonNode::asString), revision);
            case "applied" ->
                new Result.Applied(
                        revision,
                        line.optional("existed").map(JsonNode::asBoolean),
                        line.optional("total").map(JsonNode::asLong));
            case "conditionFailed" -> new Result.ConditionFailed(version(line.required("current")));
            case "notApplied" -> new Result.NotApplied();
            case "unknown" -> new Result.Unknown();
            default -> throw new IllegalArgumentException("unknown result '" + result + "'");
        };
    }

    private static Version version(JsonNode text) {
        return text.asString().equals("absent") ? new Version.Absent() : new Version.At(revision(text));
    }

    private static Revision revision(JsonNode text) {
        return Revision.parse(text.asString())
                .orElseThrow(() -> new IllegalArgumentException(text + " is not a revision <term>-<index>"));
    }
}
