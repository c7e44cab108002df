package io.quorate.benchmarks.stores;

import io.quorate.acceptance.harness.ChildProcess;
import io.quorate.benchmarks.load.CodecFactory;
import io.quorate.benchmarks.load.LoadGenerator;
import io.quorate.benchmarks.load.Routing;
import io.quorate.benchmarks.wire.RedisCodec;
import io.quorate.benchmarks.wire.Wait;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.stream.IntStream;

/** A running etcd or Redis cluster, which has only one access path. */
record ExternalStore(String version, List<ChildProcess> servers, LoadGenerator generator) implements Store {
    /** Servers whose clients all connect to one Redis port. */
    static Store ofRedis(Workspace workspace, String version, List<ChildProcess> servers, int port, Wait wait) {
        CodecFactory codec = _ -> new RedisCodec(workspace.content(), wait);
        return new ExternalStore(
                version, servers, LoadGenerator.over(Routing.local(IntStream.of(port)), codec, workspace.keys()));
    }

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
