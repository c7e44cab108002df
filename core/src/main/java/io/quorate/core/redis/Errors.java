package io.quorate.core.redis;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.ScanOutcome;
import io.quorate.core.access.Denial;
import io.quorate.core.key.Database;
import io.quorate.core.key.LongKeys;
import io.quorate.core.key.Numbering;
import java.util.Locale;

/** Error replies, using Redis's wording where it has an equivalent. */
public final class Errors {
    static final String SYNTAX = "ERR syntax error";
    public static final String NOT_AN_INTEGER = "ERR value is not an integer or out of range";
    public static final String NOT_A_FLOAT = "ERR value is not a valid float";
    public static final String WOULD_OVERFLOW = "ERR increment or decrement would overflow";
    public static final String OFFSET_RANGE = "ERR offset is out of range";
    public static final String NO_SUCH_DATABASE = "ERR DB index is out of range";
    public static final String TOO_LONG = "ERR string exceeds maximum allowed size (proto-max-bulk-len)";
    public static final String PROFILE_ADVICE = ". With REDIS_PROFILE=yes, any keys go together in database 0";
    public static final String OVER_LIMIT =
            "OOM command not allowed when used memory > 'maxmemory'. The database is at its size limit: see 'quorate database list'";
    public static final String CROSS_SLOT =
            "CROSSSLOT Keys in request don't hash to the same slot: give them a tag in braces, as {user7}:name, or use a database that is not sharded, as in redis://host:7001/1"
                    + PROFILE_ADVICE;
    public static final String NEW_NAME = "a key with this name cannot be created until every node runs release 0.7.0";
    public static final String LONG_KEY = "a key of more than " + LongKeys.SHORT_BYTES
            + " bytes, with its database, cannot be used until every node runs release 0.7.0";
    public static final String ABORTED = "EXECABORT Transaction discarded because of previous errors.";
    static final String DEADLINE = "TRYAGAIN the read was not answered in time";

    public static final Reply.ErrorReply NO_SCRIPT = failure("NOSCRIPT No matching script. Please use EVAL.");

    /** How much of a client's input an error quotes. */
    private static final int MAX_QUOTED = 128;

    private Errors() {}

    /** Clients probe for commands, and recognize only this wording. */
    public static CommandException unknownCommand(Arguments command) {
        StringBuilder arguments = new StringBuilder();
        for (int index = 1; index < command.count() && arguments.length() < MAX_QUOTED; index++) {
            String argument = abbreviate(command.at(index));
            arguments.append(
                    "'" + argument.substring(0, Math.min(argument.length(), MAX_QUOTED - arguments.length())) + "' ");
        }
        return new CommandException(
                "ERR unknown command '" + abbreviate(command.at(0)) + "', with args beginning with: " + arguments);
    }

    public static Reply.ErrorReply failure(String text) {
        return new Reply.ErrorReply(text);
    }

    public static CommandException syntax() {
        return new CommandException(SYNTAX);
    }

    /** Returns the error for a name that its database {@linkplain Database#canHold cannot hold}. */
    public static String invalidKey(Bytes name, Database database, Numbering numbering) {
        return "ERR "
                + numbering
                        .misspelling(database, name, "SELECT %d")
                        .orElseGet(() -> "the key is longer than " + Limits.MAX_KEY_BYTES + " bytes");
    }

    public static CommandException wrongType() {
        return new CommandException("WRONGTYPE Operation against a key holding the wrong kind of value");
    }

    public static void checkSetting(long length, int maxValueBytes) throws CommandException {
        if (length > maxValueBytes) {
            throw CommandException.limit("ERR the value is longer than " + maxValueBytes + " bytes (MAX_VALUE_BYTES)");
        }
    }

    public static void checkHeap(long length, int maxArgumentBytes) throws CommandException {
        if (length > maxArgumentBytes) {
            throw CommandException.limit("ERR the value is longer than " + maxArgumentBytes + " bytes"
                    + (length > Limits.MAX_STRING_BYTES
                            ? ""
                            : ": raise the workers' heap with QUORATE_JAVA_OPTS=-Xmx"));
        }
    }

    public static CommandException notAnInteger() {
        return new CommandException(NOT_AN_INTEGER);
    }

    public static CommandException arity(String name) {
        return new CommandException(
                "ERR wrong number of arguments for '" + name.toLowerCase(Locale.ROOT) + "' command");
    }

    public static CommandException notAllowed(String name) {
        return new CommandException(
                "NOPERM this user has no permissions to run the '" + name.toLowerCase(Locale.ROOT) + "' command");
    }

    /** @param user empty for an anonymous one */
    public static CommandException notAllowed(String user, String name) {
        return new CommandException("NOPERM User " + (user.isEmpty() ? "default" : user)
                + " has no permissions to run the '" + name.toLowerCase(Locale.ROOT) + "' command");
    }

    public static CommandException keyNotAllowed() {
        return new CommandException("NOPERM No permissions to access a key");
    }

    public static CommandException channelNotAllowed() {
        return new CommandException("NOPERM No permissions to access a channel");
    }

    /** The code is NOPERM because phpredis turns ERR into {@code false}, which frameworks report as a success. */
    public static String flushIsOff(String name) {
        return "NOPERM " + name
                + " is off: a worker does it when it is started with ALLOW_FLUSH=yes, which is the default with REDIS_PROFILE=yes";
    }

    public static CommandException expireTime(String name) {
        return new CommandException("ERR invalid expire time in '" + name.toLowerCase(Locale.ROOT) + "' command");
    }

    public static CommandException subcommand(String name, Bytes given) {
        return new CommandException("ERR unknown subcommand '" + abbreviate(given) + "'. Try " + name + " HELP.");
    }

    /** Truncates an argument for quoting in an error, and hex-encodes it if it is not printable. */
    public static String abbreviate(Bytes given) {
        String text = given.slice(0, Math.min(given.length(), MAX_QUOTED))
                .asUtf8()
                .filter(start -> start.chars().noneMatch(Character::isISOControl))
                .orElseGet(given::toString);
        return text.length() > MAX_QUOTED ? text.substring(0, MAX_QUOTED) : text;
    }

    public static Reply.ErrorReply of(Problem problem, String detail) {
        return failure(problem.redisError() + " " + detail);
    }

    public static Reply.ErrorReply of(Denial rejection) {
        return of(rejection.problem(), rejection.detail());
    }

    /** A timed-out read has no side effects, so it is reported as retryable instead of unknown. */
    public static Reply.ErrorReply ofRead(Problem problem, String detail) {
        return problem == Problem.DEADLINE ? failure(DEADLINE) : of(problem, detail);
    }

    public static Reply.ErrorReply of(ScanOutcome.NotServed failure) {
        return ofRead(failure.problem(), failure.detail());
    }

    public static Reply.ErrorReply of(Outcome.Unknown unknown) {
        return failure(Problem.DEADLINE.redisError() + " the write may or may not have been applied"
                + (unknown.forgotten() ? ", and nobody will tell" : ""));
    }
}
