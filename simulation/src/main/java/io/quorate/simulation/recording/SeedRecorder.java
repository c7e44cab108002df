package io.quorate.simulation.recording;

import io.quorate.core.message.ClientRequest;
import io.quorate.simulation.SeedRun;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.machine.Event;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;

/** Records one partition in a run of {@code quorate simulate}, which has its own clients, faults and checks. */
public final class SeedRecorder {

    private final int untilMillis;

    private final RecordingBuilder recording;
    private final PartitionRecorder recorder;
    private final Map<Long, Integer> calls = new HashMap<>();
    private boolean truncated;

    private SeedRecorder(SimulatedCluster cluster, int partition, int untilMillis) {

        this.untilMillis = untilMillis;

        this.recording = new RecordingBuilder(cluster.time, 0);
        this.recorder = new PartitionRecorder(cluster, partition, Optional.empty(), recording);
        recorder.capture();
        cluster.time.listen(this::onEvent);
    }

    /** Records the run until its end, a violation or the given time, whichever comes first. */
    public static Recording of(SeedRun run, int partition, int untilMillis) {
        List<SeedRecorder> recorders = new ArrayList<>();
        SeedRun.Report report =
                run.runObserved(cluster -> recorders.add(new SeedRecorder(cluster, partition, untilMillis)));
        return recorders.getFirst().finish(report);
    }

    private void onEvent(Event event) {
        recorder.accept(event);
        switch (event) {
            case Event.RequestReceived(long requestId, String worker, ClientRequest request)
            when !(request instanceof ClientRequest.Watch || request instanceof ClientRequest.Feed)
                    && recorder.concerns(request) ->
                calls.put(requestId, recording.call(worker, Captions.call(request)));
            case Event.ResponseSent replied ->
                Optional.ofNullable(calls.remove(replied.requestId()))
                        .ifPresent(call -> recording.respond(call, Captions.response(replied.reply())));
            case Event.StepCompleted _
            when recording.isFull() || recording.now() > untilMillis -> {
                truncated = true;
                throw new CancellationException("the recording is complete");
            }
            default -> {}
        }
    }

    private Recording finish(SeedRun.Report report) {
        recorder.capture();
        Optional<SeedRun.Failure> failure = report.failure().filter(_ -> !truncated);
        Optional<CheckResult.FirstViolation> violation = failure.map(each -> new CheckResult.FirstViolation(
                recording.now(), "“" + each.invariant().description() + "”.", List.of(), List.of()));
        return recording.finish(
                failure.map(SeedRun.Failure::message).orElse(""), new CheckResult(List.of(), false, violation));
    }
}
