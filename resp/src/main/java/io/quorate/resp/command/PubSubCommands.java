package io.quorate.resp.command;

import static io.quorate.redis.command.CommandFamily.PUBSUB;

import io.quorate.api.Bytes;
import io.quorate.core.access.Permissions;
import io.quorate.core.activity.Refusal;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import io.quorate.redis.command.CommandSpec;
import io.quorate.resp.client.ClientState;
import io.quorate.resp.client.Preparation;
import io.quorate.resp.client.Prepared;
import io.quorate.resp.discovery.ServerMode;
import io.quorate.resp.protocol.ReplyWriter;
import io.quorate.resp.pubsub.PortView;
import io.quorate.resp.pubsub.SentinelEvents;
import io.quorate.resp.pubsub.SubscriptionCounts;
import io.quorate.resp.pubsub.Topic;
import io.quorate.resp.pubsub.Topic.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** The commands of subscribers, and PUBSUB. A leader runs PUBLISH and SPUBLISH. */
public final class PubSubCommands {
    private static final Bytes ANY = Bytes.utf8("*");
    private static final String SUBSCRIBE = "SUBSCRIBE";

    private static final Set<String> ALLOWED_WHILE_SUBSCRIBED = Set.of(
            "SUBSCRIBE",
            "PSUBSCRIBE",
            "SSUBSCRIBE",
            "UNSUBSCRIBE",
            "PUNSUBSCRIBE",
            "SUNSUBSCRIBE",
            "PING",
            "QUIT",
            "RESET");

    /** The commands that Redis names together with their subcommand. */
    private static final Set<String> CONTAINERS =
            Set.of("CLIENT", "COMMAND", "CONFIG", "MEMORY", "OBJECT", "PUBSUB", "SCRIPT", "SLOWLOG");

    private PubSubCommands() {}

    static List<CommandSpec<Preparation>> all() {
        return List.of(
                subscribe("SUBSCRIBE", Kind.CHANNEL, "Subscribes to channels."),
                subscribe("PSUBSCRIBE", Kind.PATTERN, "Subscribes to the channels that match patterns."),
                subscribe("SSUBSCRIBE", Kind.SHARD_CHANNEL, "Subscribes to shard channels."),
                unsubscribe("UNSUBSCRIBE", Kind.CHANNEL, "Unsubscribes from channels."),
                unsubscribe("PUNSUBSCRIBE", Kind.PATTERN, "Unsubscribes from patterns."),
                unsubscribe("SUNSUBSCRIBE", Kind.SHARD_CHANNEL, "Unsubscribes from shard channels."),
                PUBSUB.keyless("PUBSUB", -2, "Returns the subscriptions of the cluster.", PubSubCommands::pubSub));
    }

    /** Whether a command's name, in any case, ends with SUBSCRIBE. For most others, the length decides. */
    public static boolean changesSubscriptions(Bytes name) {
        int start = name.length() - SUBSCRIBE.length();
        boolean matches = start >= 0;
        for (int at = 0; matches && at < SUBSCRIBE.length(); at++) {
            matches = Character.toUpperCase(name.at(start + at)) == SUBSCRIBE.charAt(at);
        }
        return matches;
    }

    /**
     * Restricts a subscriber that uses RESP2, where replies cannot be told from messages.
     *
     * @return the reply, if the command has a different one for such a subscriber
     */
    public static Optional<Reply> whileSubscribed(Arguments arguments, ClientState client) throws CommandException {
        if (!client.subscriber.isSubscribed() || client.protocol != ReplyWriter.RESP2) {
            return Optional.empty();
        }
        String name = arguments.keyword(0);
        if (!ALLOWED_WHILE_SUBSCRIBED.contains(name)) {
            String subcommand = CONTAINERS.contains(name) && arguments.count() > 1
                    ? "|" + Errors.abbreviate(arguments.at(1)).toLowerCase(Locale.ROOT)
                    : "";
            throw new CommandException("ERR Can't execute '" + arguments.name() + subcommand
                    + "': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context");
        }
        return name.equals("PING") && arguments.count() <= 2
                ? Optional.of(Reply.array(
                        Reply.bulk("pong"), new Reply.Bulk(arguments.count() == 2 ? arguments.at(1) : Bytes.EMPTY)))
                : Optional.empty();
    }

    private static CommandSpec<Preparation> subscribe(String name, Kind kind, String summary) {
        return row(name, -2, summary, (arguments, client) -> {
            if (client.settings.mode() == ServerMode.SENTINEL) {
                return new Prepared.Exclusive(callback ->
                        callback.accept(SentinelEvents.subscribe(client.subscriber, topics(kind, arguments.from(1)))));
            }
            List<Topic> topics = allowed(topics(kind, arguments.from(1)), name, client);
            return new Prepared.Exclusive(callback -> client.shared()
                    .subscriptions()
                    .subscribe(client.subscriber, topics, client.gateway.map(), callback));
        });
    }

    private static CommandSpec<Preparation> unsubscribe(String name, Kind kind, String summary) {
        return row(
                name,
                -1,
                summary,
                (arguments, client) -> new Prepared.Exclusive(callback -> {
                    List<Topic> topics = topics(kind, arguments.from(1));
                    if (client.settings.mode() == ServerMode.SENTINEL) {
                        callback.accept(SentinelEvents.unsubscribe(client.subscriber, kind, topics));
                    } else {
                        client.shared().subscriptions().unsubscribe(client.subscriber, kind, topics, callback);
                    }
                }));
    }

    private static CommandSpec<Preparation> row(String name, int arity, String summary, Preparation handler) {
        return PUBSUB.keyless(name, arity, summary, handler)
                .withFlags("pubsub", CommandSpec.NO_SCRIPT, "loading", "stale");
    }

    private static List<Topic> topics(Kind kind, List<Bytes> names) {
        List<Topic> topics = new ArrayList<>(names.size());
        for (Bytes name : names) {
            topics.add(new Topic(kind, name));
        }
        return topics;
    }

    private static List<Topic> allowed(List<Topic> topics, String command, ClientState client) throws CommandException {
        Permissions permissions = client.permissions();
        for (Topic topic : topics) {
            if (!topic.isAllowedBy(permissions)) {
                client.deny(command, Refusal.Reason.CHANNEL, Errors.abbreviate(topic.name()), Optional.empty());
                throw Errors.channelNotAllowed();
            }
        }
        return topics;
    }

    private static Prepared pubSub(Arguments arguments, ClientState client) throws CommandException {
        SubscriptionCounts counts = client.shared().subscriptions().counts;
        PortView view = client.subscriber.view;
        String subcommand = arguments.keyword(1);
        Kind kind = subcommand.startsWith("SHARD") ? Kind.SHARD_CHANNEL : Kind.CHANNEL;
        Subcommands.requireArity(
                arguments, arguments.count() == 2 || !List.of("NUMPAT", "HELP").contains(subcommand));
        return switch (subcommand) {
            case "CHANNELS", "SHARDCHANNELS" -> channels(kind, arguments, client);
            case "NUMSUB", "SHARDNUMSUB" -> {
                List<Topic> channels = allowed(topics(kind, arguments.from(2)), "PUBSUB", client);
                yield Prepared.deferredReply(callback -> counts.subscribers(view, kind, channels, callback));
            }
            case "NUMPAT" ->
                Prepared.deferredReply(callback -> counts.topics(
                        view, new Topic(Kind.PATTERN, ANY), names -> new Reply.Int(names.size()), callback));
            default -> throw Errors.subcommand("PUBSUB", arguments.at(1));
        };
    }

    /** Lists only the channels that the user may read. */
    private static Prepared channels(Kind kind, Arguments arguments, ClientState client) throws CommandException {
        if (arguments.count() > 3) {
            throw new CommandException("ERR unknown subcommand or wrong number of arguments for '"
                    + Errors.abbreviate(arguments.at(1)) + "'. Try PUBSUB HELP.");
        }
        Topic filter = new Topic(kind, arguments.count() == 3 ? arguments.at(2) : ANY);
        return Prepared.deferredReply(callback -> client.shared()
                .subscriptions()
                .counts
                .topics(
                        client.subscriber.view,
                        filter,
                        names -> new Reply.Array(names.stream()
                                .filter(client.permissions()::canSubscribe)
                                .<Reply>map(Reply.Bulk::new)
                                .toList()),
                        callback));
    }
}
