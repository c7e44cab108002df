package io.quorate.resp.stats;

import io.quorate.core.redis.Reply;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The connections, traffic, commands and errors of a worker's clients. Confined to the event loop. */
public final class CommandStats {
    /** Scripts can invent any number of error codes, so further ones count as ERR. */
    private static final int MAX_ERROR_CODES = 128;

    private static final Pattern ERROR_CODE = Pattern.compile("\\w{1,32}(?= )");

    /** A histogram has 8 buckets for each doubling: those of a float's exponent and first 3 bits. */
    private static final int BUCKET_SHIFT = 20;

    private static final int FIRST_BUCKET = Float.floatToRawIntBits(1) >> BUCKET_SHIFT;
    private static final int BUCKETS = 256;

    private static final class Counts {
        final long[] buckets = new long[BUCKETS];
        long calls;
        long micros;
        long rejected;
        long failed;

        double percentile(double share) {
            int bucket = 0;
            for (long seen = buckets[0]; seen < share * calls; seen += buckets[bucket]) {
                bucket++;
            }
            return upperMicros(bucket);
        }
    }

    public long connections;
    public long rejectedConnections;
    public long commands;
    public long inputBytes;
    public long outputBytes;

    private final Map<String, Counts> byName = new HashMap<>();
    private final Map<String, Long> errors = new TreeMap<>();
    private long sampledCommands;
    private long perSecond;
    private long sampledInputBytes;
    private long sampledOutputBytes;
    private double inputKibPerSecond;
    private double outputKibPerSecond;

    /**
     * @param name null for an unknown command
     * @param wasStarted false if it was answered without being sent anywhere
     */
    public void record(@Nullable String name, boolean wasStarted, Reply reply, long nanos) {
        boolean isError = reply instanceof Reply.ErrorReply;
        if (reply instanceof Reply.ErrorReply(String text)) {
            Matcher code = ERROR_CODE.matcher(text);
            errors.merge(
                    code.lookingAt() && (errors.size() < MAX_ERROR_CODES || errors.containsKey(code.group()))
                            ? code.group()
                            : "ERR",
                    1L,
                    Long::sum);
        }
        if (name == null) {
            return;
        }
        Counts counts = byName.computeIfAbsent(name, _ -> new Counts());
        if (isError && !wasStarted) {
            counts.rejected++;
            return;
        }
        long micros = Math.max(1, nanos / 1_000);
        counts.calls++;
        counts.micros += micros;
        counts.failed += isError ? 1 : 0;
        counts.buckets[
                Math.min(BUCKETS - 1, (Float.floatToRawIntBits((float) micros) >> BUCKET_SHIFT) - FIRST_BUCKET)]++;
    }

    private static float upperMicros(int bucket) {
        return Float.intBitsToFloat((FIRST_BUCKET + bucket + 1) << BUCKET_SHIFT);
    }

    /** Updates the rates; returns whether there were any commands since the last call. */
    public boolean sample(long elapsedMillis) {
        perSecond = Math.ceilDiv((commands - sampledCommands) * 1_000, elapsedMillis);
        sampledCommands = commands;
        inputKibPerSecond = (inputBytes - sampledInputBytes) * 1_000.0 / 1_024 / elapsedMillis;
        outputKibPerSecond = (outputBytes - sampledOutputBytes) * 1_000.0 / 1_024 / elapsedMillis;
        sampledInputBytes = inputBytes;
        sampledOutputBytes = outputBytes;
        return perSecond > 0;
    }

    public String info() {
        return String.format(
                Locale.ROOT,
                """
                total_connections_received:%d
                total_commands_processed:%d
                instantaneous_ops_per_sec:%d
                total_net_input_bytes:%d
                total_net_output_bytes:%d
                instantaneous_input_kbps:%.2f
                instantaneous_output_kbps:%.2f
                rejected_connections:%d
                total_error_replies:%d
                """,
                connections,
                commands,
                perSecond,
                inputBytes,
                outputBytes,
                inputKibPerSecond,
                outputKibPerSecond,
                rejectedConnections,
                errors.values().stream().mapToLong(Long::longValue).sum());
    }

    /** The calls of a command that have not failed. */
    public long successes(String name) {
        Counts counts = byName.get(name);
        return counts == null ? 0 : counts.calls - counts.failed;
    }

    public String commandInfo() {
        return lines(
                byName,
                (name, counts) -> String.format(
                        Locale.ROOT,
                        "cmdstat_%s:calls=%d,usec=%d,usec_per_call=%.2f,rejected_calls=%d,failed_calls=%d",
                        name.toLowerCase(Locale.ROOT),
                        counts.calls,
                        counts.micros,
                        (double) counts.micros / Math.max(1, counts.calls),
                        counts.rejected,
                        counts.failed));
    }

    public String latencyInfo() {
        return lines(
                called(),
                (name, counts) -> String.format(
                        Locale.ROOT,
                        "latency_percentiles_usec_%s:p50=%.3f,p99=%.3f,p99.9=%.3f",
                        name.toLowerCase(Locale.ROOT),
                        counts.percentile(0.5),
                        counts.percentile(0.99),
                        counts.percentile(0.999)));
    }

    public String errorInfo() {
        return lines(errors, (code, count) -> "errorstat_" + code + ":count=" + count);
    }

    private Map<String, Counts> called() {
        Map<String, Counts> called = new TreeMap<>(byName);
        called.values().removeIf(counts -> counts.calls == 0);
        return called;
    }

    private static <T> String lines(Map<String, T> rows, BiFunction<String, T, String> format) {
        return rows.entrySet().stream()
                .map(row -> format.apply(row.getKey(), row.getValue()) + "\n")
                .sorted()
                .collect(Collectors.joining());
    }

    /** LATENCY HISTOGRAM: for these commands or else all, the calls up to each power of two. */
    public Reply histograms(Set<String> names) {
        return new Reply.MapReply(called().entrySet().stream()
                .filter(row -> names.isEmpty() || names.contains(row.getKey()))
                .map(row -> Map.entry(Reply.bulk(row.getKey().toLowerCase(Locale.ROOT)), histogram(row.getValue())))
                .toList());
    }

    private static Reply histogram(Counts counts) {
        Map<Reply, Reply> cumulative = new LinkedHashMap<>();
        long seen = 0;
        for (int bucket = 0; bucket < BUCKETS; bucket++) {
            seen += counts.buckets[bucket];
            if (counts.buckets[bucket] > 0) {
                cumulative.put(new Reply.Int((long) upperMicros(bucket | 7)), new Reply.Int(seen));
            }
        }
        return Reply.map(
                "calls histogram_usec",
                new Reply.Int(counts.calls),
                new Reply.MapReply(List.copyOf(cumulative.entrySet())));
    }
}
