package io.quorate.transfer.migrate;

import static io.quorate.transfer.redis.Resp.list;
import static io.quorate.transfer.redis.Resp.text;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.core.redis.Reply;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.text.Printable;
import io.quorate.redis.json.JsonCommands;
import io.quorate.redis.rdb.Payload;
import io.quorate.redis.rdb.RdbException;
import io.quorate.redis.search.IndexCatalog;
import io.quorate.redis.search.IndexCommands;
import io.quorate.transfer.index.IndexCopier;
import io.quorate.transfer.index.ServerIndexes;
import io.quorate.transfer.migrate.Compatibility.Finding;
import io.quorate.transfer.migrate.translate.DatabaseKey;
import io.quorate.transfer.redis.RedisAddress;
import io.quorate.transfer.redis.Resp;
import io.quorate.transfer.redis.RespClient;
import io.quorate.transfer.redis.Servers;
import io.quorate.transfer.source.RedisCollections;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Reads a source's keys and statistics, and reports what would not work. It changes nothing. Not thread-safe. */
public final class DryRun {
    /** Findings about further keys are only counted. */
    private static final int MAX_FINDINGS = 200;

    private static final String ABSENT_KEY = ".quorate-migration-probe";

    /** Reading a larger key would block the source for too long. */
    private static final long MAX_SAMPLE_BYTES = 1 << 20;

    /** @param bytes the memory that the keys take in the source */
    public record Result(long keys, long bytes, long problems, List<String> databases, List<Finding> findings) {}

    private final Route route;
    private final LongConsumer progress;
    private final Set<Finding> findings = new LinkedHashSet<>();
    private final Set<String> sampledTypes = new HashSet<>();
    private final Map<Integer, Long> bytesByStoredDatabase = new TreeMap<>();
    private long omittedProblems;
    private long keys;

    public DryRun(Route route, LongConsumer progress) {
        this.route = route;
        this.progress = progress;
    }

    public Result run() throws IOException, CommandFailedException {
        Servers.Topology topology = route.redis().settledTopology();
        Map<Integer, Integer> databases = new TreeMap<>();
        List<String> descriptions = new ArrayList<>();
        for (int database : route.redis().databases()) {
            descriptions.add(route.describe(database));
            route.storedOf(database).ifPresent(stored -> databases.put(database, stored));
        }
        route.sharedSourceWarning().ifPresent(text -> findings.add(new Finding(false, text)));
        try (RespClient target = route.quorate().connect()) {
            for (int stored : databases.values()) {
                try {
                    TargetWriter.requireWritable(target, stored);
                    TargetWriter.requireEmpty(target, stored);
                } catch (CommandFailedException e) {
                    findings.add(new Finding(true, text(e.getMessage())));
                }
            }
            long maxBytes = target.config("proto-max-bulk-len")
                    .map(Long::valueOf)
                    .filter(limit -> limit < Limits.MAX_LARGE_VALUE_BYTES)
                    .orElse((long) Limits.MAX_LARGE_VALUE_BYTES);
            route.redis().forEach(topology, source -> {
                checkServer(source, target, !topology.isCluster() && databases.containsValue(0));
                checkHabits(source, target, databases.values());
                checkPermissions(source.address());
                checkIndexes(source);
                for (Map.Entry<Integer, Integer> pair : databases.entrySet()) {
                    source.scan(pair.getKey(), page -> checkKeys(source, pair, page, maxBytes));
                }
            });
            checkSizeLimits(target);
        }
        return new Result(
                keys,
                bytesByStoredDatabase.values().stream()
                        .mapToLong(Long::longValue)
                        .sum(),
                omittedProblems + findings.stream().filter(Finding::isProblem).count(),
                descriptions,
                List.copyOf(findings));
    }

    private void checkServer(RespClient source, RespClient target, boolean becomesSharded)
            throws IOException, CommandFailedException {
        Map<String, String> facts = source.section("all");
        for (String parameter : Compatibility.PARAMETERS) {
            source.config(parameter).ifPresent(value -> facts.put(parameter, value));
        }
        findings.addAll(Compatibility.of(facts, supported(target, Compatibility.commandsRun(facts)), becomesSharded));
        WriteBlock.obstacle(source)
                .ifPresent(reason -> findings.add(
                        new Finding(false, "The source " + reason + ", so the cutover needs --writes-stopped.")));
        list(source.attempt("MODULE", "LIST")).stream()
                .map(module -> text(list(module).get(1)))
                .filter(name -> !List.of("lua", "json", JsonCommands.MODULE, IndexCommands.MODULE)
                        .contains(name))
                .forEach(name -> findings.add(new Finding(
                        false,
                        "The source has the module " + name
                                + ", whose commands and types Quorate does not support. Keep the"
                                + " applications that use it on Redis.")));
        if (!facts.getOrDefault("number_of_libraries", "0").equals("0")) {
            checkFunctions(source, target);
        }
    }

    private void checkIndexes(RespClient source) throws IOException, CommandFailedException {
        Integer stored = route.databases().get(0);
        if (stored == null) {
            return;
        }
        source.select(0);
        IndexCatalog catalog = ServerIndexes.read(
                source,
                _ -> findings.add(new Finding(
                        false, "The source's search indexes are not checked, because it denies FT._LIST or FT.INFO.")));
        catalog.definitions()
                .forEach((name, create) -> IndexCopier.obstacle(create)
                        .or(() -> Optional.of(
                                        "the sharded keyspace has no indexes. Start the workers with REDIS_PROFILE=yes, or use --db 0:1")
                                .filter(_ -> stored == 0))
                        .ifPresent(reason -> findings.add(new Finding(
                                true,
                                Printable.of("The search index '" + name + "' cannot be migrated: "
                                        + reason.replaceFirst("^ERR ", "") + ".")))));
    }

    private void checkHabits(RespClient source, RespClient target, Collection<Integer> stored)
            throws IOException, CommandFailedException {
        Map<String, String> facts = source.section("all");
        Map<String, String> ofTarget = target.section("server");
        for (String parameter : Habits.PARAMETERS) {
            source.config(parameter).ifPresent(value -> facts.put(parameter, value));
            target.config(parameter).ifPresent(value -> ofTarget.put(parameter, value));
        }
        for (int database : stored) {
            ofTarget.merge(
                    "maxmemory", Long.toString(limit(target, database)), (one, other) -> one.equals("0") ? other : one);
        }
        List<Reply> known = list(source.attempt("COMMAND", "INFO", Habits.GUARDED_COMMANDS));
        var revealed = new Habits.Source(
                facts,
                list(source.attempt("ACL", "LIST")).stream()
                        .map(Resp::text)
                        .toList(),
                source.attempt("CLIENT", "LIST") instanceof Reply.Bulk clients
                        ? text(clients).lines().toList()
                        : List.of(),
                IntStream.range(0, known.size())
                        .filter(at -> known.get(at) instanceof Reply.Null)
                        .mapToObj(Habits.GUARDED_COMMANDS::get)
                        .toList());
        Habits.of(revealed, ofTarget).forEach(text -> findings.add(new Finding(false, text)));
    }

    /** The sizes on the two sides differ, so this is no problem. */
    private void checkSizeLimits(RespClient target) throws IOException, CommandFailedException {
        for (Map.Entry<Integer, Long> size : bytesByStoredDatabase.entrySet()) {
            long limit = limit(target, size.getKey());
            if (limit > 0 && size.getValue() > limit) {
                String policy = target.config("maxmemory-policy").orElse("");
                findings.add(new Finding(
                        false,
                        "Database %d of Quorate has a limit of %,d bytes, and its keys take %,d in the source. If they do not fit, %s. To keep all, raise the limit with 'quorate database limit %1$d'."
                                .formatted(
                                        target.swapped(size.getKey()),
                                        limit,
                                        size.getValue(),
                                        policy.equals("noeviction")
                                                ? "the migration will wait"
                                                : "the migration will stop")));
            }
        }
    }

    /** Selects a database, and returns its size limit, or 0. */
    static long limit(RespClient target, int stored) throws IOException, CommandFailedException {
        target.select(stored);
        return target.config("maxmemory").map(Long::valueOf).orElse(0L);
    }

    /** Returns the target's commands, and the subcommands of those that the source has run with one. */
    private static Set<String> supported(RespClient target, List<String> used)
            throws IOException, CommandFailedException {
        Set<String> supported = list(target.call("COMMAND", "LIST")).stream()
                .map(Resp::text)
                .collect(Collectors.toCollection(HashSet::new));
        for (String command : List.copyOf(supported)) {
            if (used.stream().anyMatch(name -> name.startsWith(command + "|"))) {
                list(target.attempt(command, "HELP"))
                        .forEach(line -> supported.add(
                                command + "|" + text(line).split(" ", 2)[0].toLowerCase(Locale.ROOT)));
            }
        }
        return supported;
    }

    /** Tries the commands that {@code follow} and {@code compare} send to the source, in forms that have no effect. */
    private void checkPermissions(RedisAddress primary) throws IOException, CommandFailedException {
        try (RespClient source = route.redis().connect(primary)) {
            for (String command : List.of(
                    "REPLCONF capa psync2",
                    "ROLE",
                    "SELECT 0",
                    "EXISTS " + ABSENT_KEY,
                    "DUMP " + ABSENT_KEY,
                    KeyDump.ttlCommand(source) + " " + ABSENT_KEY)) {
                permits(source, command);
            }
            if (source.isAtLeast(7, 0, 0)) {
                permits(source, "FUNCTION LIST");
                permits(source, "PSYNC ? invalid");
            } else if (permits(source, "MULTI")) {
                // These releases answer even an invalid PSYNC with a snapshot, so it is only queued.
                permits(source, "PSYNC ? -1");
            }
        }
    }

    private boolean permits(RespClient source, String command) throws IOException {
        List<String> words = List.of(command.split(" "));
        source.send(words);
        Optional<String> denial = source.denial();
        if (denial.isPresent()) {
            findings.add(new Finding(
                    true,
                    "The source denies " + (command.matches("(PSYNC|REPLCONF) .*") ? "replication" : words.getFirst())
                            + ": " + denial.get() + ". Allow " + words.getFirst() + ", or import an RDB file."));
        }
        return denial.isEmpty();
    }

    private void checkFunctions(RespClient source, RespClient target) throws IOException, CommandFailedException {
        // No library can have this name.
        target.send("FUNCTION", "DELETE", "-");
        target.denial()
                .ifPresent(denial -> findings.add(new Finding(
                        true,
                        "The source has functions, which the user of --credentials may not load: " + denial + ".")));
        if (list(source.attempt("FUNCTION", "LIST", "WITHCODE")).stream()
                        .mapToLong(library ->
                                Resp.bytes(list(library).getLast()).length())
                        .sum()
                > Limits.MAX_VALUE_BYTES) {
            findings.add(new Finding(
                    true,
                    "The source's functions exceed Quorate's limit of %,d bytes.".formatted(Limits.MAX_VALUE_BYTES)));
        }
    }

    private void checkKeys(RespClient source, Map.Entry<Integer, Integer> database, List<Bytes> page, long maxBytes)
            throws IOException, CommandFailedException {
        for (Bytes key : page) {
            source.send("TYPE", key);
            source.send("MEMORY", "USAGE", key);
        }
        List<DatabaseKey> streams = new ArrayList<>();
        List<DatabaseKey> samples = new ArrayList<>();
        for (Bytes name : page) {
            DatabaseKey key = new DatabaseKey(database.getValue(), name);
            String type = text(source.reply());
            long size = source.replyOrError() instanceof Reply.Int(long known) ? known : 0;
            Optional<String> obstacle =
                    type.equals("string") || type.equals("none") || RedisCollections.TYPES.contains(type)
                            ? key.obstacle()
                            : Optional.of("Quorate does not have its type, " + type);
            if (obstacle.isPresent()) {
                report(true, key, database.getKey(), "cannot be migrated: " + obstacle.get());
            } else if (size > maxBytes) {
                report(
                        false,
                        key,
                        database.getKey(),
                        "takes %,d bytes. A value or element of more than %,d bytes cannot be written%s"
                                .formatted(
                                        size,
                                        maxBytes,
                                        maxBytes < Limits.MAX_LARGE_VALUE_BYTES
                                                ? ""
                                                : " unless the workers' heap is twelve times as large"));
            } else if (size <= MAX_SAMPLE_BYTES && sampledTypes.add(type)) {
                samples.add(key);
            }
            if (type.equals("stream") && source.isAtLeast(8, 0, 0)) {
                streams.add(key);
            }
            bytesByStoredDatabase.merge(key.database(), size, Long::sum);
        }
        checkEncodings(source, database.getKey(), samples);
        checkProducers(source, database.getKey(), streams);
        keys += page.size();
        progress.accept(keys);
    }

    /** A later release of the source may store a type in a form that the snapshot's reader does not know. */
    private void checkEncodings(RespClient source, int database, List<DatabaseKey> samples) throws IOException {
        for (DatabaseKey key : samples) {
            if (source.attempt("DUMP", key.name()) instanceof Reply.Bulk(Bytes payload)) {
                try {
                    Payload.decode(payload, _ -> {});
                } catch (RdbException e) {
                    report(true, key, database, "cannot be read: " + Printable.of(text(e.getMessage())));
                }
            }
        }
    }

    /** The statistics of commands do not show their options, but a stream counts its idempotent entries. */
    private void checkProducers(RespClient source, int database, List<DatabaseKey> streams) throws IOException {
        Iterator<Reply> replies = source.pipeline(streams, key -> List.of("XINFO", "STREAM", key.name()))
                .iterator();
        for (DatabaseKey key : streams) {
            if (Resp.number(Resp.members(replies.next()).getOrDefault("iids-added", Reply.ZERO)) > 0) {
                report(true, key, database, "is written with XADD IDMP or IDMPAUTO, which Quorate does not support");
            }
        }
    }

    private void report(boolean isProblem, DatabaseKey key, int database, String predicate) {
        if (findings.size() < MAX_FINDINGS) {
            findings.add(new Finding(isProblem, "The key " + key + " of database " + database + " " + predicate + "."));
        } else if (isProblem) {
            omittedProblems++;
        }
    }
}
