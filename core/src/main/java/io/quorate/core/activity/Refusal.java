package io.quorate.core.activity;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The refusals of one command for one reason, and to one client. The component names are JSON members.
 *
 * @param command in upper case, with the subcommand if that matters
 * @param detail the key or channel that was denied, or else the error without the command's arguments
 * @param client its host, and its name or library if it has sent one
 */
public record Refusal(
        String reason, String command, String detail, String user, String client, long count, long lastMillis) {
    /** Why a command was refused. */
    public enum Reason {
        // Redis would have run the command.
        UNSUPPORTED,
        LIMIT,
        CROSSSLOT,
        // The denials, with the names of ACL LOG.
        AUTH,
        COMMAND,
        KEY,
        CHANNEL;

        public boolean isDenial() {
            return compareTo(AUTH) >= 0;
        }

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Adds up those that differ only in their counts and times, and returns the latest first. */
    public static List<Refusal> merged(Stream<Refusal> all, int limit) {
        Map<Refusal, Refusal> sums = new LinkedHashMap<>();
        all.forEach(each -> sums.merge(
                each.with(0, 0),
                each,
                (one, other) -> one.with(one.count + other.count, Math.max(one.lastMillis, other.lastMillis))));
        return sums.values().stream()
                .sorted(Comparator.comparingLong(Refusal::lastMillis).reversed())
                .limit(limit)
                .toList();
    }

    public Refusal with(long newCount, long newLastMillis) {
        return new Refusal(reason, command, detail, user, client, newCount, newLastMillis);
    }
}
