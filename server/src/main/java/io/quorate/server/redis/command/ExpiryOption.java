package io.quorate.server.redis.command;

import io.quorate.api.Lifetime;
import io.quorate.api.Record;
import io.quorate.server.fault.InjectedFaults;
import io.quorate.server.redis.protocol.CommandException;
import io.quorate.server.redis.protocol.Errors;
import java.util.Optional;

/** Times to live as Redis clients give them. */
final class ExpiryOption {
    /** The latest moment at which a key can expire. The greatest number means it too, or it would mean never. */
    static final long MAX_TIMESTAMP = Record.NEVER - 1;

    private static final long MILLIS = 1_000;

    /** The forms in which a number says when a key expires. */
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

    /** The number in milliseconds; refused when that is more than there can be. */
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

    /** The lifetime of that many milliseconds, or until that moment; more than 0. */
    static Lifetime lifetime(Form form, long millis) {
        if (!form.isAbsolute && millis <= Lifetime.MAX_MILLIS) {
            return new Lifetime.For(millis);
        }
        long timestamp = form.isAbsolute ? millis : InjectedFaults.wallMillis() + millis;
        return new Lifetime.Until(Math.min(timestamp, MAX_TIMESTAMP));
    }

    /** The lifetime that an option of a command gives; 0 and less is refused. */
    static Lifetime option(String command, Form form, long number) throws CommandException {
        if (number <= 0) {
            throw Errors.expireTime(command);
        }
        return lifetime(form, millis(command, form, number));
    }
}
