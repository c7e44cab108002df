package io.quorate.acceptance.torture.client;

import io.quorate.simulation.history.History;
import io.quorate.simulation.history.HistoryCodec;
import io.quorate.simulation.history.LinearizabilityChecker;
import io.quorate.simulation.history.MalformedHistoryException;
import io.quorate.simulation.history.Operation;
import io.quorate.simulation.history.Verdict;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Checks a history file for linearizability, key by key, so that every violating key is reported. */
public final class HistoryCheck {
    private static final int BATCH_LINES = 50_000;
    private static final int MAX_EXPLAINED = 5;

    private HistoryCheck() {}

    /** Throws {@link IllegalStateException} when the file cannot be read as a history. */
    public static HistoryVerdict of(Path file) {
        try {
            return verdict(byKey(file));
        } catch (IOException | MalformedHistoryException e) {
            throw new IllegalStateException(file + " is not a readable history: " + e.getMessage(), e);
        }
    }

    private static Map<String, List<Operation>> byKey(Path file) throws IOException {
        Map<String, List<Operation>> keys = new TreeMap<>();
        try (BufferedReader lines = Files.newBufferedReader(file)) {
            for (List<String> batch = readBatch(lines); !batch.isEmpty(); batch = readBatch(lines)) {
                HistoryCodec.read(new StringReader(String.join("\n", batch)))
                        .operations()
                        .forEach(operation -> keys.computeIfAbsent(operation.key(), _ -> new ArrayList<>())
                                .add(operation));
            }
        }
        return keys;
    }

    private static List<String> readBatch(BufferedReader lines) throws IOException {
        List<String> batch = new ArrayList<>();
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            batch.add(line);
            if (batch.size() == BATCH_LINES) {
                break;
            }
        }
        return batch;
    }

    private static HistoryVerdict verdict(Map<String, List<Operation>> keys) {
        LinearizabilityChecker checker = new LinearizabilityChecker(LinearizabilityChecker.DEFAULT_MAX_STEPS);
        List<String> violations = new ArrayList<>();
        List<String> undecided = new ArrayList<>();
        long calls = 0;
        for (List<Operation> operations : keys.values()) {
            calls += operations.size();
            switch (checker.check(new History(operations))) {
                case Verdict.Linearizable() -> {}
                case Verdict.NotLinearizable violation -> violations.add(text(violation, violations.size()));
                case Verdict.Undecided(String key, long steps) -> undecided.add(key + " after " + steps + " steps");
            }
        }
        return new HistoryVerdict(keys.size(), calls, violations, undecided);
    }

    private static String text(Verdict.NotLinearizable violation, int explained) {
        return explained < MAX_EXPLAINED
                ? String.join("\n  ", violation.explanation())
                : violation.explanation().getFirst();
    }
}
