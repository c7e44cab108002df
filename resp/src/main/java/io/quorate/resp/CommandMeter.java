package io.quorate.resp;

import io.quorate.core.redis.Reply;
import java.util.Locale;
import java.util.Set;

/** Records Redis command metrics. Called on the event loop, so it must not block. */
public interface CommandMeter {
    Set<String> ERROR_PREFIXES = Set.of(
            "CROSSSLOT",
            "EXECABORT",
            "LOADING",
            "MISCONF",
            "MOVED",
            "NOAUTH",
            "NOPERM",
            "NOPROTO",
            "NOREPLICAS",
            "NOSCRIPT",
            "OOM",
            "READONLY",
            "TRYAGAIN",
            "UNKNOWN",
            "WRONGPASS",
            "WRONGTYPE");

    /**
     * @param family the command group, for example {@code string}; never a command name or a key
     * @param outcome {@code ok}, or the error prefix in lower case, for example {@code noreplicas}
     * @param nanos the time from the arrival of the command to its reply
     */
    void record(String family, String outcome, long nanos);

    /** A script can return any error, so only known prefixes become metric labels. */
    static String outcome(Reply reply) {
        if (!(reply instanceof Reply.ErrorReply(String text))) {
            return "ok";
        }
        String prefix = text.substring(0, Math.max(0, text.indexOf(' ')));
        return ERROR_PREFIXES.contains(prefix) ? prefix.toLowerCase(Locale.ROOT) : "err";
    }
}
