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

/** Running servers that have only one access path. */
record ExternalStore(String version, List<ChildProcess> children, LoadGenerator generator) implements Store {
    /** Servers whose clients all connect to one Redis port. */
    static Store ofRedis(Workspace workspace, String version, List<ChildProcess> children, int port, Wait wait) {
        return new ExternalStore(version, children, redisGenerator(workspace, port, wait));
    }

    static LoadGenerator redisGenerator(Workspace workspace, int port, Wait wait) {
        CodecFactory codec = _ -> new RedisCodec(workspace.content(), wait);
        return LoadGenerator.over(Routing.local(IntStream.of(port)), codec, workspace.keys());
    }

    @Override
    public InetSocketAddress address(int server) {
        return generator.routing().address(0);
    }

    @Override
    public List<ProcessHandle> processes() {
        return children.stream().flatMap(child -> child.processes().stream()).toList();
    }

    @Override
    public void close() {
        children.forEach(ChildProcess::close);
    }
}
