package io.quorate.node.wiring.stats;

import io.quorate.http.exchange.RequestMeter;
import io.quorate.resp.CommandMeter;
import java.util.function.Supplier;

/**
 * The metrics hooks of a worker's servers.
 *
 * @param scrape supplies the metrics in the Prometheus text format
 * @param http records HTTP requests
 * @param redis records Redis commands
 */
public record WorkerInstrumentation(Supplier<String> scrape, RequestMeter http, CommandMeter redis) {}
