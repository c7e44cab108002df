package io.quorate.simulation.machine;

import io.quorate.core.cluster.Now;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;

/** Virtual time and its queue of scheduled steps. Steps with the same time run in scheduling order. */
public final class Timeline {
    private record Step(long nanos, long number, Runnable action) implements Comparable<Step> {
        @Override
        public int compareTo(Step other) {
            return nanos == other.nanos ? Long.compare(number, other.number) : Long.compare(nanos, other.nanos);
        }
    }

    private static final long START_MILLIS = 1_750_000_000_000L;

    private final PriorityQueue<Step> steps = new PriorityQueue<>();
    public final RandomGenerator random;
    private long nowNanos = Now.NANOS_PER_MILLI;
    private long wallOffsetMillis;
    private long lastClockStepNanos;
    private long scheduled;
    private long executedSteps;
    private long hash;
    private Consumer<Event> listener = _ -> {};

    public Timeline(long seed) {
        this.random = RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
    }

    public long nanos() {
        return nowNanos;
    }

    public Now now() {
        return new Now(nowNanos, START_MILLIS + wallOffsetMillis + nowNanos / Now.NANOS_PER_MILLI);
    }

    /** Steps the wall clocks of all nodes and clients together, to this distance from real time. */
    public void wallOffset(long millis) {
        wallOffsetMillis = millis;
        recordClockStep();
    }

    void recordClockStep() {
        lastClockStepNanos = nowNanos;
    }

    /** When any wall clock was last stepped; 0 if none was. */
    public long lastClockStepNanos() {
        return lastClockStepNanos;
    }

    public long executedSteps() {
        return executedSteps;
    }

    /** Returns a hash of the times and order of all steps. Identical runs have the same hash. */
    public long traceHash() {
        return hash;
    }

    public void listen(Consumer<Event> events) {
        listener = events;
    }

    public void publish(Event event) {
        listener.accept(event);
    }

    public void after(long nanos, Runnable action) {
        steps.add(new Step(nowNanos + Math.max(nanos, 1), scheduled++, action));
    }

    /** Schedules the action after a random delay in the given range. */
    public void within(long fromMicros, long toMicros, Runnable action) {
        after(random.nextLong(fromMicros, toMicros + 1) * 1_000, action);
    }

    public boolean chance(double probability) {
        return random.nextDouble() < probability;
    }

    public <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Lets time pass until the condition holds. Returns false if it does not hold after that many pauses. */
    public boolean await(long maxPauses, long pauseNanos, BooleanSupplier condition) {
        for (int pauses = 0; !condition.getAsBoolean(); pauses++) {
            if (pauses == maxPauses) {
                return false;
            }
            runFor(pauseNanos);
        }
        return true;
    }

    public void runFor(long nanos) {
        runUntil(nowNanos + nanos);
    }

    public void runUntil(long nanos) {
        while (!steps.isEmpty() && steps.peek().nanos() <= nanos) {
            Step step = steps.remove();
            nowNanos = step.nanos();
            executedSteps++;
            hash = Long.rotateLeft(hash ^ nowNanos * 0x9E3779B97F4A7C15L, 23) * 0xBF58476D1CE4E5B9L + step.number();
            step.action().run();
            publish(new Event.StepCompleted());
        }
        nowNanos = Math.max(nowNanos, nanos);
    }
}
