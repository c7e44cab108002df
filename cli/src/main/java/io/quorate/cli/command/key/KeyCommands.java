package io.quorate.cli.command.key;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.cli.command.AdminCommand;
import io.quorate.cli.command.DatabaseOption;
import io.quorate.cli.command.KeyText;
import io.quorate.cli.command.Terminal;
import io.quorate.client.QuorateClient;
import io.quorate.client.ReadResult;
import io.quorate.client.Refusal;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;
import io.quorate.platform.text.Urls;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.RequestFailedException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The {@code get} and {@code keys} commands. */
public final class KeyCommands {
    private KeyCommands() {}

    /** {@code quorate get}. */
    @Command(name = "get", description = "Reads a key and prints its value, or the elements of a Redis collection.")
    public static final class Get extends SingleKeyCommand {
        @Mixin
        private ReadFlags flags = new ReadFlags();

        @Option(
                names = "--file",
                paramLabel = "PATH",
                description = "Writes the raw value to this file; - for standard output.")
        private @Nullable String file;

        @Override
        void run(QuorateClient client) throws CommandFailedException {
            ReadResult result = client.get(keyBytes(), flags.options());
            // A read of a collection is a bad request. If the key turns out not to hold one, that error stands.
            boolean mayBeCollection =
                    file == null && result instanceof ReadResult.NotServed(Refusal why) && why.is(Problem.BAD_REQUEST);
            if (!mayBeCollection || !CollectionPrinter.print(client, keyBytes(), out)) {
                print(result.orThrow().orElseThrow(() -> missing(client)));
            }
        }

        @Override
        boolean transfersFile() {
            return file != null;
        }

        private void print(ReadResult.Found found) throws CommandFailedException {
            Bytes bytes = found.value().bytes();
            if (file == null && (out.isJson() || bytes.isUtf8())) {
                out.print(bytes.asUtf8().orElse(""), json(found));
                return;
            }
            // Decoding would corrupt a value that is not UTF-8.
            ValueFile target = new ValueFile(file == null ? ValueFile.STANDARD_STREAM : file);
            target.write(bytes);
            if (!target.isStandardStream()) {
                out.print(bytes.length() + " bytes written to " + file, written(found));
            }
        }

        private Map<String, Object> json(ReadResult.Found found) {
            Map<String, Object> json = KeyText.json(Bytes.utf8(key));
            KeyText.putBytes(json, "value", found.value().bytes());
            json.put("revision", found.revision().toString());
            found.timeToLive()
                    .ifPresent(left -> json.put("expiresMillis", System.currentTimeMillis() + left.toMillis()));
            return json;
        }

        private Map<String, Object> written(ReadResult.Found found) {
            Map<String, Object> json = KeyText.json(Bytes.utf8(key));
            json.put("file", String.valueOf(file));
            json.put("bytes", found.value().bytes().length());
            json.put("revision", found.revision().toString());
            return json;
        }
    }

    /** {@code quorate keys}. */
    @Command(
            name = "keys",
            description = "Lists the keys of a database, or those that one worker stores. Without --worker,"
                    + " it fails if a partition is unavailable.")
    public static final class Keys extends AdminCommand {
        private static final int PAGE = 1_000;

        @Option(names = "--worker", paramLabel = "ID", description = "Lists only the keys stored on this worker.")
        private @Nullable String worker;

        @Option(names = "--prefix", paramLabel = "TEXT", description = "The same as PREFIX.")
        private @Nullable String prefixOption;

        @Parameters(
                index = "0",
                arity = "0..1",
                paramLabel = "PREFIX",
                description = "The key prefix. Default: all keys.")
        private @Nullable String prefixArgument;

        @Mixin
        private DatabaseOption database = new DatabaseOption();

        @Override
        protected void run(AdminClient client) throws CommandFailedException {
            if (prefixOption != null && prefixArgument != null) {
                throw CommandFailedException.usage("Specify the prefix either as an argument or with --prefix.");
            }
            String prefix = prefixArgument != null ? prefixArgument : Objects.requireNonNullElse(prefixOption, "");
            Optional<String> cursor = Optional.empty();
            do {
                JsonNode page = page(client, prefix, cursor);
                // One write for the page, because a system call for each key would take longer than the listing.
                page.path(worker == null ? "items" : "keys")
                        .valueStream()
                        .map(this::line)
                        .gather(Gatherers.windowFixed(PAGE))
                        .forEach(lines -> out.line(String.join(System.lineSeparator(), lines)));
                page.path("hint")
                        .stringValueOpt()
                        .map(RequestFailedException::withOption)
                        .ifPresent(out::note);
                cursor = Optional.of(page.path("cursor").asString("")).filter(text -> !text.isEmpty());
            } while (cursor.isPresent() && !out.isClosed());
        }

        /** In text, only a terminal receives the summary of a collection, because scripts expect only keys. */
        private String line(JsonNode listed) {
            JsonNode summary = listed.path("collection");
            JsonNode key = key(listed);
            if (!out.isJson()) {
                return shown(key) + (summary.isObject() && Terminal.isStdout() ? "\t" + summary : "");
            }
            Map<String, Object> json = new LinkedHashMap<>(Map.of("key", key));
            summary.asOptional().ifPresent(present -> json.put("collection", present));
            return JsonMapper.shared().writeValueAsString(json);
        }

        /**
         * The cluster's keys are read from the leaders, because a union of replicas can miss partitions and recent
         * writes.
         */
        private JsonNode page(AdminClient client, String prefix, Optional<String> cursor)
                throws RequestFailedException {
            String query = "limit=" + PAGE + "&prefix=" + Urls.encode(prefix) + database.parameter()
                    + cursor.map(from -> "&cursor=" + Urls.encode(from)).orElse("");
            if (worker != null) {
                return client.json("/ui/api/keys?" + query + "&worker=" + Urls.encode(worker));
            }
            try {
                return client.json("/ui/api/kv?" + query);
            } catch (RequestFailedException failure) {
                throw failure.exitCode() == ExitCode.UNREACHABLE && !failure.isUnreachable()
                        ? failure.withAdvice("The list is incomplete. 'quorate keys --worker ID' lists the keys"
                                + " stored on one running worker.")
                        : failure;
            }
        }

        /** Returns the key of an element of either list: a string, or an object with only {@code keyBase64}. */
        private static JsonNode key(JsonNode listed) {
            return listed instanceof ObjectNode item && !item.has("key")
                    ? item.retain("keyBase64")
                    : listed.isString() ? listed : listed.path("key");
        }

        private static String shown(JsonNode key) {
            return key.isString()
                    ? KeyText.printable(key.asString(""), Integer.MAX_VALUE)
                    : "base64:" + key.path("keyBase64").asString("");
        }
    }
}
