package io.quorate.transfer.migrate;

import static io.quorate.transfer.redis.Resp.list;
import static io.quorate.transfer.redis.Resp.text;

import io.quorate.api.Limits;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.redis.Reply;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.text.Printable;
import io.quorate.redis.search.IndexCatalog;
import io.quorate.transfer.index.IndexCopier;
import io.quorate.transfer.index.ServerIndexes;
import io.quorate.transfer.key.DatabaseLimit;
import io.quorate.transfer.key.KeyDump;
import io.quorate.transfer.migrate.Compatibility.Finding;
import io.quorate.transfer.redis.RedisAddress;
import io.quorate.transfer.redis.Resp;
import io.quorate.transfer.redis.RespClient;
import io.quorate.transfer.redis.Servers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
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
import java.util.stream.Stream;

/** Reads a source's keys and statistics, and reports what would not work. It changes nothing. Not thread-safe. */
public final class DryRun {
    private static final String ABSENT_KEY = ".quorate-migration-probe";

    /** @param bytes the memory that the keys take in the source */
    public record Result(long keys, long bytes, long problems, List<String> databases, List<Finding> findings) {}

    private final Route route;
    private final LongConsumer progress;
    private final Set<Finding> findings = new LinkedHashSet<>();

    public DryRun(Route route, LongConsumer progress) {
        this.route = route;
        this.progress = progress;
    }

    public Result run() throws IOException, CommandFailedException {
        Servers.Topology topology = route.redis().settledTopology();
        Map<Integer, Database> databases = new TreeMap<>();
        List<String> descriptions = new ArrayList<>();
        for (int database : route.redis().databases()) {
            descriptions.add(route.describe(database));
            route.quorateOf(database).ifPresent(destination -> databases.put(database, destination));
        }
        route.sharedSourceWarning().ifPresent(this::warn);
        try (RespClient target = route.quorate().connect()) {
            for (Database destination : databases.values()) {
                checkTarget(target, destination);
            }
            Map<Integer, DatabaseLimit> limits = route.limits(databases.keySet());
            Map<String, String> ofTarget = facts(target, "server");
            ofTarget.put(
                    "maxmemory",
                    limits.values().stream()
                            .map(each -> text(each.limit().maxBytes()))
                            .findFirst()
                            .orElse("0"));
            long maxBytes = Long.parseLong(ofTarget.getOrDefault("proto-max-bulk-len", text(Long.MAX_VALUE)));
            KeyCheck keys = new KeyCheck(findings, Math.min(maxBytes, Limits.MAX_LARGE_VALUE_BYTES));
            route.redis().forEach(topology, source -> {
                Map<String, String> facts = facts(source, "all");
                checkServer(source, facts, target, !topology.isCluster() && databases.containsValue(Database.SHARDED));
                checkHabits(source, facts, ofTarget);
                checkPermissions(source.address());
                checkIndexes(source);
                for (Map.Entry<Integer, Database> pair : databases.entrySet()) {
                    source.scan(pair.getKey(), page -> {
                        keys.check(source, pair.getKey(), pair.getValue(), page);
                        progress.accept(keys.keys);
                    });
                }
            });
            limits.forEach((database, limit) -> checkSize(limit, keys.bytes.getOrDefault(database, 0L)));
            return new Result(
                    keys.keys,
                    keys.bytes.values().stream().mapToLong(Long::longValue).sum(),
                    keys.omittedProblems
                            + findings.stream().filter(Finding::isProblem).count(),
                    descriptions,
                    List.copyOf(findings));
        }
    }

    private void problem(String text) {
        findings.add(new Finding(true, text));
    }

    private void warn(String text) {
        findings.add(new Finding(false, text));
    }

    /** Returns a section of INFO, and the parameters that the server reveals. */
    private static Map<String, String> facts(RespClient server, String section)
            throws IOException, CommandFailedException {
        Map<String, String> facts = server.section(section);
        for (String parameter : Stream.concat(Compatibility.PARAMETERS.stream(), Habits.PARAMETERS.stream())
                .toList()) {
            server.config(parameter).ifPresent(value -> facts.put(parameter, value));
        }
        return facts;
    }

    /** The user must be allowed to run the scripts that write the database. */
    private void checkTarget(RespClient target, Database destination) throws IOException {
        try {
            target.select(destination);
            target.send(
                    "EVAL",
                    "return redis.call('PERSIST', KEYS[1])",
                    1,
                    InternalRecord.ofMigration(0).getFirst());
            Optional<String> denial = target.denial();
            if (denial.isPresent()) {
                problem(Route.nameOf(target, destination) + " cannot be written: " + denial.get()
                        + ". Give the user of --credentials write access to all its keys.");
            } else {
                TargetWriter.requireEmpty(target, destination);
            }
        } catch (CommandFailedException e) {
            problem(text(e.getMessage()));
        }
    }

    private void checkServer(RespClient source, Map<String, String> facts, RespClient target, boolean becomesSharded)
            throws IOException, CommandFailedException {
        findings.addAll(SourceCheck.ofCommands(
                source, facts, supported(target, Compatibility.commandsRun(facts)), becomesSharded));
        findings.addAll(Compatibility.ofReplication(facts));
        WriteBlock.obstacle(source)
                .ifPresent(reason -> warn("The source " + reason + ", so the cutover needs --writes-stopped."));
        if (!facts.getOrDefault("number_of_libraries", "0").equals("0")) {
            checkFunctions(source, target);
        }
    }

    private void checkIndexes(RespClient source) throws IOException, CommandFailedException {
        Database destination = route.databases().get(0);
        if (destination == null) {
            return;
        }
        source.select(0);
        IndexCatalog catalog = ServerIndexes.read(
                source,
                _ -> warn("The source's search indexes are not checked, because it denies FT._LIST or FT.INFO."));
        catalog.definitions()
                .forEach((name, create) -> IndexCopier.obstacle(create)
                        .or(() -> Optional.of(
                                        "the sharded database has no indexes. Choose another with --db, as in --db 0:1")
                                .filter(_ -> destination.isSharded()))
                        .ifPresent(reason -> problem(Printable.of("The search index '" + name + "' cannot be migrated: "
                                + reason.replaceFirst("^ERR ", "") + "."))));
    }

    private void checkHabits(RespClient source, Map<String, String> facts, Map<String, String> ofTarget)
            throws IOException {
        List<Reply> known = list(source.attempt("COMMAND", "INFO", Habits.GUARDED_COMMANDS));
        var revealed = new Habits.Source(
                facts,
                list(source.attempt("ACL", "LIST")).stream().map(Resp::text).toList(),
                source.attempt("CLIENT", "LIST") instanceof Reply.Bulk clients
                        ? text(clients).lines().toList()
                        : List.of(),
                IntStream.range(0, known.size())
                        .filter(at -> known.get(at) instanceof Reply.Null)
                        .mapToObj(Habits.GUARDED_COMMANDS::get)
                        .toList());
        Habits.of(revealed, ofTarget).forEach(this::warn);
    }

    /** The sizes on the two sides differ, so this is no problem. */
    private void checkSize(DatabaseLimit target, long bytes) {
        if (bytes > target.limit().maxBytes()) {
            warn(
                    "Database %d of Quorate has a limit of %,d bytes, and its keys take %,d in the source. If they do not fit, the migration will %s. To keep all, raise the limit with 'quorate database limit %1$d'."
                            .formatted(
                                    target.number(),
                                    target.limit().maxBytes(),
                                    bytes,
                                    target.evicts() ? "stop" : "wait"));
        }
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
            problem("The source denies " + (command.matches("(PSYNC|REPLCONF) .*") ? "replication" : words.getFirst())
                    + ": " + denial.get() + ". Allow " + words.getFirst() + ", or import an RDB file.");
        }
        return denial.isEmpty();
    }

    private void checkFunctions(RespClient source, RespClient target) throws IOException, CommandFailedException {
        // No library can have this name.
        target.send("FUNCTION", "DELETE", "-");
        target.denial()
                .ifPresent(denial -> problem(
                        "The source has functions, which the user of --credentials may not load: " + denial + "."));
        if (list(source.attempt("FUNCTION", "LIST", "WITHCODE")).stream()
                        .mapToLong(
                                library -> Resp.bytes(list(library).getLast()).length())
                        .sum()
                > Limits.MAX_VALUE_BYTES) {
            problem("The source's functions exceed Quorate's limit of %,d bytes.".formatted(Limits.MAX_VALUE_BYTES));
        }
    }
}
