package io.quorate.transfer.importer;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.platform.text.MalformedJsonException;
import io.quorate.transfer.collection.WholeKey;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads the output of {@code etcdctl get -w json} or {@code consul kv export}. Not thread-safe. */
final class EtcdOrConsulSource implements RecordSource {
    /** Matches the start of an etcd export, or of a Consul export, whose entries have flags. */
    static final Pattern SIGNATURE = Pattern.compile(
            "\\s*(\\{\\s*\"(header|count|kvs)\"\\s*:|\\[\\s*\\{\\s*(\"(key|value)\"\\s*:\\s*\"(?:[^\"\\\\]++|\\\\.)*+\"\\s*,\\s*){0,2}\"flags\"\\s*:)");

    /** After this many entries without a value, the export is assumed to contain no values. */
    private static final int MAX_BUFFERED = 100_000;

    private static final int MAX_BUFFERED_KEY_CHARS = 8 << 20;

    private static final JsonMapper MAPPER = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxStringLength(RecordLine.MAX_BYTES)
                            .build())
                    .build())
            .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private final JsonParser parser;
    private final Set<String> warnings = new TreeSet<>();

    /**
     * etcd omits an empty value, and with {@code --keys-only} every value. Entries are buffered until one with a value
     * distinguishes the two cases.
     */
    private final Deque<Entry> buffered = new ArrayDeque<>();

    private long bufferedKeyChars;
    private boolean hasValues;
    private boolean hasEntries;
    private long count;
    private boolean etcd;
    private long number;

    EtcdOrConsulSource(Reader reader) {
        this.parser = MAPPER.createParser(reader);
    }

    @Override
    public Optional<Entry> next() throws IOException {
        try {
            while (buffered.isEmpty() || !hasValues) {
                JsonToken token = parser.nextToken();
                if (token == null) {
                    return Optional.empty();
                }
                Optional<String> error = accept(token);
                if (error.isPresent()) {
                    return fatal(error.get());
                }
            }
            return Optional.of(buffered.remove());
        } catch (JacksonIOException unreadable) {
            throw unreadable.getCause();
        } catch (JacksonException malformed) {
            return fatal("invalid or truncated JSON: " + MalformedJsonException.reason(malformed));
        }
    }

    private Optional<Entry> fatal(String reason) {
        return Optional.of(new Entry("entry " + (number - buffered.size() + 1), new ParseResult.Fatal(reason)));
    }

    /**
     * Processes a token, and returns an error if the export cannot be imported. In both formats, the entries are the
     * only objects inside an array.
     */
    private Optional<String> accept(JsonToken token) {
        if (token.isStructStart() && parser.streamReadContext().getParent().inRoot()) {
            etcd = token == JsonToken.START_OBJECT;
            hasValues = false;
            hasEntries = false;
            bufferedKeyChars = 0;
            count = 0;
        } else if (token == JsonToken.START_OBJECT
                && parser.streamReadContext().getParent().inArray()) {
            buffer(parser.readValueAsTree());
        } else if (token == JsonToken.PROPERTY_NAME
                && parser.currentName().startsWith("key")
                && parser.streamReadContext().getParent().inRoot()) {
            return Optional.of(
                    "the input starts like an etcd export, but contains plain records. Remove the first object");
        } else if (token == JsonToken.VALUE_TRUE && "more".equals(parser.currentName())) {
            warnings.add("The etcd export is incomplete. Export again without --limit.");
        } else if (token == JsonToken.VALUE_NUMBER_INT && "count".equals(parser.currentName())) {
            count = parser.getLongValue();
        }
        boolean ended = parser.streamReadContext().inRoot();
        if (hasEntries
                && !hasValues
                && (ended || buffered.size() > MAX_BUFFERED || bufferedKeyChars > MAX_BUFFERED_KEY_CHARS)) {
            return Optional.of("no entry has a value, so the import would empty every key. Export again without"
                    + " --keys-only. If the values really are empty, pass the export through"
                    + " jq '.kvs[].value //= \"\"'");
        }
        return ended && count > 0 && !hasEntries
                ? Optional.of(
                        "the export counts " + count + " keys and contains none. Export again without --count-only")
                : Optional.empty();
    }

    private void buffer(JsonNode entry) {
        number++;
        hasEntries = true;
        hasValues |= entry.has("value");
        bufferedKeyChars += entry.path("key").asString("").length();
        buffered.add(new Entry("entry " + number, parse(entry)));
    }

    private ParseResult parse(JsonNode entry) {
        if (entry.path("lease").asDouble(0) != 0) {
            warnings.add("Keys with a lease are imported without a TTL, because the export does not contain it.");
        }
        if (entry.path("flags").asDouble(0) != 0) {
            warnings.add("Consul flags are not imported.");
        }
        ParseResult notBase64 =
                new ParseResult.Malformed("the entry is not Base64-encoded, as etcd and Consul exports must be");
        if (entry.hasNonNull("value") && !entry.path("value").isString()) {
            return notBase64;
        }
        try {
            String key = entry.path("key").asString("");
            byte[] value = Base64.getDecoder().decode(entry.path("value").stringValue(""));
            Bytes name = etcd ? Bytes.wrap(Base64.getDecoder().decode(key)) : Bytes.utf8(key);
            return ParseResult.of(WholeKey.of(name, Bytes.wrap(value), Record.NEVER));
        } catch (IllegalArgumentException malformed) {
            return notBase64;
        }
    }

    @Override
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    @Override
    public void close() {
        parser.close();
    }
}
