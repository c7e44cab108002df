package io.quorate.acceptance.fuzz;

import io.quorate.acceptance.harness.ControllerView;
import io.quorate.acceptance.harness.Polling;
import io.quorate.transfer.admin.Http;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Canary keys, written before fuzzing. Afterwards every worker must still return their values.
 *
 * @param violations receives each violation
 */
record CanaryKeys(Http http, ControllerView controller, List<Integer> workers, Consumer<String> violations) {
    private static final int KEYS = 200;
    private static final Duration HEALTHY_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

    void write(String generation) {
        for (int i = 0; i < KEYS; i++) {
            String value = "{\"value\":\"" + value(generation, i) + "\"}";
            int worker = workers.get(i % workers.size());
            Http.Reply reply = http.send(
                    "http://127.0.0.1:" + worker,
                    new Http.Request("PUT", "/kv/" + key(i), Optional.of(value)),
                    REQUEST_TIMEOUT);
            if (!reply.isSuccess()) {
                violations.accept("the write of " + key(i) + " failed with " + reply);
            }
        }
    }

    /** Verifies the value of every key on every worker. */
    void check(String generation) {
        for (int i = 0; i < KEYS; i++) {
            for (int worker : workers) {
                Http.Reply reply = get(worker, "/kv/" + key(i));
                String found = reply.isSuccess() ? reply.json().path("value").asString("") : "";
                if (!found.equals(value(generation, i))) {
                    violations.accept(
                            "the worker on port " + worker + " returned a wrong value for " + key(i) + ": " + reply);
                }
            }
        }
    }

    /** Resets the settings that fuzzed requests may have changed, and waits until the cluster is healthy. */
    void resetAndAwaitHealthy() {
        Map<String, Integer> settings = Map.of("replicas", 3, "writeQuorum", 2);
        await(
                "the settings are accepted",
                () -> controller.post("/admin/settings", settings).isSuccess());
        await("every partition is healthy", () -> controller.status().isHealthy(0));
        workers.forEach(worker -> await(
                "the worker on port " + worker + " is ready",
                () -> get(worker, "/readyz").isSuccess()));
    }

    Http.Reply get(int port, String target) {
        return http.get("http://127.0.0.1:" + port, target, REQUEST_TIMEOUT);
    }

    private void await(String what, BooleanSupplier condition) {
        if (!Polling.until(HEALTHY_TIMEOUT, condition)) {
            violations.accept("timed out after " + HEALTHY_TIMEOUT.toSeconds() + " s waiting until " + what);
        }
    }

    private static String key(int number) {
        return "kept-" + number;
    }

    private static String value(String generation, int number) {
        return generation + "-" + number;
    }
}
