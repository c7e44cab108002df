package io.quorate.resp.stats;

import io.quorate.core.activity.Refusal.Reason;
import io.quorate.redis.command.MissingCommands;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognizes the errors that Redis would not have returned. A reply does not say where it was made, so this goes by the words
 * that Quorate's own errors use.
 */
public final class OwnErrors {
    /** @param detail has none of the client's arguments, except for names of commands, options and parameters */
    public record Recognized(Reason reason, String command, String detail) {}

    /** These are about an outage, which has reports of its own. */
    private static final Pattern TRANSIENT =
            Pattern.compile("TRYAGAIN |UNKNOWN |CLUSTERDOWN |LOADING |'quorate status'");

    private static final Pattern UNKNOWN_COMMAND = Pattern.compile("ERR unknown command '([\\w.-]{1,48})'");
    private static final Pattern UNKNOWN_SUBCOMMAND = Pattern.compile("ERR unknown subcommand '([\\w-]{1,32})'");

    private static final Pattern MISSING_SUBCOMMANDS =
            Pattern.compile("CLIENT (PAUSE|UNPAUSE|IMPORT-SOURCE)|SCRIPT DEBUG|(MODULE|CLUSTER|SENTINEL) .*");

    private static final Pattern UNSUPPORTED = Pattern.compile(
            "(?<!u64) is not supported(?! on RESP2)|Quorate|'quorate (?!database list)"
                    + "|until every node|only JSON is supported|a script (or transaction )?can|in a transaction (here|with)|Unknown option or number"
                    + "|is off: |ACL DRYRUN cannot|needs a database|requires STORAGE|the controllers decide|the selected database");

    private static final Pattern LIMIT = Pattern.compile(
            "^OOM (?!command not allowed)|nothing was changed|too large for"
                    + "|(has|have|takes|tracks) (at most|more than) \\d|(?<!ID )is longer than|more than \\d+ (levels|terms|steps|seconds)");

    /** A script chooses the rest of its error, which may be data. */
    private static final Pattern OF_SCRIPT =
            Pattern.compile("Unknown Redis command called from script|^[^']*(?=; nothing was changed$)");

    /** What an error quotes may be a key, unless it names a command, a setting or a parameter. */
    private static final Pattern QUOTED = Pattern.compile("(?<!argument |SET - )'(?!quorate |redis-cli )[^']*'");

    private OwnErrors() {}

    /**
     * @param command empty for an unknown one
     * @param isCluster whether the port is one of Redis Cluster, which refuses keys of several slots too
     */
    public static Optional<Recognized> recognize(String command, String error, boolean isCluster) {
        if (TRANSIENT.matcher(error).find()) {
            return Optional.empty();
        }
        Matcher unknown = UNKNOWN_COMMAND.matcher(error);
        if (error.startsWith("ERR unknown command")) {
            return unknown.lookingAt() && MissingCommands.contains(unknown.group(1))
                    ? Optional.of(new Recognized(Reason.UNSUPPORTED, upper(unknown.group(1)), "ERR unknown command"))
                    : Optional.empty();
        }
        if (unknown.usePattern(UNKNOWN_SUBCOMMAND).reset().lookingAt()) {
            return Optional.of(command + " " + upper(unknown.group(1)))
                    .filter(MISSING_SUBCOMMANDS.asMatchPredicate())
                    .map(name -> new Recognized(Reason.UNSUPPORTED, name, "ERR unknown subcommand"));
        }
        if (error.startsWith("CROSSSLOT")) {
            return isCluster
                    ? Optional.empty()
                    : Optional.of(new Recognized(Reason.CROSSSLOT, command, "The keys are in several partitions"));
        }
        if (command.startsWith("EVAL")
                || command.startsWith("FCALL")
                || error.contains("user_script")
                || error.contains("user_function")) {
            Matcher own = OF_SCRIPT.matcher(error);
            return own.find()
                    ? Optional.of(new Recognized(
                            own.group().startsWith("Unknown")
                                            || UNSUPPORTED.matcher(own.group()).find()
                                    ? Reason.UNSUPPORTED
                                    : Reason.LIMIT,
                            command,
                            RefusalLog.shortened(own.group())))
                    : Optional.empty();
        }
        String detail = RefusalLog.shortened(QUOTED.matcher(error).replaceAll("'…'"));
        return Stream.of(Reason.UNSUPPORTED, Reason.LIMIT)
                .filter(reason -> (reason == Reason.LIMIT ? LIMIT : UNSUPPORTED)
                        .matcher(detail)
                        .find())
                .findFirst()
                .map(reason -> new Recognized(reason, command.isEmpty() ? "?" : command, detail));
    }

    private static String upper(String name) {
        return name.toUpperCase(Locale.ROOT);
    }
}
