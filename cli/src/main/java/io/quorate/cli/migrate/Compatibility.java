package io.quorate.cli.migrate;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Judges the statistics and parameters of a source. It performs no I/O. */
public final class Compatibility {
    static final List<String> PARAMETERS =
            List.of("min-replicas-to-write", "notify-keyspace-events", "lua-replicate-commands");

    private static final long ADVISED_BACKLOG_BYTES = 64 << 20;

    /** Replicas, Sentinels and operators send these, but applications do not depend on them. */
    private static final Pattern ADMINISTRATIVE = Pattern.compile(
            "p?sync|replconf|replicaof|slaveof|failover|cluster|asking|restore-asking|migrate|bgrewriteaof|shutdown|module|debug|pfdebug|pfselftest");

    private static final Set<String> REFUSED = Set.of("swapdb", "object|idletime", "object|freq");

    /** In the sharded keyspace, these need keys with one hash tag. */
    private static final Pattern ONE_PARTITION = Pattern.compile(
            "(eval|fcall|[sz](union|inter|diff)).*|b?(rpoplpush|lmove|[lz]mpop)|b[lr]pop|bzpop.*|smove|bitop|zrangestore|geosearchstore");

    /** @param isProblem whether something would not work; otherwise it is a warning */
    public record Finding(@JsonProperty("problem") boolean isProblem, String text) {}

    private Compatibility() {}

    /**
     * @param source the fields of INFO, and those {@link #PARAMETERS} that could be read
     * @param supported the commands of the target, in lower case
     * @param becomesSharded whether keys that share a server are spread over partitions
     */
    static List<Finding> of(Map<String, String> source, Set<String> supported, boolean becomesSharded) {
        List<Finding> findings = new ArrayList<>();
        source.forEach((field, value) -> {
            if (field.startsWith("cmdstat_") && !value.startsWith("calls=0,")) {
                ofCommand(field.substring("cmdstat_".length()).toLowerCase(Locale.ROOT), supported, becomesSharded)
                        .ifPresent(findings::add);
            }
        });
        String policy = source.getOrDefault("maxmemory_policy", "noeviction");
        if (!policy.equals("noeviction")
                && !source.getOrDefault("maxmemory", "0").equals("0")) {
            findings.add(new Finding(
                    true, "The source evicts keys (" + policy + "), and Quorate never does. Give cached keys a TTL."));
        }
        if (source.getOrDefault("lua-replicate-commands", "").equals("no")) {
            findings.add(new Finding(
                    true,
                    "The source replicates scripts instead of their effects. Set lua-replicate-commands to yes."));
        }
        if (Long.parseLong(source.getOrDefault("repl_backlog_size", "0")) < ADVISED_BACKLOG_BYTES) {
            findings.add(new Finding(
                    false, "repl-backlog-size is below 64 MiB, so even a short interruption may need a new snapshot."));
        }
        if (!source.containsKey("min-replicas-to-write")) {
            findings.add(new Finding(false, "The source denies CONFIG, so the cutover needs --writes-stopped."));
        } else if (!source.get("min-replicas-to-write").equals("0")) {
            findings.add(new Finding(
                    false,
                    "The migration counts toward min-replicas-to-write. Raise it by one while the migration runs."));
        }
        if (!source.getOrDefault("notify-keyspace-events", "").isEmpty()) {
            findings.add(new Finding(
                    false,
                    "Parameters are not copied. Run 'CONFIG SET notify-keyspace-events "
                            + source.get("notify-keyspace-events") + "' in Quorate."));
        }
        return findings;
    }

    private static Optional<Finding> ofCommand(String name, Set<String> supported, boolean becomesSharded) {
        String command = name.split("\\|", 2)[0];
        String used = "The source has run " + name.replace('|', ' ').toUpperCase(Locale.ROOT) + ", which ";
        if (REFUSED.contains(name)
                || !(supported.contains(command)
                        || ADMINISTRATIVE.matcher(command).matches())) {
            return Optional.of(new Finding(true, used + "Quorate does not support."));
        }
        if (becomesSharded && ONE_PARTITION.matcher(command).matches()) {
            return Optional.of(
                    new Finding(
                            false,
                            used
                                    + "in the sharded keyspace needs keys with one hash tag. Start the workers with REDIS_DATABASE=16."));
        }
        return command.startsWith("flush")
                ? Optional.of(new Finding(false, used + "needs ALLOW_FLUSH=yes, and makes a migration start again."))
                : Optional.empty();
    }
}
