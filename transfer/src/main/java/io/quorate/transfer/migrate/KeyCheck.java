package io.quorate.transfer.migrate;

import static io.quorate.transfer.redis.Resp.text;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.core.key.Database;
import io.quorate.core.key.Key;
import io.quorate.core.redis.Reply;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.text.Printable;
import io.quorate.redis.rdb.Payload;
import io.quorate.redis.rdb.RdbException;
import io.quorate.transfer.key.RedisCollections;
import io.quorate.transfer.migrate.Compatibility.Finding;
import io.quorate.transfer.migrate.translate.CommandTranslator;
import io.quorate.transfer.redis.Resp;
import io.quorate.transfer.redis.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The part of a {@link DryRun} that looks at each key of the source. Not thread-safe. */
final class KeyCheck {
    /** Findings about further keys are only counted. */
    private static final int MAX_FINDINGS = 200;

    /** Reading a larger key would block the source for too long. */
    private static final long MAX_SAMPLE_BYTES = 1 << 20;

    /** The memory of the keys, by their database in the source. */
    final Map<Integer, Long> bytes = new TreeMap<>();

    long keys;
    long omittedProblems;

    private final Set<Finding> findings;
    private final long maxBytes;
    private final Set<String> sampledTypes = new HashSet<>();

    /** @param maxBytes the largest value that the target accepts */
    KeyCheck(Set<Finding> findings, long maxBytes) {
        this.findings = findings;
        this.maxBytes = maxBytes;
    }

    void check(RespClient source, int database, Database destination, List<Bytes> page)
            throws IOException, CommandFailedException {
        for (Bytes key : page) {
            source.send("TYPE", key);
            source.send("MEMORY", "USAGE", key);
        }
        List<Key> streams = new ArrayList<>();
        List<Key> samples = new ArrayList<>();
        for (Bytes name : page) {
            Key key = new Key(destination, name);
            String type = text(source.reply());
            long size = source.replyOrError() instanceof Reply.Int(long known) ? known : 0;
            Optional<String> obstacle =
                    type.equals("string") || type.equals("none") || RedisCollections.TYPES.contains(type)
                            ? CommandTranslator.obstacle(key)
                            : Optional.of("Quorate does not have its type, " + type);
            if (obstacle.isPresent()) {
                report(true, key, database, "cannot be migrated: " + obstacle.get());
            } else if (size > maxBytes) {
                report(
                        false,
                        key,
                        database,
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
            bytes.merge(database, size, Long::sum);
        }
        checkEncodings(source, database, samples);
        checkProducers(source, database, streams);
        keys += page.size();
    }

    /** A later release of the source may store a type in a form that the snapshot's reader does not know. */
    private void checkEncodings(RespClient source, int database, List<Key> samples) throws IOException {
        for (Key key : samples) {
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
    private void checkProducers(RespClient source, int database, List<Key> streams) throws IOException {
        Iterator<Reply> replies = source.pipeline(streams, key -> List.of("XINFO", "STREAM", key.name()))
                .iterator();
        for (Key key : streams) {
            if (Resp.number(Resp.members(replies.next()).getOrDefault("iids-added", Reply.ZERO)) > 0) {
                report(true, key, database, "is written with XADD IDMP or IDMPAUTO, which Quorate does not support");
            }
        }
    }

    private void report(boolean isProblem, Key key, int database, String predicate) {
        if (findings.size() < MAX_FINDINGS) {
            findings.add(new Finding(isProblem, "The key " + key + " of database " + database + " " + predicate + "."));
        } else if (isProblem) {
            omittedProblems++;
        }
    }
}
