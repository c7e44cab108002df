package io.quorate.benchmarks.stores;

import io.quorate.acceptance.harness.ChildProcess;
import io.quorate.benchmarks.load.CodecFactory;
import io.quorate.benchmarks.load.LoadGenerator;
import io.quorate.benchmarks.load.Routing;
import io.quorate.benchmarks.wire.EtcdCodec;
import io.quorate.transfer.admin.Http;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A three-member etcd cluster with default settings, except for a larger storage quota. */
final class EtcdStore {
    private static final Program ETCD = new Program("etcd", "etcd", "etcd-server");
    private static final int MEMBERS = 3;
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);
    private static final long QUOTA_BYTES = 8L << 30;

    private EtcdStore() {}

    /** Starts the servers and waits until they are ready. */
    static Store start(Workspace workspace) {
        List<ChildProcess> processes = new ArrayList<>();
        Path program = ETCD.path();
        int port = workspace.ports().take(2 * MEMBERS);
        String cluster = IntStream.range(0, MEMBERS)
                .mapToObj(member -> "etcd" + member + "=" + url(port + MEMBERS + member))
                .collect(Collectors.joining(","));
        for (int member = 0; member < MEMBERS; member++) {
            String name = "etcd" + member;
            processes.add(workspace.start(
                    name, command(program, name, url(port + member), url(port + MEMBERS + member), cluster)));
        }
        for (int member = 0; member < MEMBERS; member++) {
            try (Http http = new Http()) {
                String address = url(port + member);
                processes
                        .get(member)
                        .await(
                                READY_TIMEOUT,
                                () -> http.get(address, "/health", PROBE_TIMEOUT)
                                        .isSuccess());
            }
        }
        Routing routing = Routing.local(IntStream.range(port, port + MEMBERS));
        CodecFactory codecFactory = slots -> new EtcdCodec(workspace.content(), slots);
        return new ExternalStore(ETCD.text(), processes, LoadGenerator.over(routing, codecFactory, workspace.keys()));
    }

    private static String url(int port) {
        return "http://127.0.0.1:" + port;
    }

    private static List<String> command(Path program, String name, String clients, String peers, String cluster) {
        return List.of(
                program.toString(),
                "--name=" + name,
                "--data-dir=data",
                "--listen-client-urls=" + clients,
                "--advertise-client-urls=" + clients,
                "--listen-peer-urls=" + peers,
                "--initial-advertise-peer-urls=" + peers,
                "--initial-cluster=" + cluster,
                "--quota-backend-bytes=" + QUOTA_BYTES);
    }
}
