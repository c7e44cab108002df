package io.quorate.simulation.lab;

import io.quorate.core.cluster.Now;
import io.quorate.simulation.cluster.Plant;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.recording.Film;
import io.quorate.simulation.recording.Judgement;
import io.quorate.simulation.recording.Reel;
import io.quorate.simulation.recording.WorkerScene.State;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** One model under a person's clicks. The same seed and clicks give the same run, however its time is cut into steps. */
public final class Experiment {
    /** The name of the prototype's rules; any other name is that of a {@link Plant}. */
    static final String PROTOTYPE = "prototype";

    /** How often a run looks whether its reel is full. */
    private static final long STRIDE_NANOS = 1_000 * Now.NANOS_PER_MILLI;

    private final Model model;
    private final Wires wires;
    private final Reel reel;
    private final LabClient client;
    private String halted = "";

    private Experiment(Model model) {
        this.model = model;
        this.wires = model.wires();
        this.reel = wires.reel();
        this.client = new LabClient(model);
        model.look();
    }

    /** Quorate as it is, or with a rule made wrong. */
    public static Experiment ofQuorate(long seed, Optional<Plant> plant) {
        return new Experiment(new QuorateModel(seed, plant));
    }

    /** Quorate, and beside it the named rules with the key on the same workers. */
    static List<Experiment> pair(long seed, String beside) {
        Experiment quorate = ofQuorate(seed, Optional.empty());
        return List.of(
                quorate,
                beside.equals(PROTOTYPE)
                        ? new Experiment(new PrototypeModel(seed, quorate.ring()))
                        : ofQuorate(seed, Plant.named(beside)));
    }

    /** The leader, the other members, then the spare. */
    List<String> ring() {
        return Stream.of(List.of(reel.cluster().leader()), reel.cluster().members(), Click.WORKERS)
                .flatMap(List::stream)
                .filter(Click.WORKERS::contains)
                .distinct()
                .toList();
    }

    /** The cores, for whoever wants to compare a film with them; none in the prototype. */
    public Optional<SimulatedCluster> cluster() {
        return model instanceof QuorateModel quorate ? Optional.of(quorate.world) : Optional.empty();
    }

    Reel reel() {
        return reel;
    }

    boolean isAnswered() {
        return client.isAnswered();
    }

    /** Lets everything happen up to that moment of the film. */
    public void runUntil(int millis) {
        long until = millis * Now.NANOS_PER_MILLI;
        while (reel.nanos() < until && goesOn()) {
            guarded(() -> wires.time().runUntil(wires.time().nanos() + Math.min(STRIDE_NANOS, until - reel.nanos())));
        }
    }

    /** Runs up to the click, and does it. One that makes no sense then, such as killing a dead worker, does nothing. */
    public void take(Click click) {
        runUntil(click.at());
        if (goesOn() && makesSense(click)) {
            guarded(() -> {
                carryOut(click);
                model.look();
            });
        }
    }

    Film finish() {
        return reel.finish(halted, Judgement.of(client.history()));
    }

    private boolean goesOn() {
        return halted.isEmpty() && !reel.isFull();
    }

    /** Under a wrong rule the core may find that its own state is impossible. That ends the run, and is worth seeing. */
    private void guarded(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException failed) {
            halted = "A check of the core has stopped this run: " + failed.getMessage();
        }
    }

    private boolean makesSense(Click click) {
        return switch (click.kind()) {
            case KILL, POWER_OFF -> !wires.isDown(click.target());
            case START -> wires.isDown(click.target());
            case PAUSE -> reel.worker(click.target()).state() == State.UP;
            case RESUME -> reel.worker(click.target()).state() == State.PAUSED;
            default -> true;
        };
    }

    private void carryOut(Click click) {
        switch (click.kind()) {
            case WRITE -> client.write(click.target());
            case READ -> client.read(click.target());
            case ADD -> client.add(click.target());
            case BY_ITSELF -> client.byItself();
            case BY_HAND -> client.byHand();
            case WATCH -> {
                reel.watched("The client watches a.");
                model.watch(click.target());
            }
            case RESTART, LOSE_DISK, COPY_DISK, OLD_DISK -> restart(click);
            case KILL, POWER_OFF, START, PAUSE, RESUME, FULL_DISK, SLOW_DISK, MEND_DISK -> {
                reel.fault(click.target(), click.sentence());
                model.strike(click.kind(), click.target());
            }
            case CUT, CUT_ONE_WAY, ISOLATE -> lines(click, wires.network()::cut);
            case SLOW -> lines(click, (from, to) -> wires.network().lag(from, to, Model.SLOW_MICROS));
            case MEND, RECONNECT ->
                lines(click, (from, to) -> {
                    wires.mend(from, to);
                    model.mended(from, to);
                });
        }
    }

    private void restart(Click click) {
        String worker = click.target();
        if (click.kind() == Click.Kind.OLD_DISK && !model.hasBackup(worker)) {
            reel.say(worker, "", worker + " has no backup of this disk that the controller could recognize as old.");
            return;
        }
        reel.fault(worker, click.sentence());
        if (!wires.isDown(worker)) {
            model.strike(Click.Kind.KILL, worker);
            model.look();
        }
        if (click.kind() != Click.Kind.RESTART) {
            model.strike(click.kind(), worker);
        }
        model.strike(Click.Kind.START, worker);
    }

    private void lines(Click click, BiConsumer<String, String> change) {
        String one = click.target();
        reel.fault(one, click.sentence());
        for (String other : click.kind().aim == Click.Aim.LINE ? click.targets() : Click.PROCESSES) {
            if (!other.equals(one)) {
                change.accept(one, other);
                if (click.kind() != Click.Kind.CUT_ONE_WAY) {
                    change.accept(other, one);
                }
            }
        }
    }
}
