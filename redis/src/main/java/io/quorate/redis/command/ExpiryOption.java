package io.quorate.redis.command;

import io.quorate.api.Lifetime;
import io.quorate.api.Record;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Keyspace;
import java.util.Optional;

/** Converts between TTLs and the times in Redis arguments and replies. */
public final class ExpiryOption {
    /** The latest expiry time. {@code Long.MAX_VALUE} is clamped to it, because it would otherwise mean no expiry. */
    public static final long MAX_TIMESTAMP = Record.NEVER - 1;

    private static final long MILLIS = 1_000;
    private static final long NO_EXPIRY = -1;

    public enum Form {
        EX(MILLIS, false),
        PX(1, false),
        EXAT(MILLIS, true),
        PXAT(1, true);

        private final long unitMillis;
        private final boolean isAbsolute;

        Form(long unitMillis, boolean isAbsolute) {
            this.unitMillis = unitMillis;
            this.isAbsolute = isAbsolute;
        }

        public static Optional<Form> named(String keyword) {
            return switch (keyword) {
                case "EX" -> Optional.of(EX);
                case "PX" -> Optional.of(PX);
                case "EXAT" -> Optional.of(EXAT);
                case "PXAT" -> Optional.of(PXAT);
                default -> Optional.empty();
            };
        }
    }

    private ExpiryOption() {}

    /** Converts a duration or a Unix time, depending on the form, and rejects overflow. */
    public static Lifetime lifetime(Arguments command, Form form, long number, long nowMillis) throws CommandException {
        try {
            long millis = Math.multiplyExact(number, form.unitMillis);
            long timestamp = form.isAbsolute ? millis : Math.addExact(millis, nowMillis);
            return !form.isAbsolute && millis > 0 && millis <= Lifetime.MAX_MILLIS
                    ? new Lifetime.For(millis)
                    : new Lifetime.Until(Math.clamp(timestamp, 0, MAX_TIMESTAMP));
        } catch (ArithmeticException tooLong) {
            throw Errors.expireTime(command.name());
        }
    }

    /** Returns an expiry time as TTL and its relatives reply with it. */
    public static long ttl(Form form, long expiresMillis, long nowMillis) {
        if (expiresMillis == Record.NEVER) {
            return NO_EXPIRY;
        }
        if (form == Form.PXAT && expiresMillis == MAX_TIMESTAMP) {
            return Long.MAX_VALUE;
        }
        long millis = form.isAbsolute ? expiresMillis : Math.max(0, expiresMillis - nowMillis);
        return millis / form.unitMillis + millis % form.unitMillis * 2 / form.unitMillis;
    }

    /** Converts a command option, rejecting zero and negative numbers. */
    public static Lifetime option(Arguments arguments, Form form, int index, Keyspace keyspace)
            throws CommandException {
        long number = arguments.integer(index);
        if (number <= 0) {
            throw Errors.expireTime(arguments.name());
        }
        return lifetime(arguments, form, number, keyspace.nowMillis());
    }
}
