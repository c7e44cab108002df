package io.quorate.transfer.migrate;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.quorate.platform.text.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;

/** Judges the statistics and parameters of a source. It performs no I/O. */
public final class Compatibility {
    static final List<String> PARAMETERS = List.of("min-replicas-to-write", "lua-replicate-commands");

    private static final long ADVISED_BACKLOG_BYTES = 64 << 20;
    private static final long LARGEST_ADVISED_MIB = 256;

    /** Replicas, Sentinels and operators send these, but applications do not depend on them. */
    private static final Pattern ADMINISTRATIVE = Pattern.compile(
            "p?sync|replconf|replicaof|slaveof|failover|cluster|asking|restore-asking|migrate|bgrewriteaof|shutdown|module|debug|pfdebug|pfselftest|trimslots|hotkeys"
                    + "|_ft\\..*|ft\\._.*ifn?x|search\\.cluster.*");

    /** Operators and their tools send these, so one that Quorate lacks is only a warning. */
    private static final Pattern OPERATIONAL =
            Pattern.compile("(acl|config|latency|memory)\\|.*|client\\|(un)?pause|script\\|debug|ft\\.config.*");

    /** In the sharded keyspace, these need keys with one hash tag. */
    private static final Pattern ONE_PARTITION = Pattern.compile(
            "(eval|fcall|[sz](union|inter|diff)).*|b?(rpoplpush|lmove|[lz]mpop)|b[lr]pop|bzpop.*|smove|bitop|zrangestore|geosearchstore");

    /** @param isProblem whether something would not work; otherwise it is a warning */
    public record Finding(@JsonProperty("problem") boolean isProblem, String text) {
        public String line() {
            return (isProblem ? "Problem: " : "Warning: ") + Printable.of(text);
        }
    }

    private Compatibility() {}

    /**
     * @param source the fields of INFO, and those {@link #PARAMETERS} that could be read
     * @param supported the commands of the target, and its subcommands such as {@code object|encoding}, in lower case
     * @param becomesSharded whether keys that share a server are spread over partitions
     */
    static List<Finding> ofCommands(Map<String, String> source, Set<String> supported, boolean becomesSharded) {
        return commandsRun(source).stream()
                .flatMap(name -> ofCommand(name, supported, becomesSharded).stream())
                .toList();
    }

    /** Judges whether the source can have a migration as its replica. */
    static List<Finding> ofReplication(Map<String, String> source) {
        List<Finding> findings = new ArrayList<>();
        commandsRun(source).stream()
                .filter(name -> name.startsWith("flush"))
                .forEach(
                        name -> findings.add(
                                new Finding(
                                        false,
                                        "The source has run " + name.toUpperCase(Locale.ROOT)
                                                + ", which needs ALLOW_FLUSH=yes or the Redis profile, and makes a migration start again.")));
        if (source.getOrDefault("lua-replicate-commands", "").equals("no")) {
            findings.add(new Finding(
                    true,
                    "The source replicates scripts instead of their effects. Set lua-replicate-commands to yes."));
        }
        ofBacklog(source).ifPresent(findings::add);
        if (!source.getOrDefault("min-replicas-to-write", "0").equals("0")) {
            findings.add(new Finding(
                    false,
                    "The migration counts toward min-replicas-to-write. Raise it by one while the migration runs."));
        }
        return findings;
    }

    /** Returns the commands in the statistics, in lower case. From Redis 7 on, they include the subcommands. */
    static List<String> commandsRun(Map<String, String> source) {
        return source.entrySet().stream()
                .filter(field -> field.getKey().startsWith("cmdstat_")
                        && !field.getValue().startsWith("calls=0,"))
                .map(field -> field.getKey().substring("cmdstat_".length()).toLowerCase(Locale.ROOT))
                .toList();
    }

    /** The backlog counts toward {@code maxmemory}, but takes memory only when the server has a replica. */
    static Optional<Finding> ofBacklog(Map<String, String> source) {
        ToLongFunction<String> bytes = field -> Long.parseLong(source.getOrDefault(field, "0"));
        long backlog = bytes.applyAsLong("repl_backlog_size");
        long allocated = bytes.applyAsLong("mem_replication_backlog");
        long limit = bytes.applyAsLong("maxmemory");
        long available = limit == 0
                ? Long.MAX_VALUE
                : limit - bytes.applyAsLong("used_memory") + bytes.applyAsLong("mem_not_counted_for_evict") + allocated;
        // The other half is left to the applications.
        long advisedMib = Math.min(LARGEST_ADVISED_MIB, (available / 2) >> 20);
        String setting = "'CONFIG SET repl-backlog-size " + advisedMib + "mb'";
        if (backlog > Math.max(available, allocated)) {
            return Optional.of(new Finding(
                    true,
                    "The backlog of %,d bytes does not fit in the source's maxmemory, so a migration would cause OOM errors or evictions there. Raise maxmemory%s."
                            .formatted(backlog, advisedMib > 0 ? ", or run " + setting : "")));
        }
        return backlog >= ADVISED_BACKLOG_BYTES
                ? Optional.empty()
                : Optional.of(new Finding(
                        false,
                        "repl-backlog-size is below 64 MiB, so even a short interruption may need a new snapshot. "
                                + ((advisedMib << 20) > backlog
                                        ? "The source has room for " + setting + "."
                                        : "Raise maxmemory before you enlarge it.")));
    }

    private static Optional<Finding> ofCommand(String name, Set<String> supported, boolean becomesSharded) {
        String command = name.split("\\|", 2)[0];
        String used = "The source has run " + name.replace('|', ' ').toUpperCase(Locale.ROOT) + ", which ";
        if (name.equals("swapdb")
                || !(supported.contains(name)
                        || supported.contains(command + "|*")
                        || ADMINISTRATIVE.matcher(command).matches())) {
            return Optional.of(new Finding(!OPERATIONAL.matcher(name).matches(), used + "Quorate does not support."));
        }
        if (becomesSharded && ONE_PARTITION.matcher(command).matches()) {
            return Optional.of(
                    new Finding(
                            false,
                            used
                                    + "in the sharded keyspace needs keys with one hash tag. Start the workers with REDIS_PROFILE=yes, or REDIS_DATABASE=16."));
        }
        return Optional.empty();
    }
}
