package io.quorate.benchmarks.wire;

import java.nio.charset.StandardCharsets;

/** The replication guarantee that a Redis write waits for. */
public enum Wait {
    NOTHING("", 1),
    /** A replica has received the write. */
    REPLICA("WAIT 1 0", 2),
    /** The write is on the disks of the primary and a replica. Requires Redis 7.2 or newer. */
    DISKS("WAITAOF 1 1 0", 4);

    private final String command;
    private final int replyLines;

    Wait(String command, int replyLines) {
        this.command = command;
        this.replyLines = replyLines;
    }

    public String command() {
        return command;
    }

    byte[] bytes() {
        String[] words = command.isEmpty() ? new String[0] : command.split(" ", -1);
        StringBuilder text = new StringBuilder(words.length == 0 ? "" : "*" + words.length + "\r\n");
        for (String word : words) {
            text.append('$').append(word.length()).append("\r\n").append(word).append("\r\n");
        }
        return text.toString().getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns the number of reply lines per write, including those of the wait command. */
    int replyLines() {
        return replyLines;
    }
}
