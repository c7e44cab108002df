package io.quorate.transfer.load;

import static io.quorate.transfer.redis.Resp.arguments;
import static io.quorate.transfer.redis.Resp.bytes;
import static io.quorate.transfer.redis.Resp.list;
import static io.quorate.transfer.redis.Resp.number;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Reply;
import io.quorate.redis.LeaderCommands;
import io.quorate.redis.command.CommandSpec;
import io.quorate.transfer.redis.Resp;
import java.io.IOException;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps keys and fields from expiring during a replay, as Redis does while it loads. Every expiry time is moved far into the
 * future, in a way that preserves their order for the options GT and LT, and is moved back at the end. A key that no command
 * uses keeps its times. Not thread-safe.
 */
final class PostponedExpiry {
    /** Almost 16,000 years. {@code replay.lua} has this number and the next one too. */
    static final long DELAY_MILLIS = 500_000_000_000_000L;

    /** Times from here on, beyond the year 128,000, stay as they are. A field's time must remain below 2^53. */
    static final long FAR_MILLIS = 4_000_000_000_000_000L;

    private static final int PAGE_KEYS = 4_000;

    /** Limits the fields in memory, of which a small hash returns up to 512 in one page. */
    private static final int PAGE_HASHES = 200;

    private static final int PAGE_FIELDS = 100;
    private static final Bytes FIRST_CURSOR = Bytes.utf8("0");
    private static final Reply HASH = new Reply.Simple("hash");
    private static final Set<String> WITH_OPERAND = Set.of("IFEQ", "IFNE", "IFDEQ", "IFDNE");

    /** The memory for the names of keys, and that of a name without its bytes. */
    private static final long MAX_NAMES_BYTES = Runtime.getRuntime().maxMemory() / 16;

    private static final int NAME_BYTES = 96;

    /** The keys that commands use, in any database; null if these may use any key, or use too many. */
    private @Nullable Set<Bytes> names = new HashSet<>();

    private long namesBytes;
    private boolean hasKeys;
    private boolean hasFields;

    /** Takes each command of the files, before any key is written. */
    void expect(String name, Arguments command) {
        CommandSpec<?> spec = LeaderCommands.find(command).orElse(null);
        if (name.startsWith("EVAL")
                || name.startsWith("FCALL")
                || name.equals("SORT")
                || namesBytes > MAX_NAMES_BYTES) {
            names = null;
        } else if (names != null && spec != null && spec.acceptsArity(command.count())) {
            for (Bytes key : spec.keys(command)) {
                namesBytes += names.add(key.compact()) ? NAME_BYTES + key.length() : 0;
            }
        }
    }

    boolean postpones(Bytes key) {
        return names == null || (!names.isEmpty() && names.contains(key));
    }

    private static long postponed(long millis) {
        return millis >= FAR_MILLIS ? millis : Math.min(Math.max(millis, 0) + DELAY_MILLIS, FAR_MILLIS - 1);
    }

    private static boolean isPostponed(long millis) {
        return millis >= DELAY_MILLIS && millis < FAR_MILLIS;
    }

    long ofKey(long expiresMillis) {
        hasKeys |= expiresMillis != Record.NEVER;
        return postponed(expiresMillis);
    }

    long ofField(long expiresMillis) {
        hasFields = true;
        return postponed(expiresMillis);
    }

    /** Returns a command of {@code CommandEffect} with its time postponed. As in Redis, a relative TTL starts now. */
    Arguments ofCommand(String name, Arguments command) {
        return switch (name) {
            case "EXPIRE", "HEXPIRE" -> withTime(command, "EX");
            case "PEXPIRE", "HPEXPIRE" -> withTime(command, "PX");
            case "EXPIREAT", "HEXPIREAT" -> withTime(command, "EXAT");
            case "PEXPIREAT", "HPEXPIREAT" -> withTime(command, "PXAT");
            case "SET" -> withOption(command, 3);
            case "MSETEX" -> withOption(command, 2 + 2 * Math.toIntExact(Resp.number(command.at(1))));
            case "GETEX", "INCREX", "HSETEX", "HGETEX" -> withOption(command, 2);
            // The script postpones its own times.
            case "EVAL" -> {
                hasKeys = true;
                yield command;
            }
            default -> command;
        };
    }

    private Arguments withTime(Arguments command, String form) {
        return arguments(
                isForFields(command) ? "HPEXPIREAT" : "PEXPIREAT",
                command.at(1),
                time(command, form, 2),
                command.from(3));
    }

    private Arguments withOption(Arguments command, int first) {
        int at = first;
        while (at < command.count() - 1 && !command.keyword(at).equals("FIELDS")) {
            String option = command.keyword(at);
            if (List.of("EX", "PX", "EXAT", "PXAT").contains(option)) {
                return arguments(
                        command.argv().subList(0, at), "PXAT", time(command, option, at + 1), command.from(at + 2));
            }
            at += WITH_OPERAND.contains(option) ? 2 : 1;
        }
        return command;
    }

    private long time(Arguments command, String form, int index) {
        hasFields |= isForFields(command);
        hasKeys |= !isForFields(command);
        long number = Resp.number(command.at(index));
        long millis = form.startsWith("EX") ? Math.multiplyExact(number, 1_000) : number;
        return postponed(form.endsWith("AT") ? millis : Math.addExact(millis, System.currentTimeMillis()));
    }

    private static boolean isForFields(Arguments command) {
        return command.keyword(0).startsWith("H");
    }

    boolean isUsed() {
        return hasKeys || hasFields;
    }

    /** Gives the keys and fields of a database their real times, which deletes those that have expired. */
    void restore(CommandPipeline pipeline, int database) throws IOException {
        if (hasKeys) {
            forEachPage(pipeline, database, PAGE_KEYS, keys -> restoreKeys(pipeline, database, keys));
        }
        if (hasFields) {
            forEachPage(pipeline, database, PAGE_HASHES, keys -> {
                Iterator<Reply> types = pipeline.call(database, keys, key -> arguments("TYPE", key))
                        .iterator();
                restoreFields(
                        pipeline,
                        database,
                        keys.stream().filter(_ -> types.next().equals(HASH)).toList());
            });
        }
    }

    private interface PageHandler {
        void accept(List<Reply> keys) throws IOException;
    }

    /** Passes on the keys whose times may be postponed. */
    private void forEachPage(CommandPipeline pipeline, int database, int size, PageHandler handler) throws IOException {
        if (names != null) {
            List<Reply> keys = names.stream().<Reply>map(Reply.Bulk::new).toList();
            for (int from = 0; from < keys.size(); from += size) {
                handler.accept(keys.subList(from, Math.min(keys.size(), from + size)));
            }
            return;
        }
        Bytes cursor = FIRST_CURSOR;
        do {
            List<Reply> page =
                    list(pipeline.call(database, List.of(cursor), from -> arguments("SCAN", from, "COUNT", size))
                            .getFirst());
            handler.accept(list(page.getLast()));
            cursor = bytes(page.getFirst());
        } while (!cursor.equals(FIRST_CURSOR));
    }

    private static void restoreKeys(CommandPipeline pipeline, int database, List<Reply> keys) throws IOException {
        List<Reply> times = pipeline.call(database, keys, key -> arguments("PEXPIRETIME", key));
        for (int index = 0; index < keys.size(); index++) {
            long millis = number(times.get(index));
            if (isPostponed(millis)) {
                pipeline.add(database, arguments("PEXPIREAT", keys.get(index), millis - DELAY_MILLIS));
            }
        }
    }

    /** Scans all of the hashes together, a page of each at a time. */
    private static void restoreFields(CommandPipeline pipeline, int database, List<Reply> keys) throws IOException {
        Map<Reply, Bytes> cursors = new LinkedHashMap<>();
        keys.forEach(key -> cursors.put(key, FIRST_CURSOR));
        while (!cursors.isEmpty()) {
            Iterator<Reply> pages = pipeline.call(
                            database,
                            cursors.keySet(),
                            key -> arguments("HSCAN", key, bytes(cursors.get(key)), "COUNT", PAGE_FIELDS, "NOVALUES"))
                    .iterator();
            Map<Reply, List<Reply>> fields = new LinkedHashMap<>();
            for (Map.Entry<Reply, Bytes> hash : cursors.entrySet()) {
                List<Reply> page = list(pages.next());
                hash.setValue(bytes(page.getFirst()));
                fields.put(hash.getKey(), list(page.getLast()));
            }
            cursors.values().removeIf(FIRST_CURSOR::equals);
            fields.values().removeIf(List::isEmpty);
            Iterator<Reply> times = pipeline.call(
                            database,
                            fields.entrySet(),
                            hash -> arguments(
                                    "HPEXPIRETIME",
                                    hash.getKey(),
                                    "FIELDS",
                                    hash.getValue().size(),
                                    hash.getValue()))
                    .iterator();
            for (Map.Entry<Reply, List<Reply>> hash : fields.entrySet()) {
                Iterator<Reply> ofFields = list(times.next()).iterator();
                for (Reply field : hash.getValue()) {
                    long millis = number(ofFields.next());
                    if (isPostponed(millis)) {
                        pipeline.add(
                                database,
                                arguments("HPEXPIREAT", hash.getKey(), millis - DELAY_MILLIS, "FIELDS", 1, field));
                    }
                }
            }
        }
    }
}
