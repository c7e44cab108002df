package io.quorate.transfer.migrate;

import io.quorate.api.Limits;
import io.quorate.core.key.Numbering;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.redis.json.JsonCommands;
import io.quorate.redis.search.IndexCommands;
import io.quorate.transfer.migrate.Compatibility.Finding;
import io.quorate.transfer.redis.Resp;
import io.quorate.transfer.redis.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What a migration and a takeover both check on a running Redis: the commands that it has run, its modules and its keys. */
public final class SourceCheck {
    private SourceCheck() {}

    /**
     * @param supported the commands of Quorate, and its subcommands such as {@code object|encoding}, in lower case
     * @param becomesSharded whether keys that share a server are spread over partitions
     */
    public static List<Finding> ofCommands(
            RespClient source, Map<String, String> facts, Set<String> supported, boolean becomesSharded)
            throws IOException {
        List<Finding> findings = new ArrayList<>(Compatibility.ofCommands(facts, supported, becomesSharded));
        Resp.list(source.attempt("MODULE", "LIST")).stream()
                .map(module -> Resp.text(Resp.list(module).get(1)))
                .filter(name -> !List.of("lua", "json", JsonCommands.MODULE, IndexCommands.MODULE)
                        .contains(name))
                .forEach(name -> findings.add(new Finding(
                        false,
                        "The source has the module " + name
                                + ", whose commands and types Quorate does not support. Keep the"
                                + " applications that use it on Redis.")));
        return findings;
    }

    /** Adds the findings about each key, and returns the memory that the keys of each database take in the source. */
    public static KeySizes ofKeys(RespClient source, Numbering numbering, Set<Finding> findings)
            throws IOException, CommandFailedException {
        KeyCheck keys = new KeyCheck(findings, Limits.MAX_LARGE_VALUE_BYTES);
        for (int database : source.databases()) {
            if (Numbering.isValid(database)) {
                source.scan(database, page -> keys.check(source, database, numbering.database(database), page));
            } else {
                findings.add(
                        new Finding(true, "Database " + database + " has keys, but the last one of Quorate is 255."));
            }
        }
        return new KeySizes(keys.keys, keys.bytes);
    }

    /** @param bytes by database */
    public record KeySizes(long keys, Map<Integer, Long> bytes) {
        public long totalBytes() {
            return bytes.values().stream().mapToLong(Long::longValue).sum();
        }
    }
}
