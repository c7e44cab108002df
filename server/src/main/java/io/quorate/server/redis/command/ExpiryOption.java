package io.quorate.server.redis.command;

import io.quorate.api.Lifetime;
import io.quorate.api.Record;
import io.quorate.server.fault.InjectedFaults;
import io.quorate.server.redis.protocol.CommandException;
import io.quorate.server.redis.protocol.Errors;
import java.util.Optional;

/** Converts Redis expiry arguments to TTLs. */
final class ExpiryOption {
    /** The latest expiry time. {@code Long.MAX_VALUE} is clamped to it, because it would otherwise mean no expiry. */
    static final long MAX_TIMESTAMP = Record.NEVER - 1;

    private static final long MILLIS = 1_000;

    enum Form {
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

        boolean isAbsolute() {
            return isAbsolute;
        }

        static Optional<Form> named(String word) {
            return switch (word) {
                case "EX" -> Optional.of(EX);
                case "PX" -> Optional.of(PX);
                case "EXAT" -> Optional.of(EXAT);
                case "PXAT" -> Optional.of(PXAT);
                default -> Optional.empty();
            };
        }
    }

    private ExpiryOption() {}

    /** Converts the number to milliseconds, rejecting overflow. */
    static long millis(String command, Form form, long number) throws CommandException {
        try {
            long millis = Math.multiplyExact(number, form.unitMillis);
            if (!form.isAbsolute) {
                Math.addExact(millis, InjectedFaults.wallMillis());
            }
            return millis;
        } catch (ArithmeticException tooLong) {
            throw Errors.expireTime(command);
        }
    }

    /** @param millis a positive duration or Unix time, depending on the form */
    static Lifetime lifetime(Form form, long millis) {
        if (!form.isAbsolute && millis <= Lifetime.MAX_MILLIS) {
            return new Lifetime.For(millis);
        }
        long timestamp = form.isAbsolute ? millis : InjectedFaults.wallMillis() + millis;
        return new Lifetime.Until(Math.min(timestamp, MAX_TIMESTAMP));
    }

    /** Converts a command option, rejecting zero and negative numbers. */
    static Lifetime option(String command, Form form, long number) throws CommandException {
        if (number <= 0) {
            throw Errors.expireTime(command);
        }
        return lifetime(form, millis(command, form, number));
    }
}
