package io.quorate.resp.command;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.api.Partitioning;
import io.quorate.core.access.Permissions;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import io.quorate.resp.client.ClientState;
import io.quorate.resp.client.Prepared;
import io.quorate.resp.protocol.ReplyWriter;
import io.quorate.resp.pubsub.Tracker;
import io.quorate.resp.pubsub.Tracker.Mode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** CLIENT TRACKING, CACHING, GETREDIR and TRACKINGINFO. */
final class TrackingCommands {
    /** The memory of a connection's prefixes. */
    private static final long MAX_PREFIX_BYTES = 8 << 20;

    private static final String NO_RECEIVER =
            "ERR The client ID you want redirect to does not exist: it must be a connection of the same user to the same worker";

    /** The invalidations of one client that may wait for another loop. Beyond that, their receiver is disconnected. */
    private static final int MAX_QUEUED = 262_144;

    /** Sends a client's invalidations to itself, or to the connection that it has named. */
    private record Delivery(ClientState client, AtomicInteger queued) implements Tracker.Target {
        @Override
        public void invalidate(Reply keys) {
            long id = Objects.requireNonNull(client.tracker()).redirect;
            if (id != 0 && client.registry.exists(id)) {
                redirect(id, keys);
            } else if (client.protocol == ReplyWriter.RESP3) {
                push(
                        client,
                        Reply.bulk(id == 0 ? "invalidate" : "tracking-redir-broken"),
                        id == 0 ? keys : new Reply.Int(id));
            }
        }

        private void redirect(long id, Reply keys) {
            // The last invalidation in a full queue disconnects, so later ones need no place in it.
            if (queued.get() == MAX_QUEUED) {
                return;
            }
            boolean isLast = queued.incrementAndGet() == MAX_QUEUED;
            client.registry.visit(id, found -> {
                found.ifPresent(
                        isLast ? receiver -> receiver.subscriber.output.abort() : receiver -> write(receiver, keys));
                queued.decrementAndGet();
            });
        }

        private static void write(ClientState receiver, Reply keys) {
            if (receiver.protocol == ReplyWriter.RESP3) {
                push(receiver, Reply.bulk("invalidate"), keys);
            } else if (receiver.subscriber.isSubscribed()) {
                push(receiver, Reply.bulk("message"), Reply.bulk("__redis__:invalidate"), keys);
            }
        }

        private static void push(ClientState receiver, Reply... items) {
            receiver.subscriber.push(new Reply.Push(List.of(items)));
        }

        @Override
        public Permissions permissions() {
            return client.permissions();
        }
    }

    private record Options(Set<String> flags, List<Bytes> prefixes, long redirect) {}

    private TrackingCommands() {}

    static Prepared tracking(Arguments arguments, ClientState client) throws CommandException {
        Options options = options(arguments, client);
        if (arguments.keyword(2).equals("OFF")) {
            return Prepared.ofAction(() -> client.tracker(null));
        }
        if (!arguments.keyword(2).equals("ON")) {
            throw Errors.syntax();
        }
        client.gateway.requirePartitioning();
        Tracker current = client.tracker();
        Mode mode = mode(options, current);
        Set<Bytes> prefixes = mode == Mode.BCAST ? prefixes(options.prefixes(), current) : Set.of();
        Function<Tracker, Reply> configure = tracker -> {
            prefixes.forEach(tracker::addPrefix);
            tracker.redirect = options.redirect();
            tracker.hasNoLoop = options.flags().contains("NOLOOP");
            return Reply.OK;
        };
        if (current != null && options.redirect() == 0) {
            return Prepared.ofReply(configure.apply(current));
        }
        Partitioning partitioning = client.gateway.requirePartitioning();
        long receiver = options.redirect() == 0 ? client.id : options.redirect();
        return Prepared.deferredReply(callback -> client.registry.ask(receiver, ClientState::user, user -> {
            if (!user.equals(Optional.of(client.user()))) {
                callback.accept(Errors.failure(NO_RECEIVER));
            } else if (current != null) {
                callback.accept(configure.apply(current));
            } else {
                start(mode, client, partitioning, tracker -> callback.accept(configure.apply(tracker)));
            }
        }));
    }

    private static void start(Mode mode, ClientState client, Partitioning partitioning, Consumer<Tracker> callback) {
        client.shared().tracking().start(mode, new Delivery(client, new AtomicInteger()), partitioning, tracker -> {
            client.tracker(tracker);
            if (!client.gateway.disconnect.isOpen()) {
                client.tracker(null);
            }
            callback.accept(tracker);
        });
    }

    private static Options options(Arguments arguments, ClientState client) throws CommandException {
        Set<String> flags = new HashSet<>();
        List<Bytes> prefixes = new ArrayList<>();
        long redirect = 0;
        for (int index = 3; index < arguments.count(); index++) {
            String option = arguments.keyword(index);
            if (option.equals("PREFIX") && index + 1 < arguments.count()) {
                prefixes.add(arguments.at(++index).compact());
            } else if (option.equals("REDIRECT") && index + 1 < arguments.count()) {
                redirect = arguments.integer(++index);
                if (!client.registry.exists(redirect)) {
                    throw new CommandException(NO_RECEIVER);
                }
            } else if (List.of("BCAST", "OPTIN", "OPTOUT", "NOLOOP").contains(option)) {
                flags.add(option);
            } else {
                throw Errors.syntax();
            }
        }
        return new Options(flags, prefixes, redirect);
    }

    private static Mode mode(Options options, @Nullable Tracker current) throws CommandException {
        List<Mode> named = Stream.of(Mode.values())
                .filter(each -> options.flags().contains(each.name()))
                .toList();
        Mode mode = named.isEmpty() ? Mode.DEFAULT : named.getFirst();
        if (mode != Mode.BCAST && !options.prefixes().isEmpty()) {
            throw new CommandException("ERR PREFIX option requires BCAST mode to be enabled");
        }
        if (named.size() > 1) {
            throw new CommandException(
                    mode == Mode.BCAST
                            ? "ERR OPTIN and OPTOUT are not compatible with BCAST"
                            : "ERR You can't specify both OPTIN mode and OPTOUT mode");
        }
        if (current != null && current.mode != mode) {
            throw new CommandException("ERR You can't switch "
                    + (mode == Mode.BCAST || current.mode == Mode.BCAST ? "BCAST mode on/off" : "OPTIN/OPTOUT mode")
                    + " before disabling tracking for this client, and then re-enabling it with a different mode.");
        }
        return mode;
    }

    /** Returns the new prefixes. Only their neighbors among the current ones are visited. */
    private static Set<Bytes> prefixes(List<Bytes> given, @Nullable Tracker current) throws CommandException {
        NavigableSet<Bytes> earlier = current == null ? new TreeSet<>() : current.prefixes;
        NavigableSet<Bytes> added = new TreeSet<>(given.isEmpty() ? List.of(Bytes.EMPTY) : given);
        added.removeIf(earlier::contains);
        long bytes = current == null ? 0 : current.prefixBytes();
        for (Bytes prefix : added) {
            bytes += Tracker.PREFIX_OVERHEAD_BYTES + prefix.length();
            if (bytes > MAX_PREFIX_BYTES || prefix.length() > Limits.MAX_KEY_BYTES) {
                throw new CommandException("ERR a connection tracks at most " + MAX_PREFIX_BYTES
                        + " bytes of prefixes, each no longer than a key");
            }
            requireDisjoint(earlier.lower(prefix), prefix);
            requireDisjoint(prefix, earlier.higher(prefix));
            requireDisjoint(prefix, added.higher(prefix));
        }
        return added;
    }

    private static void requireDisjoint(@Nullable Bytes prefix, @Nullable Bytes next) throws CommandException {
        if (prefix != null && next != null && next.startsWith(prefix)) {
            throw new CommandException(
                    "ERR Prefix '" + Errors.abbreviate(prefix) + "' overlaps with another provided prefix '"
                            + Errors.abbreviate(next) + "'. Prefixes for a single client must not overlap.");
        }
    }

    static Prepared caching(String choice, ClientState client) throws CommandException {
        Tracker tracker = client.tracker();
        if (tracker == null) {
            throw new CommandException(
                    "ERR CLIENT CACHING can be called only when the client is in tracking mode with OPTIN or OPTOUT mode enabled");
        }
        Mode needed = switch (choice) {
            case "YES" -> Mode.OPTIN;
            case "NO" -> Mode.OPTOUT;
            default -> throw Errors.syntax();
        };
        if (tracker.mode != needed) {
            throw new CommandException(
                    "ERR CLIENT CACHING " + choice + " is only valid when tracking is enabled in " + needed + " mode.");
        }
        tracker.isReversed = true;
        return Prepared.ofReply(Reply.OK);
    }

    static Reply redirect(ClientState client) {
        Tracker tracker = client.tracker();
        return new Reply.Int(tracker == null ? -1 : tracker.redirect);
    }

    static Reply describe(ClientState client) {
        Tracker tracker = client.tracker();
        Stream<String> flags = tracker == null
                ? Stream.of("off")
                : Stream.of(
                        "on",
                        tracker.mode == Mode.DEFAULT ? "" : tracker.mode.name().toLowerCase(Locale.ROOT),
                        !tracker.isReversed ? "" : tracker.mode == Mode.OPTIN ? "caching-yes" : "caching-no",
                        tracker.hasNoLoop ? "noloop" : "",
                        tracker.redirect != 0 && !client.registry.exists(tracker.redirect) ? "broken_redirect" : "");
        return Reply.map(
                "flags redirect prefixes",
                new Reply.SetReply(
                        flags.filter(flag -> !flag.isEmpty()).map(Reply::bulk).toList()),
                redirect(client),
                new Reply.Array(
                        tracker == null
                                ? List.of()
                                : tracker.prefixes.stream()
                                        .<Reply>map(Reply.Bulk::new)
                                        .toList()));
    }
}
