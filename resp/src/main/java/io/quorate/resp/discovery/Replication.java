package io.quorate.resp.discovery;

import io.quorate.core.redis.Reply;
import java.util.List;
import java.util.Optional;

/**
 * What INFO and ROLE say of a port's replication, by the latest {@link Offsets}.
 *
 * @param master present if the port is a replica
 */
public record Replication(Discovery discovery, ServerMode mode, Optional<Node> master) {

    /** Returns lines of INFO. A replica that has not reported has neither an offset nor a lag. */
    public String info() {
        Offsets offsets = discovery.offsets;
        StringBuilder lines = new StringBuilder(master.map(this::asReplica).orElse("role:master\n"));
        List<Node> replicas = master.isPresent() ? List.of() : discovery.connectedReplicas(mode);
        lines.append("connected_slaves:").append(replicas.size()).append('\n');
        for (int index = 0; index < replicas.size(); index++) {
            Node replica = replicas.get(index);
            lines.append("slave%s:ip=%s,port=%s,state=%s%s\n"
                    .formatted(
                            index,
                            replica.host(),
                            replica.port(),
                            discovery.isCopying(replica) ? "send_bulk" : "online",
                            offsets.of(replica.process())
                                    .map(offset -> ",offset=" + offset.entries() + ",lag=" + offset.silentSeconds())
                                    .orElse("")));
        }
        return lines + "master_repl_offset:" + offset() + "\n";
    }

    private long offset() {
        return master.isPresent() ? discovery.offsets.ofSelf() : discovery.offsets.ofCluster();
    }

    private String asReplica(Node of) {
        return """
            role:slave
            master_host:%s
            master_port:%s
            master_link_status:%s
            master_last_io_seconds_ago:%s
            master_sync_in_progress:%s
            slave_read_repl_offset:%s
            slave_repl_offset:%<s
            slave_priority:100
            slave_read_only:0
            replica_announced:1
            """.formatted(
                        of.host(),
                        of.port(),
                        discovery.isDown(of) ? "down" : "up",
                        discovery.silentMillis(of) / 1_000,
                        isCopying() ? 1 : 0,
                        offset());
    }

    private boolean isCopying() {
        return discovery.self(mode).filter(discovery::isCopying).isPresent();
    }

    public Reply role() {
        if (master.isPresent()) {
            return Reply.array(
                    Reply.bulk("slave"),
                    Reply.bulk(master.get().host()),
                    new Reply.Int(master.get().port()),
                    Reply.bulk(discovery.isDown(master.get()) ? "connect" : isCopying() ? "sync" : "connected"),
                    new Reply.Int(offset()));
        }
        Reply replicas = Reply.array(
                discovery.connectedReplicas(mode),
                node -> Reply.array(
                        Reply.bulk(node.host()),
                        Reply.bulk(Integer.toString(node.port())),
                        Reply.bulk(Long.toString(discovery.offsets.entriesOf(node)))));
        return Reply.array(Reply.bulk("master"), new Reply.Int(offset()), replicas);
    }
}
