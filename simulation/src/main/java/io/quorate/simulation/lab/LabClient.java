package io.quorate.simulation.lab;

import io.quorate.core.cluster.Now;
import io.quorate.simulation.history.Call;
import io.quorate.simulation.history.Operation;
import io.quorate.simulation.history.Result;
import io.quorate.simulation.recording.Captions;
import io.quorate.simulation.recording.Recording;
import io.quorate.simulation.recording.RecordingBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The lab's client. It records a history of its calls, and never retries.
 *
 * <p>The history treats two keys as one, because every write changes both alike. A read that sees half a transaction
 * therefore makes it not linearizable.
 */
final class LabClient {
    private static final long TIMEOUT_NANOS = Model.TIMEOUT_NANOS + 200 * Now.NANOS_PER_MILLI;
    private static final long PAUSE_NANOS = 500 * Now.NANOS_PER_MILLI;
    private static final int AMOUNT = 100;

    private final Model model;
    private final LabNetwork links;
    private final RecordingBuilder recording;
    /** A separate generator, so that the client makes the same calls on every model. */
    private final Random random;

    private final List<Operation> history = new ArrayList<>();
    private int lastValue;
    private int generation;

    LabClient(Model model) {
        this.model = model;
        this.links = model.links();
        this.recording = links.recording();
        this.random = new Random(links.seed());
    }

    boolean isIdle() {
        return history.stream().allMatch(call -> call.endNanos() != Operation.NEVER);
    }

    /**
     * Returns the calls to check. A write with an unknown outcome is omitted if no response shows its value, with or
     * without additions: it explains nothing, and trying such writes in every order would exhaust the search.
     */
    List<Operation> history() {
        Set<Long> shown =
                history.stream().flatMap(call -> number(call.result()).stream()).collect(Collectors.toSet());
        return history.stream()
                .filter(call -> !(call.result() instanceof Result.Unknown && call.call() instanceof Call.Put put)
                        || shown.stream()
                                .map(number -> number - Long.parseLong(put.value()))
                                .anyMatch(added -> added >= 0 && added % AMOUNT == 0))
                .toList();
    }

    private static Optional<Long> number(Result result) {
        return switch (result) {
            case Result.ReadValue read -> read.value().map(Long::valueOf);
            case Result.Applied applied -> applied.total();
            case Result.ConditionFailed _, Result.NotApplied _, Result.Unknown _ -> Optional.empty();
        };
    }

    /** Each write has a unique value, so a read identifies the write that it saw. */
    void write(String worker) {
        lastValue++;
        call(
                worker,
                Model.KEY,
                new Call.Put(Integer.toString(lastValue)),
                model.keys().stream()
                        .map(key -> key + "=" + lastValue)
                        .collect(Collectors.joining(", ", "write ", "")));
    }

    void read(String worker, String key) {
        call(worker, key, new Call.Read(), "read " + key);
    }

    void add(String worker) {
        call(worker, Model.KEY, new Call.Add(AMOUNT), "add " + AMOUNT);
    }

    /** Alternates writes and reads through random workers that are not down. */
    void startAutomatic() {
        next(++generation, true);
    }

    void stopAutomatic() {
        generation++;
    }

    private void next(int startedIn, boolean writes) {
        if (startedIn != generation) {
            return;
        }
        List<String> running =
                Click.WORKERS.stream().filter(id -> !links.isDown(id)).toList();
        if (!running.isEmpty()) {
            String worker = running.get(random.nextInt(running.size()));
            if (writes) {
                write(worker);
            } else {
                read(worker, model.keys().getLast());
            }
        }
        links.time().after(PAUSE_NANOS, () -> next(startedIn, !writes));
    }

    private void call(String worker, String key, Call call, String text) {
        int number = recording.call(worker, text);
        history.add(new Operation(
                number, worker, Model.KEY, call, recording.nanos(), Operation.NEVER, new Result.Unknown()));
        recording.explain(Recording.CLIENT, "", "The client asks " + worker + " to " + text + ".");
        if (links.isDown(worker)) {
            complete(number, key, new Result.NotApplied(), "The client cannot connect to " + worker + ".");
            return;
        }
        links.send(
                Recording.CLIENT,
                worker,
                text,
                () -> model.submit(worker, key, call, result -> respond(number, worker, key, result)));
        links.time()
                .after(
                        TIMEOUT_NANOS,
                        () -> complete(
                                number,
                                key,
                                new Result.Unknown(),
                                "The call to " + worker + " times out: the outcome of “" + text + "” is unknown."));
    }

    private void respond(int number, String worker, String key, Result result) {
        String text = Captions.response(key, result).text();
        String meaning = switch (result) {
            case Result.Applied _ -> ": the write is acknowledged";
            case Result.Unknown _ -> ": the write may or may not take effect";
            case Result.NotApplied _, Result.ConditionFailed _ -> ": the call had no effect";
            case Result.ReadValue _ -> "";
        };
        links.send(
                worker,
                Recording.CLIENT,
                text,
                () -> complete(number, key, result, worker + " responds “" + text + "”" + meaning + "."));
    }

    private void complete(int number, String key, Result result, String description) {
        Operation call = history.get(number);
        if (call.endNanos() == Operation.NEVER) {
            history.set(number, call.withResult(recording.nanos(), result));
            recording.respond(number, Captions.response(key, result));
            recording.explain(Recording.CLIENT, "", description);
        }
    }
}
