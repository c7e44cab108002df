package io.quorate.transfer.load;

import static io.quorate.transfer.redis.Resp.arguments;

import io.quorate.api.Bytes;
import io.quorate.core.key.Database;
import io.quorate.core.key.Key;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Errors;
import io.quorate.redis.LeaderCommands;
import io.quorate.redis.json.Dialect;
import io.quorate.redis.json.JsonCommands;
import io.quorate.redis.rdb.RdbException;
import io.quorate.redis.search.IndexCatalog;
import io.quorate.transfer.index.IndexCopier;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.WholeKey;
import io.quorate.transfer.migrate.translate.CommandEffect;
import io.quorate.transfer.rdb.RdbReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the keys and commands of a {@link ReplayPlan} to an empty node. Nobody else uses the node meanwhile, so the commands
 * of a transaction run one by one. Redis logs only commands that have succeeded, so any error ends the replay.
 */
final class Replay {
    /** The lines belong to the load as a whole. */
    private static final Logger LOG = LoggerFactory.getLogger(Load.class);

    private static final long PROGRESS_NANOS = 5_000_000_000L;

    /** The clock is read once for so many strings. */
    private static final int PROGRESS_KEYS = 64;

    private final ReplayPlan plan;
    private final CommandPipeline pipeline;

    private final PostponedExpiry expiry;
    private final LoggedScripts scripts = new LoggedScripts();

    /** Where each database of the files is loaded, as of the current command. */
    private final List<Integer> databases;

    private final KeyLoader loader;
    private final LostIndexes lost;

    /** That of the server which wrote the snapshot, and so the commands after it. */
    private Dialect jsonDialect;

    private Path file;
    private int selected;
    private long earlierBytes;
    private long keys;
    private long commands;
    private long loggedNanos;

    /**
     * @param spoolDirectory holds the elements of a large collection while it is written
     * @param startNanos when the load began
     */
    Replay(ReplayPlan plan, CommandPipeline pipeline, Path spoolDirectory, long startNanos) {
        this.plan = plan;
        this.pipeline = pipeline;
        this.loggedNanos = startNanos;
        this.expiry = plan.expiry();
        this.loader = new KeyLoader(pipeline, expiry, spoolDirectory);
        this.lost = new LostIndexes(pipeline);
        this.databases = new ArrayList<>(plan.databases());
        this.file = plan.parts().getFirst().file();
        // From Redis 7 on, an append-only file has a base and increments.
        boolean isSingleFile = plan.parts().size() == 1 && !file.toString().matches(".*\\.(base|incr)\\.aof");
        this.jsonDialect = isSingleFile ? Dialect.EARLY_REDISJSON : Dialect.UNKNOWN;
    }

    void run(Optional<BulkLoad.Target> bulk, boolean acceptsLoss) throws IOException {
        try {
            for (ReplayPlan.Part part : plan.parts()) {
                file = part.file();
                if (part.start() > 0) {
                    loadSnapshot(
                            part,
                            bulk.filter(_ -> earlierBytes == 0).map(target -> new BulkLoad(target, loader, file)));
                }
                replayCommands(part);
                pipeline.flush();
                earlierBytes += part.end();
            }
            lost.check(plan.parts().getFirst().file(), acceptsLoss, Replay::warn);
            if (expiry.isUsed()) {
                LOG.info("Loading: 100%, applying the TTLs");
            }
            for (int database : pipeline.written.stream().toArray()) {
                expiry.restore(pipeline, database);
            }
            pipeline.flush();
        } catch (CommandPipeline.RejectedException rejected) {
            throw CommandPipeline.explain(
                    file, JsonCommands.logged(rejected.command), String.valueOf(rejected.getMessage()));
        }
    }

    private static void warn(String warning) {
        LOG.warn("Loading: {}", warning.replaceFirst("^Warning: ", ""));
    }

    /** @param position in the current file */
    private void logProgress(long position) {
        if (System.nanoTime() - loggedNanos > PROGRESS_NANOS) {
            loggedNanos = System.nanoTime();
            LOG.info("Loading: {}%, {}", 100 * (earlierBytes + position) / plan.bytes(), counts());
        }
    }

    /** Names what has been written so far. */
    String counts() {
        return String.format(Locale.ROOT, "%,d keys and %,d commands", keys, commands);
    }

    /** Functions and indexes come last, because a bulk load replaces everything. */
    private void loadSnapshot(ReplayPlan.Part part, Optional<BulkLoad> bulk) throws IOException {
        long earlierKeys = keys;
        List<Item> definitions = new ArrayList<>();
        if (bulk.isEmpty() || !read(part, definitions, bulk.get()::run)) {
            if (bulk.isPresent()) {
                LOG.info("Loading: reading {} again, for the keys that could not be loaded in bulk", file);
            }
            keys = earlierKeys;
            definitions.clear();
            read(part, definitions, source -> {
                for (Optional<Item.Key> next = source.next(); next.isPresent(); next = source.next()) {
                    Item.Key key = next.get();
                    if (bulk.isEmpty() || bulk.get().lacks(key)) {
                        loader.load(key.database(), key.whole());
                    } else {
                        key.discard();
                    }
                }
                return true;
            });
        }
        for (Item item : definitions) {
            define(item);
        }
    }

    private interface Pass {
        /** Returns whether all keys have been loaded. */
        boolean run(BulkLoad.Source source) throws IOException;
    }

    private boolean read(ReplayPlan.Part part, List<Item> definitions, Pass pass) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            RdbReader reader = ReplayPlan.open(file, in, loader.spoolDirectory());
            boolean isComplete = pass.run(() -> nextKey(reader, definitions));
            if (file.toString().endsWith(".base.rdb") && reader.position() < part.start()) {
                throw new LoadException(file, "more data follows its snapshot", LoadException.REWRITE);
            }
            jsonDialect = reader.jsonDialect();
            return isComplete;
        }
    }

    private Optional<Item.Key> nextKey(RdbReader reader, List<Item> definitions) throws IOException {
        while (true) {
            switch (next(reader).orElse(null)) {
                case null -> {
                    return Optional.empty();
                }
                case Item.Rejected(int database, Bytes key, String reason, Item.Cause _) ->
                    throw KeyLoader.unsupported(file, "'" + Key.printable(key) + "' of database " + database, reason);
                case Item.Key(int database, WholeKey whole) -> {
                    if (++keys % PROGRESS_KEYS == 0 || whole.elements().isPresent()) {
                        logProgress(reader.position());
                    }
                    int target = database < Database.COUNT ? databases.get(database) : loadedAs(database);
                    pipeline.written.set(target);
                    return Optional.of(new Item.Key(target, whole));
                }
                case Item definition -> definitions.add(definition);
            }
        }
    }

    private Optional<Item> next(RdbReader reader) throws IOException {
        try {
            return reader.next();
        } catch (IOException failure) {
            throw failure.getCause() instanceof RdbException || failure.getCause() == null
                    ? ReplayPlan.corruptSnapshot(file, failure)
                    : failure;
        }
    }

    private void define(Item item) throws IOException {
        if (item instanceof Item.Libraries(List<Bytes> sources)) {
            for (Bytes source : sources) {
                pipeline.add(0, arguments("FUNCTION", "LOAD", source));
            }
        } else if (item instanceof Item.Indexes(int database, IndexCatalog catalog, List<String> warnings)) {
            int target = loadedAs(database);
            warnings.forEach(warning -> lost.add(target, warning));
            for (Arguments command : catalog.commands()) {
                lost.define(target, command);
            }
        }
    }

    private int loadedAs(Object database) throws LoadException {
        return databases.get(ReplayPlan.database(file, database));
    }

    private void replayCommands(ReplayPlan.Part part) throws IOException {
        selected = 0;
        part.forEachCommand((command, end) -> {
            try {
                replay(command);
            } catch (IndexOutOfBoundsException | IllegalArgumentException | ArithmeticException malformed) {
                throw CommandPipeline.explain(file, command, "ERR its arguments are invalid, before byte " + end);
            }
            commands++;
            logProgress(end);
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
                loader.copy(file, database, command.at(1), loadedAs(command.at(2)), command.at(1));
                pipeline.add(database, arguments("DEL", command.at(1)));
            }
            case "COPY" -> {
                int option = CommandEffect.indexOf(command, "DB", 3);
                if (option < 0 || ReplayPlan.database(file, command.at(option + 1)) == selected) {
                    pipeline.add(database, arguments("COPY", command.at(1), command.at(2), "REPLACE"));
                } else {
                    loader.copy(file, database, command.at(1), loadedAs(command.at(option + 1)), command.at(2));
                }
            }
            case "RESTORE", "RESTORE-ASKING" -> loader.restore(file, database, command);
            case "FUNCTION", "FLUSHDB", "FLUSHALL" -> {
                lost.follow(database, command);
                pipeline.add(database, command);
            }
            case "SCRIPT" -> {
                if (command.keyword(1).equals("LOAD")) {
                    scripts.add(command.at(2));
                }
            }
            case "EVAL", "EVALSHA" -> {
                Arguments call = scripts.replay(command, databases)
                        .orElseThrow(() -> CommandPipeline.explain(file, command, Errors.NO_SCRIPT.text()));
                pipeline.add(database, expiry.ofCommand("EVAL", call));
                // The script may select any database.
                pipeline.written.set(0, Database.COUNT);
            }
            default -> {
                Optional<Arguments> definition = IndexCopier.ofPropagated(command);
                if (definition.isPresent()) {
                    lost.define(database, definition.get());
                } else {
                    replayOnKeys(database, command);
                }
            }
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
                pipeline.add(database, expiry.ofCommand(each.keyword(0), each));
            }
        }
    }
}
