package io.quorate.acceptance.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.torture.machine.Namespaces;
import io.quorate.acceptance.torture.machine.RunTag;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Two network namespaces, eu and us, with 80 ms of round-trip time between them and none to the test. Packets are
 * relayed through two TUN devices by this process, because not every kernel can delay them.
 */
final class WanLink implements AutoCloseable {
    static final long ROUND_TRIP_MILLIS = 80;

    private static final int READ_WRITE_CLOSE_ON_EXEC = 0x80002;
    private static final int TUNSETIFF = 0x400454ca;
    private static final short TUN_WITHOUT_HEADER = 0x1001;
    private static final int PACKET_BYTES = 16_000;
    private static final Map<String, MethodHandle> LIBC = new ConcurrentHashMap<>();

    final Programs programs = new Programs();
    volatile boolean cut;

    private final Namespaces network = Namespaces.create(RunTag.ofThisProcess(), List.of("eu", "us"));
    private final ScheduledExecutorService delay = Executors.newSingleThreadScheduledExecutor();

    WanLink() throws IOException {
        long eu = shore("eu", "us");
        long us = shore("us", "eu");
        Thread.ofPlatform().daemon().start(() -> carry(eu, us));
        Thread.ofPlatform().daemon().start(() -> carry(us, eu));
    }

    String address(String region, int port) {
        return "http://" + network.host(region) + ":" + port;
    }

    Process start(String name, String region, String line) throws IOException {
        return programs.start(
                name,
                Map.of("HOST", network.host(region), "PROTECTED_MODE", "no"),
                network.inside(region, Programs.words(line)));
    }

    private long shore(String region, String other) throws IOException {
        String device = region + ProcessHandle.current().pid();
        long tun;
        try (Arena arena = Arena.ofConfined()) {
            tun = call("open", arena.allocateFrom("/dev/net/tun").address(), READ_WRITE_CLOSE_ON_EXEC, 0);
            MemorySegment request = arena.allocate(40, 8);
            request.setString(0, device);
            request.set(ValueLayout.JAVA_SHORT, 16, TUN_WITHOUT_HEADER);
            assertThat(call("ioctl", tun, TUNSETIFF, request.address()))
                    .as("a TUN device is made")
                    .isZero();
        }
        programs.run(Programs.words(
                "ip link set " + device + " netns " + RunTag.ofThisProcess().of(region)));
        programs.run(network.inside(region, Programs.words("ip link set " + device + " up mtu " + PACKET_BYTES)));
        programs.run(network.inside(region, Programs.words("ip route add " + network.host(other) + " dev " + device)));
        return tun;
    }

    /** Relays packets until the device is deleted with its namespace. */
    private void carry(long from, long to) {
        MemorySegment in = Arena.global().allocate(PACKET_BYTES);
        MemorySegment out = Arena.global().allocate(PACKET_BYTES);
        for (long length = call("read", from, in.address(), PACKET_BYTES);
                length > 0;
                length = call("read", from, in.address(), PACKET_BYTES)) {
            MemorySegment packet = MemorySegment.ofArray(in.asSlice(0, length).toArray(ValueLayout.JAVA_BYTE));
            if (!cut) {
                var _ = delay.schedule(
                        () -> call("write", to, out.copyFrom(packet).address(), packet.byteSize()),
                        ROUND_TRIP_MILLIS / 2,
                        TimeUnit.MILLISECONDS);
            }
        }
    }

    @SuppressWarnings("restricted")
    private static long call(String function, long first, long second, long third) {
        Linker linker = Linker.nativeLinker();
        try {
            return (int) LIBC.computeIfAbsent(
                            function,
                            name -> linker.downcallHandle(
                                    linker.defaultLookup().findOrThrow(name),
                                    FunctionDescriptor.of(
                                            ValueLayout.JAVA_INT,
                                            ValueLayout.JAVA_LONG,
                                            ValueLayout.JAVA_LONG,
                                            ValueLayout.JAVA_LONG)))
                    .invokeExact(first, second, third);
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        cut = true;
        programs.close();
        delay.close();
        network.close();
    }
}
