package io.quorate.resp.command;

import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import io.quorate.redis.command.CommandSpec;
import io.quorate.resp.client.Preparation;
import io.quorate.resp.client.Prepared;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the commands with subcommands share: the error for a wrong arity, and HELP, to which other errors refer. */
public final class Subcommands {

    /** Each line is a command and one of its subcommands. */
    private static final String USAGE = """
        ACL CAT [<category>]
        ACL DELUSER <user> ...
        ACL DRYRUN <user> <command> [<arg> ...]
        ACL GENPASS [<bits>]
        ACL GETUSER <user>
        ACL LIST
        ACL LOAD
        ACL LOG [<count>|RESET]
        ACL SAVE
        ACL SETUSER <user> [<rule> ...]
        ACL USERS
        ACL WHOAMI
        CLIENT CACHING (YES|NO)
        CLIENT CAPA <capability> ...
        CLIENT GETNAME
        CLIENT GETREDIR
        CLIENT ID
        CLIENT INFO
        CLIENT KILL <address> | <filter> <value> ...
        CLIENT LIST [TYPE <type> | ID <id> ...]
        CLIENT NO-EVICT (ON|OFF)
        CLIENT NO-TOUCH (ON|OFF)
        CLIENT REPLY (ON|OFF|SKIP)
        CLIENT SETINFO (LIB-NAME|LIB-VER) <value>
        CLIENT SETNAME <name>
        CLIENT TRACKING (ON|OFF) [REDIRECT <id>] [BCAST] [PREFIX <prefix> ...] [OPTIN|OPTOUT] [NOLOOP]
        CLIENT TRACKINGINFO
        CLIENT UNBLOCK <id> [TIMEOUT|ERROR]
        CLUSTER COUNT-FAILURE-REPORTS <id>
        CLUSTER COUNTKEYSINSLOT <slot>
        CLUSTER GETKEYSINSLOT <slot> <count>
        CLUSTER INFO
        CLUSTER KEYSLOT <key>
        CLUSTER LINKS
        CLUSTER MYID
        CLUSTER MYSHARDID
        CLUSTER NODES
        CLUSTER REPLICAS <id>
        CLUSTER SHARDS
        CLUSTER SLOTS
        COMMAND COUNT
        COMMAND DOCS [<command> ...]
        COMMAND GETKEYS <command> [<arg> ...]
        COMMAND GETKEYSANDFLAGS <command> [<arg> ...]
        COMMAND INFO [<command> ...]
        COMMAND LIST [FILTERBY (MODULE|ACLCAT|PATTERN) <value>]
        COMMANDLOG GET <count> <type>
        COMMANDLOG LEN <type>
        COMMANDLOG RESET <type>
        CONFIG GET <pattern> ...
        CONFIG RESETSTAT
        CONFIG REWRITE
        CONFIG SET <parameter> <value> ...
        FUNCTION DELETE <library>
        FUNCTION DUMP
        FUNCTION FLUSH [ASYNC|SYNC]
        FUNCTION KILL
        FUNCTION LIST [LIBRARYNAME <pattern>] [WITHCODE]
        FUNCTION LOAD [REPLACE] <code>
        FUNCTION RESTORE <payload> [FLUSH|APPEND|REPLACE]
        FUNCTION STATS
        LATENCY DOCTOR
        LATENCY GRAPH <event>
        LATENCY HISTOGRAM [<command> ...]
        LATENCY HISTORY <event>
        LATENCY LATEST
        LATENCY RESET [<event> ...]
        MEMORY DOCTOR
        MEMORY MALLOC-STATS
        MEMORY PURGE
        MEMORY STATS
        MEMORY USAGE <key> [SAMPLES <count>]
        MODULE LIST
        OBJECT ENCODING <key>
        OBJECT FREQ <key>
        OBJECT IDLETIME <key>
        OBJECT REFCOUNT <key>
        PUBSUB CHANNELS [<pattern>]
        PUBSUB NUMPAT
        PUBSUB NUMSUB [<channel> ...]
        PUBSUB SHARDCHANNELS [<pattern>]
        PUBSUB SHARDNUMSUB [<channel> ...]
        SCRIPT EXISTS <sha1> ...
        SCRIPT FLUSH [ASYNC|SYNC]
        SCRIPT KILL
        SCRIPT LOAD <script>
        SCRIPT SHOW <sha1>
        SENTINEL CKQUORUM <name>
        SENTINEL GET-MASTER-ADDR-BY-NAME <name>
        SENTINEL MASTER <name>
        SENTINEL MASTERS
        SENTINEL MYID
        SENTINEL PENDING-SCRIPTS
        SENTINEL REPLICAS <name>
        SENTINEL SENTINELS <name>
        SLOWLOG GET [<count>]
        SLOWLOG LEN
        SLOWLOG RESET
        """;

    private static final Map<String, List<String>> SUBCOMMANDS = USAGE.lines()
            .map(line -> line.split(" ", 2))
            .collect(Collectors.groupingBy(
                    words -> words[0], Collectors.mapping(words -> words[1], Collectors.toList())));

    private Subcommands() {}

    static void requireArity(Arguments arguments, boolean hasArity) throws CommandException {
        if (!hasArity) {
            throw Errors.arity(arguments.name() + "|" + arguments.keyword(1));
        }
    }

    /** Returns the syntax of a subcommand, which begins with its name. */
    static Optional<String> usage(String command, String subcommand) {
        return SUBCOMMANDS.getOrDefault(command, List.of()).stream()
                .filter(line -> line.split(" ", 2)[0].equals(subcommand))
                .findFirst();
    }

    /** Returns the names of all commands, and of subcommands as in {@code object|encoding}, in lower case. {@code xinfo|*} stands for all. */
    public static Set<String> names(Collection<String> commands) {
        return commands.stream()
                .flatMap(name -> Stream.concat(
                        Stream.of(name),
                        Stream.concat(SUBCOMMANDS.getOrDefault(name, List.of("*")).stream(), Stream.of("HELP"))
                                .map(line -> name + "|" + line.split(" ", 2)[0])))
                .map(name -> name.toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
    }

    /** Returns empty for a command without subcommands. */
    public static Optional<Reply> help(String name) {
        return Optional.ofNullable(SUBCOMMANDS.get(name))
                .map(subcommands -> new Reply.Array(Stream.of(
                                List.of(name + " <subcommand> [<arg> ...]. Subcommands are:"),
                                subcommands,
                                List.of("HELP"))
                        .flatMap(List::stream)
                        .<Reply>map(Reply.Simple::new)
                        .toList()));
    }

    /** Adds HELP to a command that has subcommands. */
    static CommandSpec<Preparation> withHelp(CommandSpec<Preparation> spec) {
        Reply help = help(spec.name()).orElse(null);
        if (help == null) {
            return spec;
        }
        return spec.withHandler((arguments, client) ->
                arguments.count() == 2 && arguments.keyword(1).equals("HELP")
                        ? Prepared.ofReply(help)
                        : spec.handler().of(arguments, client));
    }
}
