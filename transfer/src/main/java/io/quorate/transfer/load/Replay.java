package io.quorate.transfer.load;

import static io.quorate.transfer.redis.Resp.arguments;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Databases;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.text.Printable;
import io.quorate.redis.LeaderCommands;
import io.quorate.redis.json.Dialect;
import io.quorate.redis.json.JsonCommands;
import io.quorate.redis.rdb.Payload;
import io.quorate.redis.rdb.RdbException;
import io.quorate.redis.search.IndexCatalog;
import io.quorate.transfer.collection.ElementSpool;
import io.quorate.transfer.collection.WholeKey;
import io.quorate.transfer.index.IndexCopier;
import io.quorate.transfer.migrate.translate.CommandEffect;
import io.quorate.transfer.migrate.translate.DatabaseKey;
import io.quorate.transfer.migrate.translate.KeyCopy;
import io.quorate.transfer.rdb.AppendOnlyFiles.LaterWrites;
import io.quorate.transfer.rdb.RdbReader;
import io.quorate.transfer.rdb.RdbRecord;
import io.quorate.transfer.redis.Resp;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Writes the keys and commands of a {@link ReplayPlan} to an empty node. Nobody else uses the node meanwhile, so the commands
 * of a transaction run one by one. Redis logs only commands that have succeeded, so any error ends the replay.
 */
final class Replay {
    /** Receives the state after each key and command. */
    interface Progress {
        void loaded(long bytes, long keys, long commands);

        void restoresTimes();

        void warn(String warning);
    }

    private final ReplayPlan plan;
    private final CommandPipeline pipeline;
    private final Path spoolDirectory;
    private final LongSupplier clockMillis;
    private final Progress progress;
    private final PostponedExpiry expiry;
    private final LoggedScripts scripts = new LoggedScripts();

    /** Where each database of the files is loaded, as of the current command. */
    private final List<Integer> databases;

    private final BitSet written = new BitSet();
    private final LostIndexes lost = new LostIndexes();

    /** That of the server which wrote the snapshot, and so the commands after it. */
    private Dialect jsonDialect;

    private Path file;
    private int selected;
    private long earlierBytes;
    private long keys;
    private long commands;

    /** @param spoolDirectory holds the elements of a large collection while it is written */
    Replay(
            ReplayPlan plan,
            CommandPipeline pipeline,
            Path spoolDirectory,
            LongSupplier clockMillis,
            Progress progress) {
        this.plan = plan;
        this.pipeline = pipeline;
        this.spoolDirectory = spoolDirectory;
        this.clockMillis = clockMillis;
        this.progress = progress;
        this.expiry = new PostponedExpiry(clockMillis);
        this.databases = new ArrayList<>(plan.databases());
        this.file = plan.parts().getFirst().file();
        // From Redis 7 on, an append-only file has a base and increments.
        boolean isSingleFile = plan.parts().size() == 1 && !file.toString().matches(".*\\.(base|incr)\\.aof");
        this.jsonDialect = isSingleFile ? Dialect.EARLY_REDISJSON : Dialect.UNKNOWN;
    }

    void run(boolean acceptsLoss) throws IOException {
        try {
            for (ReplayPlan.Part part : plan.parts()) {
                file = part.file();
                if (part.start() > 0) {
                    loadSnapshot();
                }
                replayCommands(part);
                pipeline.flush();
                earlierBytes += part.end();
            }
            lost.check(plan.parts().getFirst().file(), acceptsLoss, progress::warn);
            if (expiry.isUsed()) {
                progress.restoresTimes();
            }
            for (int database : written.stream().toArray()) {
                expiry.restore(pipeline, database);
            }
            pipeline.flush();
        } catch (CommandPipeline.RejectedException rejected) {
            throw explain(JsonCommands.logged(rejected.command), String.valueOf(rejected.getMessage()));
        }
    }

    private void loadSnapshot() throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            RdbReader reader = new RdbReader(in, LaterWrites.IGNORED, spoolDirectory);
            for (Optional<RdbRecord> next = reader.next(); next.isPresent(); next = reader.next()) {
                switch (next.get()) {
                    case RdbRecord.Selected _ -> {}
                    case RdbRecord.Library(Bytes source) -> pipeline.add(0, arguments("FUNCTION", "LOAD", source));
                    case RdbRecord.Indexes(int database, IndexCatalog catalog, List<String> warnings) -> {
                        int target = databases.get(ReplayPlan.database(file, database));
                        warnings.forEach(warning -> lost.add(target, warning));
                        for (Arguments command : catalog.commands()) {
                            define(target, command);
                        }
                    }
                    case RdbRecord.Unsupported(int database, Bytes key, String reason) ->
                        throw unsupported(new DatabaseKey(database, key) + " of database " + database, reason);
                    case RdbRecord.Key(int database, WholeKey whole) -> {
                        load(databases.get(ReplayPlan.database(file, database)), whole);
                        keys++;
                    }
                }
                progress.loaded(earlierBytes + reader.position(), keys, commands);
            }
            jsonDialect = reader.jsonDialect();
        } catch (IOException failure) {
            throw failure.getCause() instanceof RdbException || failure.getCause() == null
                    ? ReplayPlan.corruptSnapshot(file, failure)
                    : failure;
        }
    }

    /** Writes a key with the times that the files have. */
    private void load(int database, WholeKey whole) throws IOException {
        try (whole) {
            long expiresMillis = whole.record().expiresMillis();
            if (!plan.hasCommands()) {
                if (expiresMillis > clockMillis.getAsLong()) {
                    write(database, whole, expiresMillis);
                }
            } else if (whole.elements().filter(ElementSpool::hasExpiringField).isEmpty()) {
                write(database, whole, expiry.ofKey(expiresMillis));
            } else {
                try (ElementSpool postponed = new ElementSpool(spoolDirectory)) {
                    whole.elements().orElseThrow().forEach(field -> postponed.add(expiry.ofField(field)));
                    write(database, whole.with(postponed), expiry.ofKey(expiresMillis));
                }
            }
        }
    }

    private void write(int database, WholeKey whole, long expiresMillis) throws IOException {
        try {
            new KeyCopy(new DatabaseKey(database, whole.key()), expiresMillis, (_, _) -> {}, operation -> {
                        if (!operation.command().isEmpty()) {
                            send(database, new Arguments(operation.command()));
                        }
                    })
                    .write(whole);
        } catch (CommandFailedException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private void send(int database, Arguments command) throws IOException {
        written.set(database);
        pipeline.add(database, command);
    }

    private void replayCommands(ReplayPlan.Part part) throws IOException {
        selected = 0;
        part.forEachCommand((command, end) -> {
            try {
                replay(command);
            } catch (IndexOutOfBoundsException | IllegalArgumentException | ArithmeticException malformed) {
                throw explain(command, "ERR its arguments are invalid, before byte " + end);
            }
            progress.loaded(earlierBytes + end, keys, ++commands);
        });
    }


    private void replay(Arguments command) throws IOException {
        int database = databases.get(selected);
        switch (command.keyword(0)) {
            case "SELECT" -> selected = ReplayPlan.database(file, command.at(1));
            case "SWAPDB" ->
                Collections.swap(
                        databases, ReplayPlan.database(file, command.at(1)), ReplayPlan.database(file, command.at(2)));
            case "MOVE" -> {
                copy(database, command.at(1), command.at(2), command.at(1));
                send(database, arguments("DEL", command.at(1)));
            }
            case "COPY" -> {
                int option = CommandEffect.indexOf(command, "DB", 3);
                if (option < 0 || ReplayPlan.database(file, command.at(option + 1)) == selected) {
                    send(database, arguments("COPY", command.at(1), command.at(2), "REPLACE"));
                } else {
                    copy(database, command.at(1), command.at(option + 1), command.at(2));
                }
            }
            case "RESTORE", "RESTORE-ASKING" -> restore(database, command);
            case "FUNCTION", "FLUSHDB", "FLUSHALL" -> {
                lost.follow(database, command);
                send(database, command);
            }
            case "SCRIPT" -> {
                if (command.keyword(1).equals("LOAD")) {
                    scripts.add(command.at(2));
                }
            }
            case "EVAL", "EVALSHA" -> {
                Arguments call =
                        scripts.replay(command, databases).orElseThrow(() -> explain(command, Errors.NO_SCRIPT.text()));
                send(database, expiry.ofCommand("EVAL", call));
                // The script may select any database.
                written.set(0, Databases.COUNT);
            }
            default -> {
                Optional<Arguments> definition = IndexCopier.ofPropagated(command);
                if (definition.isPresent()) {
                    define(database, definition.get());
                } else {
                    replayOnKeys(database, command);
                }
            }
        }
    }

    /** A later command may drop an index that Quorate refuses, so it does not end the replay yet. An error with another code than ERR is temporary. */
    private void define(int database, Arguments command) throws IOException {
        pipeline.flush();
        lost.follow(database, command);
        try {
            pipeline.call(database, List.of(command));
        } catch (CommandPipeline.RejectedException rejected) {
            String error = String.valueOf(rejected.getMessage());
            if (error.matches("(?s)(?!ERR )[A-Z]{3,} .*")) {
                throw rejected;
            }
            lost.refused(database, command, error);
        }
    }

    private void replayOnKeys(int database, Arguments command) throws IOException {
        if (CommandEffect.NONE.contains(command.keyword(0))) {
            return;
        }
        if (LeaderCommands.find(command).filter(spec -> spec.hasKeys()).isEmpty()) {
            throw new LoadException(
                    file,
                    "it has the command " + Errors.abbreviate(command.at(0)) + ", which Quorate lacks",
                    "start Redis on these files, delete the keys that only this command can write, run BGREWRITEAOF,"
                            + " and stop it once that has finished");
        }
        Optional<Arguments> plain = CommandEffect.of(command);
        if (command.keyword(0).equals("JSON.SET") && file.toString().endsWith(".base.aof")) {
            // Only Valkey's module rewrites its keys as commands.
            jsonDialect = Dialect.VALKEY;
        }
        if (plain.isPresent()) {
            for (Arguments each : JsonCommands.replayed(plain.get(), jsonDialect)) {
                send(database, expiry.ofCommand(each.keyword(0), each));
            }
        }
    }

    /** The payload may have the times of fields, and may be larger than one request. */
    private void restore(int database, Arguments command) throws IOException {
        long ttl = Resp.number(command.at(2));
        boolean isAbsolute = CommandEffect.indexOf(command, "ABSTTL", 4) > 0;
        long expiresMillis = ttl == 0 ? Record.NEVER : isAbsolute ? ttl : Math.addExact(clockMillis.getAsLong(), ttl);
        Optional<WholeKey> whole = decode(command.at(1), expiresMillis, command.at(3));
        if (whole.isPresent()) {
            load(database, whole.get());
        }
    }

    /** Unlike MOVE and COPY, this is not limited to the size of a transaction. The times are postponed already. */
    private void copy(int database, Bytes key, Bytes toDatabase, Bytes toKey) throws IOException {
        int target = databases.get(ReplayPlan.database(file, toDatabase));
        List<Reply> replies = pipeline.call(database, List.of(arguments("DUMP", key), arguments("PEXPIRETIME", key)));
        if (replies.getFirst() instanceof Reply.Bulk(Bytes payload)
                && replies.getLast() instanceof Reply.Int(long millis)) {
            try (WholeKey whole = decode(toKey, Record.NEVER, payload).orElseThrow()) {
                write(target, whole, millis < 0 ? Record.NEVER : millis);
            }
        }
    }

    private Optional<WholeKey> decode(Bytes key, long expiresMillis, Bytes payload) throws LoadException {
        try {
            return WholeKey.decode(
                    key, expiresMillis, new ElementSpool(spoolDirectory), sink -> Payload.decode(payload, sink));
        } catch (RdbException rejected) {
            throw unsupported(new DatabaseKey(0, key).toString(), String.valueOf(rejected.getMessage()));
        }
    }

    private LoadException unsupported(String key, String reason) {
        return new LoadException(file, "the key " + key + " cannot be stored: " + reason, LoadException.REMOVE);
    }

    private LoadException explain(Arguments command, String error) {
        String name = Errors.abbreviate(command.at(0));
        int keyIndex = name.matches("(?i)XGROUP|BITOP") ? 2 : 1;
        boolean isOnKey = command.count() > keyIndex && !name.matches("(?i)EVAL.*|FUNCTION|SCAN|SELECT|FLUSH.*");
        String subject = isOnKey ? name + " of the key '" + Errors.abbreviate(command.at(keyIndex)) + "'" : name;
        String remedy = switch (error.split(" ", 2)[0]) {
            case "MISCONF" -> "free disk space";
            case "OOM" -> "raise the heap (QUORATE_JAVA_OPTS=-Xmx)";
            case "TRYAGAIN", "UNKNOWN", "NOREPLICAS", "LOADING" ->
                "start again, on a slow disk with a higher REDIS_TIMEOUT";
            case "CROSSSLOT" -> "set REDIS_DATABASE to a database that Redis did not use";
            // Redis gets the same error when it loads the files, and ignores it.
            case "WRONGTYPE", "BUSYGROUP", "NOGROUP" -> LoadException.REWRITE;
            case "AMBIGUOUS" -> LoadException.REWRITE_AS_SNAPSHOT;
            default ->
                isOnKey && name.matches("(?i)JSON\\..*")
                        ? LoadException.REWRITE_AS_SNAPSHOT
                        : isOnKey
                                ? "raise a limit that this names, or " + LoadException.REMOVE
                                : name.equalsIgnoreCase("FUNCTION")
                                        ? "start Redis on these files, delete that library, and run SAVE and BGREWRITEAOF"
                                        : LoadException.REWRITE;
        };
        return new LoadException(file, subject + " failed with '" + Printable.of(error) + "'", remedy);
    }
}
