package io.quorate.simulation.machine;

import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.ForwardedRequest;
import io.quorate.core.message.Message;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The links between nodes. A message can be delayed, lost or reordered. It can also be duplicated, which models
 * retransmission by the sender; forwarded client requests and their replies are never retransmitted. A copy of a
 * transaction's step may be much later.
 */
public final class SimulatedNetwork {
    public interface Receiver {
        void receive(String from, Message message);
    }

    public static final long MIN_DELAY_MICROS = 50;

    /** How many times as often as other messages a step of a transaction is duplicated. */
    private static final int STEP_DUPLICATION = 3;

    private static final long MAX_STEP_DELAY_MICROS = 150_000;

    private final Timeline time;
    private final Map<String, Receiver> receivers = new TreeMap<>();
    private final TreeSet<String> cut = new TreeSet<>();
    private final Map<String, Long> slow = new TreeMap<>();
    private final Map<String, Long> lags = new TreeMap<>();
    private double loss;
    private double duplication;
    private long maxDelayMicros = 2_000;

    public SimulatedNetwork(Timeline time) {
        this.time = time;
    }

    public void faults(double lossProbability, double duplicationProbability, long delayMicros) {
        loss = lossProbability;
        duplication = duplicationProbability;
        maxDelayMicros = delayMicros;
    }

    public void connect(String process, Receiver receiver) {
        receivers.put(process, receiver);
    }

    public void disconnect(String process) {
        receivers.remove(process);
    }

    /** Drops all messages in one direction. */
    public void cut(String from, String to) {
        cut.add(from + ">" + to);
    }

    public void repair(String from, String to) {
        cut.remove(from + ">" + to);
    }

    /** Sets the maximum delay between two nodes, in both directions; 0 restores the default. */
    public void slow(String one, String other, long micros) {
        slow.put(one + ">" + other, micros);
        slow.put(other + ">" + one, micros);
        if (micros == 0) {
            slow.remove(one + ">" + other);
            slow.remove(other + ">" + one);
        }
    }

    /** Adds a fixed delay in one direction, including to heartbeats. */
    public void lag(String from, String to, long micros) {
        lags.put(from + ">" + to, micros);
    }

    public long lagMicros(String from, String to) {
        return lags.isEmpty() ? 0 : lags.getOrDefault(from + ">" + to, 0L);
    }

    /** Returns the cut links, each as {@code from>to}. */
    public List<String> cuts() {
        return List.copyOf(cut);
    }

    /** Returns the links whose delay can exceed the limit, each as {@code from>to}. */
    public List<String> slowerThan(long micros) {
        return Stream.concat(slow.entrySet().stream(), lags.entrySet().stream())
                .filter(link -> link.getValue() > micros)
                .map(Map.Entry::getKey)
                .toList();
    }

    public boolean isCut(String from, String to) {
        return cut.contains(from + ">" + to);
    }

    public void healAll() {
        cut.clear();
        slow.clear();
        faults(0, 0, 2_000);
    }

    public boolean reaches(String from, String to) {
        return receivers.containsKey(to) && !isCut(from, to);
    }

    public void send(String from, String to, Message message) {
        if (isCut(from, to) || time.chance(loss)) {
            time.publish(new Event.Blocked(from, to, message));
            return;
        }
        deliverLater(from, to, message);
        boolean once = message instanceof Message.Forward || message instanceof Message.ForwardReply;
        if (!once && time.chance(duplication)) {
            deliverLater(from, to, message);
        }
        if (message instanceof Message.Forward(ForwardedRequest request)
                && request.request() instanceof ClientRequest.Step
                && time.chance(STEP_DUPLICATION * duplication)) {
            time.within(MIN_DELAY_MICROS, MAX_STEP_DELAY_MICROS, () -> deliverLater(from, to, message));
        }
    }

    private void deliverLater(String from, String to, Message message) {
        long max = slow.isEmpty() ? 0 : slow.getOrDefault(from + ">" + to, 0L);
        long micros = lagMicros(from, to) + time.random.nextLong(MIN_DELAY_MICROS, Math.max(max, maxDelayMicros) + 1);
        Event.Sent sent = new Event.Sent(from, to, message, micros * 1_000);
        time.publish(sent);
        time.after(sent.nanos(), () -> {
            Receiver receiver = receivers.get(to);
            if (receiver != null && !isCut(from, to)) {
                time.publish(new Event.Arrived(sent));
                receiver.receive(from, message);
            } else {
                time.publish(new Event.Dropped(sent));
            }
        });
    }
}
