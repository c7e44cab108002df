package io.quorate.http.controller;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.quorate.http.monitor.ClusterMonitor;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether keys can be written, and what needs an operator. {@code quorate status}, the web console and the alerts all show
 * this. The component names are JSON members.
 *
 * @param writes one sentence
 * @param findings the most urgent first
 */
public record Verdict(String writes, List<Finding> findings) {
    /** What a verdict is derived from. Only the metrics of the workers and of the backup may be missing. */
    public record Facts(
            AdminApi.Health health,
            List<AdminApi.Worker> workers,
            AdminApi.Partitions partitions,
            Optional<AdminApi.BackupStatus> backup,
            Optional<ClusterMonitor.Overview> overview) {}

    /** The most urgent first. */
    public enum Severity {
        @JsonProperty("bad")
        BAD,
        @JsonProperty("warn")
        WARN,
        /** It ends by itself. */
        @JsonProperty("busy")
        BUSY
    }

    /**
     * @param kind a label of the metric, by which an alert finds its remedy
     * @param what a sentence without its full stop
     * @param action the next step, in whole sentences
     */
    public record Finding(String kind, Severity severity, String what, String action) {
        public String line() {
            return (what + ". " + action).strip();
        }
    }

    public static Verdict of(Facts facts) {
        Availability availability = new Availability(facts);
        return new Verdict(
                availability.writes(),
                Stream.concat(availability.findings().stream(), new Upkeep(facts).findings().stream())
                        .sorted(Comparator.comparing(Finding::severity))
                        .toList());
    }
}
