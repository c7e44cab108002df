package io.quorate.transfer.load;

import static io.quorate.transfer.redis.Resp.arguments;

import io.quorate.api.Bytes;
import io.quorate.api.Element;
import io.quorate.api.Record;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Reply;
import io.quorate.transfer.redis.Resp;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Keeps keys and fields from expiring during a replay, as Redis does while it loads. Every expiry time is moved far into the
 * future, in a way that preserves their order for the options GT and LT, and is moved back at the end. Not thread-safe.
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
    private static final Set<String> WITH_OPERAND = Set.of("IFEQ", "IFNE", "IFDEQ", "IFDNE");

    private final LongSupplier clockMillis;
    private boolean hasKeys;
    private boolean hasFields;

    PostponedExpiry(LongSupplier clockMillis) {
        this.clockMillis = clockMillis;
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

    Element ofField(Element field) {
        if (field.kind() != Element.Kind.EXPIRING_FIELD) {
            return field;
        }
        hasFields = true;
        long millis = postponed(Resp.number(field.parts().getLast()));
        return new Element(field.kind(), Resp.command(field.parts().subList(0, 2), millis));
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
        return postponed(form.endsWith("AT") ? millis : Math.addExact(millis, clockMillis.getAsLong()));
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
            scan(pipeline, database, List.of("COUNT", PAGE_KEYS), keys -> restoreKeys(pipeline, database, keys));
        }
        if (hasFields) {
            scan(
                    pipeline,
                    database,
                    List.of("COUNT", PAGE_HASHES, "TYPE", "hash"),
                    keys -> restoreFields(pipeline, database, keys));
        }
    }

    private interface PageHandler {
        void accept(List<Bytes> keys) throws IOException;
    }

    /** A key, or the fields of a hash, and the cursor for the rest. */
    private record Page(Bytes cursor, List<Bytes> names) {
        static Page of(Reply reply) {
            List<Reply> parts = items(reply);
            return new Page(
                    ((Reply.Bulk) parts.getFirst()).bytes(),
                    items(parts.getLast()).stream()
                            .map(name -> ((Reply.Bulk) name).bytes())
                            .toList());
        }
    }

    private record Hash(Bytes key, Page page) {}

    private static void scan(CommandPipeline pipeline, int database, List<?> options, PageHandler handler)
            throws IOException {
        Bytes cursor = FIRST_CURSOR;
        do {
            Page page = Page.of(pipeline.call(database, List.of(arguments("SCAN", cursor, options)))
                    .getFirst());
            handler.accept(page.names());
            cursor = page.cursor();
        } while (!cursor.equals(FIRST_CURSOR));
    }

    private static void restoreKeys(CommandPipeline pipeline, int database, List<Bytes> keys) throws IOException {
        List<Reply> times = pipeline.call(
                database, keys.stream().map(key -> arguments("PEXPIRETIME", key)).toList());
        for (int index = 0; index < keys.size(); index++) {
            long millis = ((Reply.Int) times.get(index)).number();
            if (isPostponed(millis)) {
                pipeline.add(database, arguments("PEXPIREAT", keys.get(index), millis - DELAY_MILLIS));
            }
        }
    }

    private static void restoreFields(CommandPipeline pipeline, int database, List<Bytes> keys) throws IOException {
        List<Hash> open = keys.stream()
                .map(key -> new Hash(key, new Page(FIRST_CURSOR, List.of())))
                .toList();
        while (!open.isEmpty()) {
            List<Reply> pages = pipeline.call(
                    database,
                    open.stream()
                            .map(hash -> arguments(
                                    "HSCAN", hash.key(), hash.page().cursor(), "COUNT", PAGE_FIELDS, "NOVALUES"))
                            .toList());
            List<Hash> read = new ArrayList<>();
            for (int index = 0; index < open.size(); index++) {
                read.add(new Hash(open.get(index).key(), Page.of(pages.get(index))));
            }
            restorePages(
                    pipeline,
                    database,
                    read.stream().filter(hash -> !hash.page().names().isEmpty()).toList());
            open = read.stream()
                    .filter(hash -> !hash.page().cursor().equals(FIRST_CURSOR))
                    .toList();
        }
    }

    private static void restorePages(CommandPipeline pipeline, int database, List<Hash> hashes) throws IOException {
        List<Reply> times = pipeline.call(
                database,
                hashes.stream()
                        .map(hash -> arguments(
                                "HPEXPIRETIME",
                                hash.key(),
                                "FIELDS",
                                hash.page().names().size(),
                                hash.page().names()))
                        .toList());
        for (int index = 0; index < hashes.size(); index++) {
            Hash hash = hashes.get(index);
            List<Reply> ofFields = items(times.get(index));
            for (int field = 0; field < ofFields.size(); field++) {
                long millis = ((Reply.Int) ofFields.get(field)).number();
                if (isPostponed(millis)) {
                    pipeline.add(
                            database,
                            arguments(
                                    "HPEXPIREAT",
                                    hash.key(),
                                    millis - DELAY_MILLIS,
                                    "FIELDS",
                                    1,
                                    hash.page().names().get(field)));
                }
            }
        }
    }

    private static List<Reply> items(Reply reply) {
        return ((Reply.Array) reply).items();
    }
}
