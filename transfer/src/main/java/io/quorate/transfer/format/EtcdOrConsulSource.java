package io.quorate.transfer.format;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.text.MalformedJsonException;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.KeySource;
import io.quorate.transfer.key.KeyTarget;
import io.quorate.transfer.key.Warnings;
import io.quorate.transfer.key.WholeKey;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.Optional;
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
final class EtcdOrConsulSource implements KeySource {
    /** Matches the start of an etcd export, or of a Consul export, whose entries have flags. */
    static final Pattern SIGNATURE = Pattern.compile(
            "\\s*(\\{\\s*\"(header|count|kvs)\"\\s*:|\\[\\s*\\{\\s*(\"(key|value)\"\\s*:\\s*\"(?:[^\"\\\\]++|\\\\.)*+\"\\s*,\\s*){0,2}\"flags\"\\s*:)");

    /** After this many entries without a value, the export is assumed to contain no values. */
    private static final int MAX_BUFFERED = 100_000;

    private static final int MAX_BUFFERED_KEY_CHARS = 8 << 20;

    private static final JsonMapper MAPPER = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxStringLength(RecordParser.MAX_BYTES)
                            .build())
                    .build())
            .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private final JsonParser parser;
    private final Warnings warnings;

    /**
     * etcd omits an empty value, and with {@code --keys-only} every value. Entries are buffered until one with a value
     * distinguishes the two cases.
     */
    private final Deque<Item> buffered = new ArrayDeque<>();

    private long bufferedKeyChars;
    private boolean hasValues;
    private boolean hasEntries;
    private long count;
    private boolean etcd;
    private long number;

    EtcdOrConsulSource(Reader reader, Warnings warnings) {
        this.warnings = warnings;
        this.parser = MAPPER.createParser(reader);
    }

    @Override
    public void copyTo(KeyTarget target) throws IOException, CommandFailedException {
        Optional<String> error = Optional.empty();
        try (parser) {
            while (error.isEmpty() && parser.nextToken() != null) {
                error = accept(parser.currentToken());
                while (hasValues && !buffered.isEmpty()) {
                    target.write("entry " + ++number, buffered.remove());
                }
            }
        } catch (JacksonIOException unreadable) {
            throw unreadable.getCause();
        } catch (JacksonException malformed) {
            error = Optional.of("invalid or truncated JSON: " + MalformedJsonException.reason(malformed));
        }
        if (error.isPresent()) {
            target.write("entry " + (number + 1), Item.fatal(error.get()));
        }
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
            warnings.lose("The etcd export is incomplete. Export again without --limit.");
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
        hasEntries = true;
        hasValues |= entry.has("value");
        bufferedKeyChars += entry.path("key").asString("").length();
        buffered.add(parse(entry));
    }

    private Item parse(JsonNode entry) {
        if (entry.path("lease").asDouble(0) != 0) {
            warnings.lose("Keys with a lease are imported without a TTL, because the export does not contain it.");
        }
        if (entry.path("flags").asDouble(0) != 0) {
            warnings.lose("Consul flags are not imported.");
        }
        Item notBase64 = Item.malformed("the entry is not Base64-encoded, as etcd and Consul exports must be");
        if (entry.hasNonNull("value") && !entry.path("value").isString()) {
            return notBase64;
        }
        try {
            String key = entry.path("key").asString("");
            byte[] value = Base64.getDecoder().decode(entry.path("value").stringValue(""));
            Bytes name = etcd ? Bytes.wrap(Base64.getDecoder().decode(key)) : Bytes.utf8(key);
            return new Item.Key(Item.UNNUMBERED, WholeKey.of(name, Bytes.wrap(value), Record.NEVER));
        } catch (IllegalArgumentException malformed) {
            return notBase64;
        }
    }
}
