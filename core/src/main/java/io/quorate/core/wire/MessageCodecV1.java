package io.quorate.core.wire;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.message.Message;
import java.nio.ByteBuffer;

/**
 * Version 1 of the form of a {@link Message} between processes: version, kind, then the fields of the kind.
 *
 * <p>It has no checksum, because the frames of a link have one. A link's writer appends to one {@link ByteWriter} with
 * {@link #write}, which copies keys and values once. Thread-safe.
 */
public final class MessageCodecV1 {
    static final int VERSION = 1;

    private static final int ORDERS = 1;
    private static final int ORDER_ANSWERS = 2;
    private static final int MAP_CHANGED = 3;
    private static final int REPLICATION_REQUESTS = 4;
    private static final int REPLICATION_REPLIES = 5;
    private static final int FORWARD = 6;
    private static final int FORWARD_REPLY = 7;
    private static final int RESTING = 8;
    private static final int HEARD = 9;
    private static final int CONTROLLERS = 10;
    private static final int FORWARD_FOR = 11;
    private static final int BACKUP = 12;
    private static final int MAP_WITH_REGIONS = 13;
    private static final int MAX_CONTROLLERS = 16;

    private MessageCodecV1() {}

    /** The message's encoding. */
    public static Bytes encode(Message message) {
        ByteWriter writer = new ByteWriter();
        write(writer, message);
        return writer.toBytes();
    }

    /** Appends the message's encoding. */
    public static void write(ByteWriter writer, Message message) {
        writer.u8(VERSION);
        switch (message) {
            case Message.Directives orders -> {
                writer.u8(ORDERS);
                DirectiveCodecV1.writeOrders(writer, orders.directives());
            }
            case Message.DirectiveReplies answers -> {
                writer.u8(ORDER_ANSWERS);
                DirectiveCodecV1.writeAnswers(writer, answers.replies());
            }
            case Message.MapChanged changed -> writeMap(writer, changed.map());
            case Message.ReplicationRequests requests -> {
                writer.u8(REPLICATION_REQUESTS);
                ReplicationRequestCodecV1.write(writer, requests.requests());
            }
            case Message.ReplicationReplies replies -> {
                writer.u8(REPLICATION_REPLIES);
                ReplicationReplyCodecV1.write(writer, replies.replies());
            }
            case Message.Forward forward -> {
                writer.u8(FORWARD);
                ForwardCodecV1.writeRequest(writer, forward.request());
            }
            case Message.ForwardAsUser forward -> {
                writer.u8(FORWARD_FOR);
                writer.text(forward.user(), WireLimits.MAX_NAME_BYTES);
                ForwardCodecV1.writeRequest(writer, forward.request());
            }
            case Message.ForwardReply reply -> {
                writer.u8(FORWARD_REPLY);
                ForwardCodecV1.writeReply(writer, reply.reply());
            }
            case Message.IdleHeartbeat resting -> {
                writer.u8(RESTING);
                writeResting(writer, resting);
            }
            case Message.Backup backup -> {
                writer.u8(BACKUP);
                BackupMessageCodecV1.write(writer, backup.content());
            }
            case Message.HeartbeatAck heard -> {
                writer.u8(HEARD);
                writer.nonNegative(heard.sequence());
                writer.flag(heard.idleAllowed());
            }
            case Message.Controllers controllers -> {
                writer.u8(CONTROLLERS);
                writer.list(
                        controllers.addresses(),
                        MAX_CONTROLLERS,
                        (to, address) -> to.text(address, WireLimits.MAX_NAME_BYTES));
            }
        }
    }

    private static void writeMap(ByteWriter writer, ClusterMap map) {
        writer.u8(map.regions().isEmpty() ? MAP_CHANGED : MAP_WITH_REGIONS);
        MapCodecV1.write(writer, map);
        if (!map.regions().isEmpty()) {
            MapCodecV1.writeRegions(writer, map);
        }
    }

    private static void writeResting(ByteWriter writer, Message.IdleHeartbeat resting) {
        writer.nonNegative(resting.sequence());
        writer.fixed64(resting.wallMillis());
        writer.nonNegative(resting.mapVersion());
        writer.nonNegative(resting.quietMillis());
    }

    /** Decodes a message. Throws {@link MalformedException}. */
    public static Message decode(Bytes encoded) {
        return decode(new ByteReader(encoded));
    }

    /** Decodes the message that the buffer holds from its position to its limit. Throws {@link MalformedException}. */
    public static Message decode(ByteBuffer encoded) {
        return decode(new ByteReader(encoded));
    }

    private static Message decode(ByteReader reader) {
        reader.version("a message", VERSION);
        int kind = reader.u8();
        Message message = switch (kind) {
            case ORDERS -> new Message.Directives(DirectiveCodecV1.readOrders(reader));
            case ORDER_ANSWERS -> new Message.DirectiveReplies(DirectiveCodecV1.readAnswers(reader));
            case MAP_CHANGED -> new Message.MapChanged(MapCodecV1.read(reader));
            case MAP_WITH_REGIONS -> new Message.MapChanged(MapCodecV1.readWithRegions(reader));
            case REPLICATION_REQUESTS -> new Message.ReplicationRequests(ReplicationRequestCodecV1.read(reader));
            case REPLICATION_REPLIES -> new Message.ReplicationReplies(ReplicationReplyCodecV1.read(reader));
            case FORWARD -> new Message.Forward(ForwardCodecV1.readRequest(reader));
            case FORWARD_FOR ->
                new Message.ForwardAsUser(reader.text(WireLimits.MAX_NAME_BYTES), ForwardCodecV1.readRequest(reader));
            case FORWARD_REPLY -> new Message.ForwardReply(ForwardCodecV1.readReply(reader));
            case RESTING ->
                new Message.IdleHeartbeat(
                        reader.nonNegative(), reader.fixed64(), reader.nonNegative(), reader.nonNegative());
            case BACKUP -> new Message.Backup(BackupMessageCodecV1.read(reader));
            case HEARD -> new Message.HeartbeatAck(reader.nonNegative(), reader.flag());
            case CONTROLLERS ->
                new Message.Controllers(reader.list(MAX_CONTROLLERS, 1, from -> from.text(WireLimits.MAX_NAME_BYTES)));
            default -> throw reader.unknown("kind of message", kind);
        };
        reader.end();
        return message;
    }
}
