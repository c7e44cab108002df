package io.quorate.acceptance.torture.machine;

import java.util.List;

/** A network in which all nodes share the loopback address. It does not support network partitions. */
public final class Loopback implements Network {
    @Override
    public String host(String id) {
        return "127.0.0.1";
    }

    @Override
    public List<String> inside(String id, List<String> command) {
        return command;
    }

    @Override
    public void cut(String from, String to) {
        throw new IllegalStateException("Cannot partition " + from + " from " + to + " on the loopback network.");
    }

    @Override
    public void heal() {}

    @Override
    public void close() {}
}
