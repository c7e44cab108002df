package io.quorate.core.redis;

import io.quorate.api.Bytes;
import io.quorate.core.log.Publication;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The keyspace notifications that are enabled: the value of {@code notify-keyspace-events}.
 *
 * @param flags Redis's letters for the channels ({@code K}, {@code E}) and classes of events, without the alias {@code A}
 */
public record KeyspaceEvents(String flags) {

    public static final KeyspaceEvents NONE = new KeyspaceEvents("");

    public static final char GENERIC = 'g';
    public static final char STRING = '$';
    public static final char EXPIRED = 'x';
    public static final char NEW = 'n';

    public boolean has(char flag) {
        return flags.indexOf(flag) >= 0;
    }

    /** Returns the messages that announce an event on a key of a database. */
    public List<Publication> messages(char type, String event, int database, Bytes key) {
        if (!has(type)) {
            return List.of();
        }
        List<Publication> messages = new ArrayList<>(2);
        if (has('K')) {
            Bytes prefix = Bytes.utf8("__keyspace@" + database + "__:");
            ByteBuffer channel = ByteBuffer.allocate(prefix.length() + key.length());
            prefix.putTo(channel);
            key.putTo(channel);
            messages.add(new Publication(Bytes.wrap(channel.array()), Bytes.utf8(event), false, Optional.empty()));
        }
        if (has('E')) {
            messages.add(new Publication(
                    Bytes.utf8("__keyevent@" + database + "__:" + event), key, false, Optional.empty()));
        }
        return messages;
    }
}
