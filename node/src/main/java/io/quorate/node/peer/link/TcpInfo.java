package io.quorate.node.peer.link;

import io.netty.channel.Channel;
import io.netty.channel.unix.RawUnixChannelOption;
import io.quorate.core.worker.health.PeerProbes.Segments;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Reads Linux's {@code struct tcp_info}. Netty's own class for it lacks the newer fields. */
final class TcpInfo {
    private static final int IPPROTO_TCP = 6;
    private static final int TCP_INFO = 11;

    // The offsets of the fields with the prefix tcpi_. The last two exist since Linux 4.19.
    private static final int RETRANSMITS = 2;
    private static final int PROBES = 3;
    private static final int TOTAL_RETRANS = 100;
    private static final int BYTES_ACKED = 120;
    private static final int NOTSENT_BYTES = 144;
    private static final int DATA_SEGS_OUT = 156;
    private static final int BYTES_SENT = 200;
    private static final int DSACK_DUPS = 216;

    private static final RawUnixChannelOption OPTION =
            new RawUnixChannelOption("TCP_INFO", IPPROTO_TCP, TCP_INFO, DSACK_DUPS + Integer.BYTES);

    private TcpInfo() {}

    /** TCP also retransmits to a busy peer that acknowledges late. That peer reports duplicates, which were not lost. */
    static Segments segments(Channel channel) {
        ByteBuffer info = read(channel);
        if (info == null || info.getLong(BYTES_SENT) == 0) {
            return Segments.UNKNOWN;
        }
        return new Segments(
                Integer.toUnsignedLong(info.getInt(DATA_SEGS_OUT)),
                info.getInt(TOTAL_RETRANS) - info.getInt(DSACK_DUPS),
                info.get(RETRANSMITS) == 0 && info.get(PROBES) == 0);
    }

    static OptionalLong deliveredIfBacklogged(Channel channel) {
        ByteBuffer info = read(channel);
        return info == null || info.getInt(NOTSENT_BYTES) == 0
                ? OptionalLong.empty()
                : OptionalLong.of(info.getLong(BYTES_ACKED));
    }

    private static @Nullable ByteBuffer read(Channel channel) {
        ByteBuffer info = channel.isOpen() ? channel.config().getOption(OPTION) : null;
        return info == null ? null : info.order(ByteOrder.nativeOrder());
    }
}
