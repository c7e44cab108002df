package io.quorate.server.redis.command;

import io.quorate.core.redis.CommandSpec;
import io.quorate.core.redis.Reply;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The HELP subcommands, to which the error for an unknown subcommand refers. */
final class SubcommandHelp {

    private static final Map<String, List<String>> SUBCOMMANDS = Map.of(
            "ACL", List.of("WHOAMI"),
            "CLIENT",
                    List.of(
                            "GETNAME",
                            "ID",
                            "INFO",
                            "LIST [TYPE <type> | ID <id> ...]",
                            "NO-EVICT (ON|OFF)",
                            "NO-TOUCH (ON|OFF)",
                            "SETINFO (LIB-NAME|LIB-VER) <value>",
                            "SETNAME <name>",
                            "UNBLOCK <id> [TIMEOUT|ERROR]"),
            "COMMAND",
                    List.of(
                            "COUNT",
                            "DOCS [<command> ...]",
                            "GETKEYS <command> [<arg> ...]",
                            "INFO [<command> ...]",
                            "LIST [FILTERBY (MODULE|ACLCAT|PATTERN) <value>]"),
            "CONFIG", List.of("GET <pattern> ...", "SET notify-keyspace-events <flags>"),
            "MEMORY", List.of("USAGE <key> [SAMPLES <count>]"),
            "OBJECT", List.of("ENCODING <key>"),
            "PUBSUB",
                    List.of(
                            "CHANNELS [<pattern>]",
                            "NUMPAT",
                            "NUMSUB [<channel> ...]",
                            "SHARDCHANNELS [<pattern>]",
                            "SHARDNUMSUB [<channel> ...]"),
            "SCRIPT", List.of("EXISTS <sha1> ...", "FLUSH [ASYNC|SYNC]", "KILL", "LOAD <script>"),
            "SLOWLOG", List.of("GET [<count>]", "LEN", "RESET"));

    private SubcommandHelp() {}

    /** Adds HELP to a command that has subcommands. */
    static CommandSpec<Preparation> addTo(CommandSpec<Preparation> spec) {
        List<String> subcommands = SUBCOMMANDS.get(spec.name());
        if (subcommands == null) {
            return spec;
        }
        Reply help = new Reply.Array(Stream.of(
                        List.of(spec.name() + " <subcommand> [<arg> ...]. Subcommands are:"),
                        subcommands,
                        List.of("HELP"))
                .flatMap(List::stream)
                .<Reply>map(Reply.Simple::new)
                .toList());
        return spec.withHandler((arguments, client) ->
                arguments.count() == 2 && arguments.keyword(1).equals("HELP")
                        ? Prepared.ofReply(help)
                        : spec.handler().of(arguments, client));
    }
}
