package io.quorate.benchmarks.wire;

/** The replication guarantee that a Redis write waits for. */
public enum Wait {
    NOTHING("", ""),
    /** The write is on the disks of the primary and a replica. Requires Redis 7.2 or newer. */
    DISKS("WAITAOF 1 1 0", "*::");

    private final String command;
    private final String replyTypes;

    Wait(String command, String replyTypes) {
        this.command = command;
        this.replyTypes = replyTypes;
    }

    public String command() {
        return command;
    }

    byte[] bytes() {
        return command.isEmpty() ? new byte[0] : RedisCodec.command(command.split(" ", -1));
    }

    /** Returns the first character of each line of a successful reply. */
    String replyTypes() {
        return replyTypes;
    }
}
