package io.quorate.server.redis;

/** Records Redis command metrics. Called on the event loop, so it must not block. */
public interface CommandMeter {
    CommandMeter NONE = (family, outcome, nanos) -> {};

    /**
     * @param family the command group, for example {@code string}; never a command name or a key
     * @param outcome {@code ok}, or the error prefix in lower case, for example {@code noreplicas}
     * @param nanos the time from the arrival of the command to its reply
     */
    void record(String family, String outcome, long nanos);
}
