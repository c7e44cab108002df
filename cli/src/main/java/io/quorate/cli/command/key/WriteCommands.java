package io.quorate.cli.command.key;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Lifetime;
import io.quorate.api.Problem;
import io.quorate.api.Value;
import io.quorate.cli.command.KeyText;
import io.quorate.client.QuorateClient;
import io.quorate.client.Refusal;
import io.quorate.client.WriteOptions;
import io.quorate.client.WriteResult;
import io.quorate.client.WriteResult.Applied;
import io.quorate.client.WriteResult.Copies;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.transfer.admin.RequestFailedException;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code put}, {@code add}, {@code expire} and {@code del} commands. */
public final class WriteCommands {
    private static final Copies NOT_REPORTED = new Copies(0, 0, 0);

    private WriteCommands() {}

    /** A write of one key, with the options that all writes share. */
    abstract static class WriteCommand extends SingleKeyCommand {
        @Mixin
        WriteFlags flags = new WriteFlags();

        Applied write(QuorateClient client, Command command) throws RequestFailedException {
            WriteOptions options = flags.options();
            WriteResult result = client.write(command, options);
            if (result instanceof WriteResult.NotApplied(Refusal why) && why.is(Problem.KEY_NOT_FOUND)) {
                throw missing(client);
            }
            Applied applied = result.orThrow();
            Copies copies = applied.copies().orElse(NOT_REPORTED);
            if (copies.acks() < Math.min(options.acks(), copies.replicas())) {
                throw RequestFailedException.tooFewAcks(
                        "Written as revision %s, but only %d of %d replicas acknowledged it in time. Do not retry the write."
                                .formatted(applied.revision(), copies.acks(), copies.replicas()));
            }
            return applied;
        }

        /** Prints the result, followed by the timeline if {@code --explain} was given. */
        void print(String text, Map<String, Object> json, Applied applied) {
            applied.explanation().ifPresent(explanation -> json.put("explanation", ExplanationText.json(explanation)));
            out.print(text, json);
            if (!out.isJson()) {
                applied.explanation()
                        .ifPresent(explanation ->
                                ExplanationText.lines(explanation).forEach(out::line));
            }
        }
    }

    private static String written(Applied applied) {
        Copies copies = applied.copies().orElse(NOT_REPORTED);
        return "revision " + applied.revision()
                + (copies.acks() < copies.quorum() ? ", relaxed, so far synced on " : ", on ") + copies.acks() + " of "
                + copies.replicas() + " replicas (quorum " + copies.quorum() + ")";
    }

    private static Map<String, Object> json(String key, Applied applied) {
        Copies copies = applied.copies().orElse(NOT_REPORTED);
        Map<String, Object> json = KeyText.json(Bytes.utf8(key));
        json.put("revision", applied.revision().toString());
        applied.sum().ifPresent(sum -> json.put("value", Long.toString(sum)));
        json.put("acks", copies.acks());
        json.put("replicas", copies.replicas());
        json.put("quorum", copies.quorum());
        return json;
    }

    /** {@code quorate put}. */
    @CommandLine.Command(name = "put", description = "Writes a key; returns when the write quorum has it.")
    public static final class Put extends WriteCommand {
        @Parameters(index = "1", arity = "0..1", paramLabel = "VALUE", description = "The value, as text.")
        private @Nullable String value;

        @Option(
                names = "--file",
                paramLabel = "PATH",
                description = "Reads the raw value from this file; - for standard input.")
        private @Nullable String file;

        @Option(
                names = "--content-type",
                paramLabel = "TYPE",
                description = "The media type of the file. Default: application/octet-stream.")
        private String contentType = Value.OCTET_STREAM;

        @Option(
                names = "--document",
                description = "Stores the value or the file as a JSON document, for the JSON commands of Redis.")
        private boolean isDocument;

        @Option(
                names = "--ttl",
                paramLabel = "TIME",
                description = "The key's time to live, such as 500ms, 30s, 10m, 2h or 7d. Default: no expiry.")
        private @Nullable String ttl;

        @Override
        void run(QuorateClient client) throws CommandFailedException {
            Lifetime lifetime = ttl == null ? Lifetime.FOREVER : WriteFlags.parseTtl(ttl);
            Applied applied = write(client, new Command.Put(keyBytes(), value(), flags.condition(), lifetime));
            print("written, " + written(applied), json(key, applied), applied);
        }

        @Override
        boolean transfersFile() {
            return file != null;
        }

        private Value value() throws CommandFailedException {
            if ((value == null) == (file == null)) {
                throw CommandFailedException.usage(
                        "Specify the value either as an argument (quorate put KEY VALUE) or with --file.");
            }
            if (isDocument && !contentType.equals(Value.OCTET_STREAM)) {
                throw CommandFailedException.usage("--document cannot be combined with --content-type.");
            }
            if (value != null) {
                return isDocument ? Value.document(value) : Value.json(value);
            }
            return Value.raw(new ValueFile(String.valueOf(file)).read(), isDocument ? Value.DOCUMENT : contentType);
        }
    }

    /** {@code quorate add}. */
    @CommandLine.Command(
            name = "add",
            description =
                    "Atomically adds to the integer stored at a key, and prints the sum. A missing key counts as 0.")
    public static final class Add extends WriteCommand {
        @Parameters(
                index = "1",
                paramLabel = "N",
                defaultValue = "1",
                description = "The increment; put '--' before a negative number. Default: ${DEFAULT-VALUE}.")
        private long amount;

        @Override
        void run(QuorateClient client) throws RequestFailedException {
            Applied applied = write(client, new Command.Add(keyBytes(), amount, flags.condition()));
            String sum = applied.sum().isPresent() ? Long.toString(applied.sum().getAsLong()) : "";
            print(sum, json(key, applied), applied);
        }
    }

    /** {@code quorate expire}. */
    @CommandLine.Command(name = "expire", description = "Sets or removes a key's TTL without changing its value.")
    public static final class Expire extends WriteCommand {
        @Parameters(
                index = "1",
                paramLabel = "TIME",
                description = "The new TTL, such as 500ms, 30s, 10m, 2h or 7d; none removes it.")
        private String ttl = "";

        @Override
        void run(QuorateClient client) throws RequestFailedException {
            Command expire = new Command.Retime(keyBytes(), WriteFlags.parseTtl(ttl), flags.condition());
            Applied applied = write(client, expire);
            print("changed, " + written(applied), json(key, applied), applied);
        }
    }

    /** {@code quorate del}. */
    @CommandLine.Command(name = "del", description = "Deletes a key; returns when the write quorum has the deletion.")
    public static final class Del extends WriteCommand {
        @Override
        void run(QuorateClient client) throws RequestFailedException {
            Applied applied = write(client, new Command.Delete(keyBytes(), flags.condition()));
            Map<String, Object> json = KeyText.json(Bytes.utf8(key));
            json.put("existed", applied.existed());
            json.put("revision", applied.revision().toString());
            print(applied.existed() ? "deleted" : "the key did not exist", json, applied);
            if (!applied.existed()) {
                database.keyHint(client, keyBytes()).ifPresent(out::note);
            }
        }
    }
}
