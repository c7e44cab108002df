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

/** Films one partition in a run of {@code quorate simulate}, which has its own clients, faults and checks. */
public final class SeedFilm {

    private final int untilMillis;

    private final Reel reel;
    private final Camera camera;
    private final Map<Long, Integer> calls = new HashMap<>();
    private boolean cutShort;

    private SeedFilm(SimulatedCluster world, int partition, int untilMillis) {

        this.untilMillis = untilMillis;

        this.reel = new Reel(world.time, 0);
        this.camera = new Camera(world, partition, Optional.empty(), reel);
        camera.look();
        world.time.listen(this::heard);
    }

    /** The run up to its end, a broken promise or that time, whichever comes first. */
    public static Film of(SeedRun run, int partition, int untilMillis) {
        List<SeedFilm> made = new ArrayList<>();
        SeedRun.Report report = run.watched(world -> made.add(new SeedFilm(world, partition, untilMillis)));
        return made.getFirst().finish(report);
    }

    private void heard(Event event) {
        camera.accept(event);
        switch (event) {
            case Event.Called(long ticket, String worker, ClientRequest request)
            when !(request instanceof ClientRequest.Watch) && camera.concerns(request) ->
                calls.put(ticket, reel.call(worker, Captions.call(request)));
            case Event.Answered answered ->
                Optional.ofNullable(calls.remove(answered.ticket()))
                        .ifPresent(call -> reel.answer(call, Captions.answer(answered.answer())));
            case Event.Stepped _
            when reel.isFull() || reel.now() > untilMillis -> {
                cutShort = true;
                throw new CancellationException("the film is over");
            }
            default -> {}
        }
    }

    private Film finish(SeedRun.Report report) {
        camera.look();
        Optional<SeedRun.Broken> broken = report.broken().filter(_ -> !cutShort);
        Optional<Judgement.Breach> breach = broken.map(
                each -> new Judgement.Breach(reel.now(), "“" + each.promise().words() + "”.", List.of(), List.of()));
        return reel.finish(broken.map(SeedRun.Broken::words).orElse(""), new Judgement(List.of(), false, breach));
    }
}
