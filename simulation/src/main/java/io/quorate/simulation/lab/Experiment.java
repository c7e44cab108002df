package io.quorate.simulation.lab;

import io.quorate.core.cluster.Now;
import io.quorate.simulation.cluster.InjectedBug;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.recording.CheckResult;
import io.quorate.simulation.recording.RecordedWorker.State;
import io.quorate.simulation.recording.Recording;
import io.quorate.simulation.recording.RecordingBuilder;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** One model driven by clicks. The same seed and clicks produce the same run, however time is divided into steps. */
public final class Experiment {
    /** The name of the prototype model. */
    static final String PROTOTYPE = "prototype";

    /** The name of a second partition of the same cluster. Any other name refers to an {@link InjectedBug}. */
    static final String SECOND_PARTITION = "second-partition";

    /** How often to check whether the recording is full. */
    private static final long STRIDE_NANOS = 1_000 * Now.NANOS_PER_MILLI;

    private final Model model;
    private final LabNetwork links;
    final RecordingBuilder recording;
    private final LabClient client;
    private final DiskContents disks;
    private String halted = "";

    private Experiment(Model model) {
        this.model = model;
        this.links = model.links();
        this.recording = links.recording();
        this.client = new LabClient(model);
        this.disks = new DiskContents(recording, model.shownKey());
        model.capture();
    }

    /** Creates an experiment on Quorate, optionally with an injected bug. */
    public static Experiment ofQuorate(long seed, Optional<InjectedBug> bug) {
        return new Experiment(new QuorateModel(seed, bug, List.of(Model.KEY), Model.KEY));
    }

    /**
     * Returns Quorate and the named model to compare with, both with the key on the same workers. For two partitions,
     * it returns the same run twice, each recording one partition.
     */
    static List<Experiment> pair(long seed, String otherModel) {
        if (otherModel.equals(SECOND_PARTITION)) {
            List<String> keys = List.of(Model.KEY, Model.SECOND_KEY);
            return keys.stream()
                    .map(shown -> new Experiment(new QuorateModel(seed, Optional.empty(), keys, shown)))
                    .toList();
        }
        Experiment quorate = ofQuorate(seed, Optional.empty());
        return List.of(
                quorate,
                otherModel.equals(PROTOTYPE)
                        ? new Experiment(new PrototypeModel(seed, quorate.placementOrder()))
                        : ofQuorate(seed, InjectedBug.named(otherModel)));
    }

    /** Returns the leader, the other members, then the spare worker. */
    List<String> placementOrder() {
        return Stream.of(
                        List.of(recording.cluster().leader()),
                        recording.cluster().members(),
                        Click.WORKERS)
                .flatMap(List::stream)
                .filter(Click.WORKERS::contains)
                .distinct()
                .toList();
    }

    /** Returns the simulated cluster, so that tests can compare a recording with it. The prototype has none. */
    public Optional<SimulatedCluster> cluster() {
        return model instanceof QuorateModel quorate ? Optional.of(quorate.cluster) : Optional.empty();
    }

    boolean isIdle() {
        return client.isIdle();
    }

    public void runUntil(int millis) {
        long until = millis * Now.NANOS_PER_MILLI;
        while (recording.nanos() < until && isRunning()) {
            runOrHalt(() ->
                    links.time().runUntil(links.time().nanos() + Math.min(STRIDE_NANOS, until - recording.nanos())));
        }
    }

    /** Runs until the click and applies it. An inapplicable click, such as killing a dead worker, is ignored. */
    public void apply(Click click) {
        runUntil(click.at());
        if (isRunning() && isApplicable(click)) {
            runOrHalt(() -> {
                execute(click);
                model.capture();
            });
        }
    }

    Recording finish() {
        return recording.finish(halted, CheckResult.of(client.history()));
    }

    private boolean isRunning() {
        return halted.isEmpty() && !recording.isFull();
    }

    /** With an injected bug, an assertion in the core may fail. That ends the run, and is shown to the user. */
    private void runOrHalt(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException failed) {
            halted = "An assertion in the core stopped this run: " + failed.getMessage();
        }
    }

    private boolean isApplicable(Click click) {
        return switch (click.kind()) {
            case KILL, POWER_OFF -> !links.isDown(click.target());
            case START -> links.isDown(click.target());
            case PAUSE -> recording.worker(click.target()).state() == State.UP;
            case RESUME -> recording.worker(click.target()).state() == State.PAUSED;
            case READ_Z -> model.keys().contains(Model.SECOND_KEY);
            default -> true;
        };
    }

    private void execute(Click click) {
        switch (click.kind()) {
            case WRITE -> client.write(click.target());
            case READ -> client.read(click.target(), Model.KEY);
            case READ_Z -> client.read(click.target(), Model.SECOND_KEY);
            case ADD -> client.add(click.target());
            case BY_ITSELF -> client.startAutomatic();
            case BY_HAND -> client.stopAutomatic();
            case WATCH -> {
                recording.watched("The client watches a.");
                model.watch(click.target());
            }
            case ONE_REPLICA -> model.replicate(1);
            case THREE_REPLICAS -> model.replicate(3);
            case RESTART, LOSE_DISK, COPY_DISK, OLD_DISK -> restart(click);
            case KILL, POWER_OFF, START, PAUSE, RESUME, FULL_DISK, SLOW_DISK, MEND_DISK -> {
                recording.fault(click.target(), click.description());
                if (click.target().equals(Recording.CONTROLLER)) {
                    model.runController(click.kind() == Click.Kind.START);
                } else {
                    model.inject(click.kind(), click.target());
                }
            }
            case CUT, CUT_ONE_WAY, ISOLATE -> changeLinks(click, links.network()::cut);
            case SLOW -> changeLinks(click, (from, to) -> links.network().lag(from, to, Model.SLOW_MICROS));
            case MEND, RECONNECT ->
                changeLinks(click, (from, to) -> {
                    links.repair(from, to);
                    model.linkRepaired(from, to);
                });
        }
    }

    private void restart(Click click) {
        String worker = click.target();
        if (click.kind() == Click.Kind.OLD_DISK && !model.hasBackup(worker)) {
            recording.explain(
                    worker, "", worker + " has no backup of this disk that the controller could detect as stale.");
            return;
        }
        recording.fault(worker, click.description());
        if (!links.isDown(worker)) {
            model.inject(Click.Kind.KILL, worker);
            model.capture();
        }
        if (click.kind() != Click.Kind.RESTART) {
            disks.change(click.kind(), worker);
            model.inject(click.kind(), worker);
        }
        model.inject(Click.Kind.START, worker);
    }

    private void changeLinks(Click click, BiConsumer<String, String> change) {
        String one = click.target();
        recording.fault(one, click.description());
        for (String other : click.kind().target == Click.Target.LINK ? click.targets() : Click.PROCESSES) {
            if (!other.equals(one)) {
                change.accept(one, other);
                if (click.kind() != Click.Kind.CUT_ONE_WAY) {
                    change.accept(other, one);
                }
            }
        }
    }
}
