package io.quorate.core.cluster;

import java.util.stream.Stream;

/**
 * The IDs of the loops of one worker process. Each loop is a worker to the protocol. The first has the ID of the process,
 * such as {@code w1}, and the others are {@code w1~2}, {@code w1~3} and so on. A configured ID cannot contain the
 * separator, so an ID alone shows which workers fail together.
 */
public final class Loops {
    /** The most loops in one process. */
    public static final int MAX = 64;

    private static final char SEPARATOR = '~';

    private Loops() {}

    /** @param number from 1 */
    public static String id(String process, int number) {
        return number == 1 ? process : process + SEPARATOR + number;
    }

    /** Returns the ID of the process, which is that of its first loop. */
    public static String process(String worker) {
        int separator = worker.indexOf(SEPARATOR);
        return separator < 0 ? worker : worker.substring(0, separator);
    }

    public static int number(String worker) {
        int separator = worker.indexOf(SEPARATOR);
        return separator < 0 ? 1 : Integer.parseInt(worker.substring(separator + 1));
    }

    public static boolean shareProcess(String worker, String other) {
        return process(worker).equals(process(other));
    }

    public static int countProcesses(Stream<String> workers) {
        return (int) workers.map(Loops::process).distinct().count();
    }
}
