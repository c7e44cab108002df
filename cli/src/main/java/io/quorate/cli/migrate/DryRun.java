package io.quorate.cli.migrate;

import static io.quorate.cli.migrate.RespClient.list;
import static io.quorate.cli.migrate.RespClient.text;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.cli.CommandFailedException;
import io.quorate.cli.migrate.Compatibility.Finding;
import io.quorate.cli.source.RedisAddress;
import io.quorate.cli.source.RedisCollections;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import redis.clients.jedis.exceptions.JedisDataException;

/** Reads a source's keys and statistics, and reports what would not work. It changes nothing. Not thread-safe. */
public final class DryRun {
    /** Findings about further keys are only counted. */
    private static final int MAX_FINDINGS = 200;

    /** @param bytes the memory that the keys take in the source */
    public record Result(long keys, long bytes, long problems, List<String> databases, List<Finding> findings) {}

    private final Route route;
    private final LongConsumer progress;
    private final Set<Finding> findings = new LinkedHashSet<>();
    private long omittedProblems;
    private long keys;
    private long bytes;

    public DryRun(Route route, LongConsumer progress) {
        this.route = route;
        this.progress = progress;
    }

    public Result run() throws IOException, CommandFailedException {
        Servers.Topology topology = route.source().settledTopology();
        Map<Integer, Integer> databases = new TreeMap<>();
        List<String> descriptions = new ArrayList<>();
        for (int database : route.source().databases()) {
            descriptions.add(route.describe(database));
            route.targetOf(database).ifPresent(stored -> databases.put(database, stored));
        }
        try (RespClient target = route.target().connect()) {
            for (int stored : databases.values()) {
                try {
                    TargetWriter.requireEmpty(target, stored);
                } catch (CommandFailedException e) {
                    findings.add(new Finding(true, text(e.getMessage())));
                }
            }
            Set<String> supported = list(target.call("COMMAND", "LIST")).stream()
                    .map(RespClient::text)
                    .collect(Collectors.toSet());
            long maxBytes = target.config("proto-max-bulk-len")
                    .map(Long::valueOf)
                    .filter(limit -> limit < Limits.MAX_LARGE_VALUE_BYTES)
                    .orElse((long) Limits.MAX_LARGE_VALUE_BYTES);
            for (RedisAddress primary : topology.primaries()) {
                try (RespClient source = route.source().connect(primary)) {
                    checkServer(source, supported, !topology.isCluster() && databases.containsValue(0));
                    for (Map.Entry<Integer, Integer> pair : databases.entrySet()) {
                        source.scan(pair.getKey(), page -> checkKeys(source, pair, page, maxBytes));
                    }
                }
            }
        }
        return new Result(
                keys,
                bytes,
                omittedProblems + findings.stream().filter(Finding::isProblem).count(),
                descriptions,
                List.copyOf(findings));
    }

    private void checkServer(RespClient source, Set<String> supported, boolean becomesSharded)
            throws IOException, CommandFailedException {
        Map<String, String> facts = source.section("all");
        for (String parameter : Compatibility.PARAMETERS) {
            source.config(parameter).ifPresent(value -> facts.put(parameter, value));
        }
        findings.addAll(Compatibility.of(facts, supported, becomesSharded));
        source.send("MODULE", "LIST");
        list(source.replyOrError()).stream()
                .map(module -> text(list(module).get(1)))
                .filter(name -> !name.equals("lua"))
                .forEach(name -> findings.add(new Finding(
                        false,
                        "The source has the module " + name + ", whose commands and types Quorate does not support.")));
        source.send("REPLCONF", "capa", "psync2");
        if (source.replyOrError() instanceof JedisDataException) {
            findings.add(new Finding(
                    true, "The source denies replication. Allow PSYNC and REPLCONF, or import an RDB file."));
        }
    }

    private void checkKeys(RespClient source, Map.Entry<Integer, Integer> database, List<Bytes> page, long maxBytes)
            throws IOException, CommandFailedException {
        for (Bytes key : page) {
            source.send("TYPE", key);
            source.send("MEMORY", "USAGE", key);
        }
        for (Bytes name : page) {
            DatabaseKey key = new DatabaseKey(database.getValue(), name);
            String type = text(source.reply());
            long size = source.replyOrError() instanceof Long known ? known : 0;
            Optional<String> obstacle =
                    type.equals("string") || type.equals("none") || RedisCollections.TYPES.contains(type)
                            ? key.obstacle()
                            : Optional.of("it has the module type " + type);
            if (findings.size() >= MAX_FINDINGS) {
                omittedProblems += obstacle.isPresent() ? 1 : 0;
            } else if (obstacle.isPresent() || size > maxBytes) {
                findings.add(new Finding(
                        obstacle.isPresent(),
                        "The key " + key + " of database " + database.getKey()
                                + obstacle.map(reason -> " cannot be migrated: " + reason + ".")
                                        .orElse(
                                                " takes %,d bytes. A value or element of more than %,d bytes cannot be written."
                                                        .formatted(size, maxBytes))));
            }
            bytes += size;
        }
        keys += page.size();
        progress.accept(keys);
    }
}
