package io.quorate.cli.transfer;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Value;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What {@code etcdctl get -w json} or {@code consul kv export} wrote. Not thread-safe. */
final class ForeignExport implements RecordSource {
    /** How etcd's export begins, or Consul's, whose flags come before the value. */
    static final Pattern BEGINNING = Pattern.compile(
            "\\s*(\\{\\s*\"header\"\\s*:|\\[\\s*\\{\\s*(\"key\"\\s*:\\s*\"(?:[^\"\\\\]++|\\\\.)*+\"\\s*,\\s*)?\"flags\"\\s*:)");

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private final JsonParser parser;
    private final Set<String> remarks = new TreeSet<>();
    private boolean etcd;
    private long number;

    ForeignExport(Reader reader) {
        this.parser = MAPPER.createParser(reader);
    }

    @Override
    public Optional<Read> next() throws IOException {
        number++;
        try {
            return toNextEntry() ? read(reading(parser.readValueAsTree())) : Optional.empty();
        } catch (JacksonIOException unreadable) {
            throw unreadable.getCause();
        } catch (JacksonException malformed) {
            return read(new Reading.Broken("it is not JSON, or cut off: " + malformed.getOriginalMessage()));
        }
    }

    /** The entries of both are the only objects that stand in an array. */
    private boolean toNextEntry() {
        for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
            etcd |= "kvs".equals(parser.currentName());
            if (token == JsonToken.VALUE_TRUE && "more".equals(parser.currentName())) {
                remarks.add("etcd had more keys than this export: leave --limit out.");
            }
            if (token == JsonToken.START_OBJECT
                    && parser.streamReadContext().getParent().inArray()) {
                return true;
            }
        }
        return false;
    }

    private Reading reading(JsonNode entry) {
        if (entry.path("lease").asDouble(0) != 0) {
            remarks.add("Keys with a lease come without a time to live, since the export does not tell it.");
        }
        if (entry.path("flags").asDouble(0) != 0) {
            remarks.add("Consul's flags do not come along.");
        }
        try {
            String key = entry.path("key").asString("");
            byte[] value = Base64.getDecoder().decode(entry.path("value").stringValue(""));
            return Reading.of(
                    etcd ? Base64.getDecoder().decode(key) : key.getBytes(StandardCharsets.UTF_8),
                    Value.raw(Bytes.wrap(value), Value.OCTET_STREAM),
                    Record.NEVER);
        } catch (IllegalArgumentException malformed) {
            return new Reading.Malformed("it is not Base64, as exports of etcd and Consul are");
        }
    }

    private Optional<Read> read(Reading reading) {
        return Optional.of(new Read("entry " + number, reading, new Place(number, 0, "")));
    }

    @Override
    public List<String> remarks() {
        return List.copyOf(remarks);
    }

    @Override
    public void close() {
        parser.close();
    }
}
