package io.quorate.simulation.recording;

import io.quorate.simulation.machine.Timeline;
import io.quorate.simulation.recording.Recording.ClientCall;
import io.quorate.simulation.recording.Recording.Flight;
import io.quorate.simulation.recording.Recording.Frame;
import io.quorate.simulation.recording.Recording.Remark;
import io.quorate.simulation.recording.Recording.Response;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Builds a {@link Recording} during a run, storing only what has changed. */
public final class RecordingBuilder {
    public static final int MAX_MILLIS = 600_000;

    /** The approximate maximum number of frames, messages and remarks. */
    public static final int MAX_EVENTS = 200_000;

    private final Timeline time;
    private final long originNanos;
    private final Map<String, List<Frame<RecordedWorker>>> workers = new TreeMap<>();
    private final List<Frame<RecordedCluster>> cluster = new ArrayList<>();
    private final List<Flight> flights = new ArrayList<>();
    private final List<ClientCall> calls = new ArrayList<>();
    private final List<Remark> remarks = new ArrayList<>();
    /** The messages and remarks since the last call or fault, used to detect repeats. */
    private final Set<String> seen = new HashSet<>();

    private int events;

    /** @param originNanos the simulation time at which the recording starts */
    public RecordingBuilder(Timeline time, long originNanos) {
        this.time = time;
        this.originNanos = originNanos;
    }

    public long nanos() {
        return time.nanos() - originNanos;
    }

    public double now() {
        return after(0);
    }

    double after(long nanos) {
        return (nanos() + nanos) / 1e6;
    }

    public boolean isFull() {
        return events >= MAX_EVENTS;
    }

    /** Returns the previous view if this one differs from it. */
    public Optional<RecordedWorker> capture(String worker, RecordedWorker view) {
        return capture(workers.computeIfAbsent(worker, _ -> new ArrayList<>()), view);
    }

    /** Returns the previous view if this one differs from it. */
    public Optional<RecordedCluster> capture(RecordedCluster view) {
        return capture(cluster, view);
    }

    private <T> Optional<T> capture(List<Frame<T>> frames, T view) {
        Optional<T> before = frames.isEmpty()
                ? Optional.empty()
                : Optional.of(frames.getLast().scene());
        if (before.equals(Optional.of(view))) {
            return Optional.empty();
        }
        add(frames, new Frame<>(now(), view));
        return before;
    }

    public RecordedWorker worker(String id) {
        return workers.getOrDefault(id, List.of()).getLast().scene();
    }

    public List<Frame<RecordedWorker>> frames(String worker) {
        return Collections.unmodifiableList(workers.getOrDefault(worker, List.of()));
    }

    public List<ClientCall> calls() {
        return Collections.unmodifiableList(calls);
    }

    public RecordedCluster cluster() {
        return cluster.getLast().scene();
    }

    /**
     * Records a message and returns its index.
     *
     * @param label empty for routine messages such as heartbeats
     */
    public int messageSent(String from, String to, String label, long nanos, Flight.Delivery outcome) {
        boolean routine = label.isEmpty() || !seen.add(from + to + label + outcome);
        return add(flights, new Flight(now(), after(nanos), from, to, label, routine, outcome));
    }

    public void messageDropped(int index) {
        Flight previous = flights.get(index);
        flights.set(
                index,
                new Flight(
                        previous.at(),
                        previous.until(),
                        previous.from(),
                        previous.to(),
                        previous.label(),
                        previous.routine(),
                        Flight.Delivery.MISSED));
    }

    public int call(String worker, String text) {
        seen.clear();
        return add(calls, new ClientCall(now(), Recording.NEVER, worker, text, Response.UNKNOWN));
    }

    public void respond(int call, Response response) {
        ClientCall previous = calls.get(call);
        calls.set(call, new ClientCall(previous.at(), now(), previous.worker(), previous.text(), response));
    }

    /** Adds a remark on a protocol step, unless it is a repeat. */
    public void explain(String who, String rule, String text) {
        if (seen.add(text)) {
            add(remarks, new Remark(now(), Remark.Topic.STEP, who, text, rule));
        }
    }

    public void fault(String who, String text) {
        seen.clear();
        add(remarks, new Remark(now(), Remark.Topic.FAULT, who, text, ""));
    }

    public void lost(String who, String text) {
        add(remarks, new Remark(now(), Remark.Topic.LOSS, who, text, ""));
    }

    public void watched(String text) {
        add(remarks, new Remark(now(), Remark.Topic.WATCH, Recording.CLIENT, text, ""));
    }

    private <T> int add(List<T> list, T event) {
        events++;
        list.add(event);
        return list.size() - 1;
    }

    /** Returns the recording. Nothing may be added afterwards. */
    public Recording finish(String halted, CheckResult verdict) {
        String haltReason = isFull() ? "The lab shows at most " + MAX_EVENTS + " events of a run." : halted;
        return new Recording(
                now(),
                "%016x".formatted(time.traceHash()),
                haltReason,
                workers,
                cluster,
                flights,
                calls,
                remarks,
                verdict);
    }
}
