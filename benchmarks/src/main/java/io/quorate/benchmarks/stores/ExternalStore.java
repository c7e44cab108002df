package io.quorate.benchmarks.stores;

import io.quorate.acceptance.harness.ChildProcess;
import io.quorate.benchmarks.load.LoadGenerator;
import java.net.InetSocketAddress;
import java.util.List;

/** A running etcd or Redis cluster, which has only one access path. */
record ExternalStore(String version, List<ChildProcess> servers, LoadGenerator generator) implements Store {

    @Override
    public InetSocketAddress address(int server) {
        return generator.routing().groups().getFirst().address();
    }

    @Override
    public List<ProcessHandle> processes() {
        return servers.stream().flatMap(server -> server.processes().stream()).toList();
    }

    @Override
    public void close() {
        servers.forEach(ChildProcess::close);
    }
}
