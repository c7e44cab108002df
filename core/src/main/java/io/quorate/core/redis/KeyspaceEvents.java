package io.quorate.core.redis;

import io.quorate.api.Bytes;
import io.quorate.core.key.Key;
import io.quorate.core.log.Publication;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The keyspace notifications that are enabled: the value of {@code notify-keyspace-events}.
 *
 * @param flags Redis's letters for the channels ({@code K}, {@code E}) and classes of events, without the alias {@code A}
 * @param version orders concurrent changes; 0 if the setting was never changed
 */
public record KeyspaceEvents(String flags, long version) {

    private static final Bytes CHANNEL_PREFIX = Bytes.utf8("__key");

    public static final KeyspaceEvents NONE = new KeyspaceEvents("", 0);

    public static final char GENERIC = 'g';
    public static final char STRING = '$';
    public static final char EXPIRED = 'x';
    public static final char EVICTED = 'e';
    public static final char NEW = 'n';

    /** The classes for which {@code A} stands, and the other flags, in the order in which Redis prints them. */
    private static final String ALL = "g$lshzxetd";

    private static final String OTHERS = "nKEm";

    /** The command name of {@link #toAtomicCommand}. It is in no command table, so no client can send it. */
    private static final Bytes COMMAND = Bytes.utf8("QUORATE.EVENTS");

    /** Validates the argument of CONFIG SET, and returns its flags; empty if it has an unknown letter. */
    public static Optional<String> parse(String given) {
        String letters = given.replace("A", ALL);
        StringBuilder flags = new StringBuilder();
        (ALL + OTHERS).chars().filter(flag -> letters.indexOf(flag) >= 0).forEach(flags::appendCodePoint);
        return letters.chars().allMatch(flag -> (ALL + OTHERS).indexOf(flag) >= 0)
                ? Optional.of(flags.toString())
                : Optional.empty();
    }

    /** The value as CONFIG GET shows it. */
    public String text() {
        return flags.replace(ALL, "A");
    }

    public boolean supersedes(KeyspaceEvents other) {
        return version == other.version ? flags.compareTo(other.flags) > 0 : version > other.version;
    }

    /** Returns the atomic command that offers this value to a leader. */
    public AtomicCommand toAtomicCommand() {
        return new Arguments(List.of(COMMAND, Bytes.utf8(flags), Bytes.utf8(Long.toString(version))));
    }

    /** Returns the value that an atomic command offers, if it was made by {@link #toAtomicCommand}. */
    public static Optional<KeyspaceEvents> offeredBy(AtomicCommand atomicCommand) {
        if (!(atomicCommand instanceof Arguments command)
                || command.count() != 3
                || !command.at(0).equals(COMMAND)) {
            return Optional.empty();
        }

        return Arguments.number(command.at(2))
                .map(version -> new KeyspaceEvents(command.at(1).toString(), version));
    }

    /** Returns the keyspace notifications for the expiry of a stored key. */
    public List<Publication> expired(Bytes storedKey) {
        return messages(EXPIRED, "expired", storedKey);
    }

    public boolean has(char flag) {
        return flags.indexOf(flag) >= 0;
    }

    /** Whether a message is on a channel of the keyspace notifications. */
    public static boolean includes(Publication message) {
        return message.channel().startsWith(CHANNEL_PREFIX);
    }

    /** Returns the keyspace notifications for an event on a stored key. Each port replaces the code in their channels. */
    public List<Publication> messages(char type, String event, Bytes storedKey) {
        Key named = has(type) ? Key.of(storedKey).orElse(null) : null;
        if (named == null) {
            return List.of();
        }
        int database = named.database().code();
        Bytes key = named.name().compact();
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
        return List.copyOf(messages);
    }
}
