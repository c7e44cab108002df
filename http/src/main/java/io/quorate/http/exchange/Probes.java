package io.quorate.http.exchange;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.Problems;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tools.jackson.core.JsonGenerator;

/** {@code /livez}, {@code /readyz}, {@code /rolloutz} and {@code /metrics}. */
public final class Probes {
    private static final String PROMETHEUS = "text/plain; version=0.0.4; charset=utf-8";
    private static final List<String> PARAMETERS = List.of("verbose");

    private final Certificates certificates;
    private final Supplier<String> scrape;

    /**
     * @param certificates reports an expiring certificate, which does not affect readiness
     * @param scrape returns the metrics in the Prometheus text format
     */
    public Probes(Certificates certificates, Supplier<String> scrape) {

        this.certificates = certificates;
        this.scrape = scrape;
    }

    public void live(Exchange exchange) {
        exchange.json(200, json -> json.writeStringProperty("status", "live"));
    }

    /** Responds with 200 if all checks pass, and otherwise with 503 and the names of the failed checks. */
    public void ready(Exchange exchange, SequencedMap<String, Boolean> results) {
        boolean verbose = exchange.query(PARAMETERS).flag("verbose");
        String failed = results.entrySet().stream()
                .filter(check -> !check.getValue())
                .map(Map.Entry::getKey)
                .collect(Collectors.joining(", "));
        if (failed.isEmpty()) {
            exchange.json(200, json -> {
                json.writeStringProperty("status", "ready");
                write(json, results, verbose);
            });
        } else {
            exchange.reject(
                    ProblemException.of(Problem.NOT_READY, "Not ready. These checks failed: " + failed + "."),
                    Problems.NOT_APPLIED,
                    json -> write(json, results, verbose));
        }
    }

    private void write(JsonGenerator json, Map<String, Boolean> results, boolean verbose) {
        if (verbose) {
            json.writeObjectPropertyStart("checks");
            results.forEach(json::writeBooleanProperty);
            certificates
                    .imminentExpiry()
                    .ifPresent(end -> json.writeBooleanProperty("certificate lasts until " + end, true));
            json.writeEndObject();
        }
    }

    public void metrics(Exchange exchange) {
        exchange.end(200, PROMETHEUS, Bytes.utf8(scrape.get()));
    }
}
