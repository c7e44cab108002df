package io.quorate.resp.client;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.core.access.Caller;
import io.quorate.core.access.Denial;
import io.quorate.core.access.Permissions;
import io.quorate.core.activity.HotKeys;
import io.quorate.core.activity.Refusal.Reason;
import io.quorate.core.key.Database;
import io.quorate.core.key.Numbering;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import io.quorate.platform.heap.ClientMemory;
import io.quorate.resp.discovery.AddressLists;
import io.quorate.resp.discovery.Node;
import io.quorate.resp.discovery.ServerMode;
import io.quorate.resp.execution.GatewayClient;
import io.quorate.resp.execution.RedisSettings;
import io.quorate.resp.execution.SharedState;
import io.quorate.resp.protocol.ReplyWriter;
import io.quorate.resp.pubsub.PortView;
import io.quorate.resp.pubsub.Subscriber;
import io.quorate.resp.pubsub.Topic;
import io.quorate.resp.pubsub.Tracker;
import io.quorate.resp.scan.DatabaseScans;
import io.quorate.resp.stats.OwnErrors;
import io.quorate.resp.stats.RefusalLog;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The state of one connection: identity, client metadata and the open transaction. Confined to the event loop. */
public final class ClientState {

    public final long id;

    /** The client's address and port. */
    public final String remote;

    private final String local;
    public final ClientRegistry registry;
    public final GatewayClient gateway;
    public final RedisSettings settings;
    public final ClientMemory.Account memory;
    public final Subscriber subscriber;

    public final BlockingState blocking;
    private final long startNanos = System.nanoTime();

    private WatchedKeys watched = new WatchedKeys();
    private @Nullable Transaction transaction;

    public int protocol = ReplyWriter.RESP2;
    public Bytes name = Bytes.EMPTY;

    /** The name that the client's library has sent; empty if none. */
    public Bytes library = Bytes.EMPTY;

    public Bytes libraryVersion = Bytes.EMPTY;

    /** Empty until the client has sent a command. */
    public String lastCommand = "";

    /** The memory of the keys that KEYS or SCAN has found so far. */
    public long listingBytes;

    /** The calls of SCAN since the last one with the cursor 0. */
    public long scanCalls;

    /** Whether the client has begun the handshake of a replica. */
    public boolean isReplica;

    public boolean syncsFunctionsOnly;

    private long activeNanos;
    /** The number of the selected database. A connection can be older than the cluster's {@link Numbering}. */
    private int selected;

    /** Whether the last SELECT failed. */
    public boolean hasInvalidDatabase;

    private Caller caller;

    /** Whether the caller has been accepted, so that the client has no reason to authenticate again. */
    private boolean wasAccepted;

    private @Nullable Tracker tracker;

    /** How many of the next replies CLIENT REPLY suppresses. */
    private long silentReplies;

    /** @param gateway creates the connection's client of the gateway, given its current caller */
    public ClientState(
            long id,
            String remote,
            String local,
            ClientRegistry registry,
            Function<Supplier<Caller>, GatewayClient> gateway,
            ClientMemory.Account memory,
            Subscriber.Output output) {
        this.id = id;
        this.remote = remote;
        this.local = local;
        this.registry = registry;
        this.gateway = gateway.apply(this::caller);
        this.settings = this.gateway.settings;
        this.memory = memory;

        this.activeNanos = registry.nanos();
        this.blocking = new BlockingState(registry);
        this.subscriber =
                new Subscriber(output, this::permissions, new PortView(settings.discovery(), settings.mode()));
        this.caller = Caller.anonymous(address());
        this.wasAccepted = permissions().allowsAnything();
    }

    public Caller caller() {
        return caller;
    }

    /** Authenticates the connection as the user in its client certificate. */
    public void authenticateByCertificate(String user) {
        if (caller.isAnonymous()) {
            caller(settings.access().authenticateByCertificate(user, address()));
        }
    }

    public void caller(Caller now) {
        caller = now;
        wasAccepted = !now.credentialHash().isEmpty() || permissions().allowsAnything();
    }

    /**
     * Whether the caller was accepted, but would have to authenticate again now. Clients do that only on a new connection.
     * If so, this is audited, and the connection must be closed. Call it after each change of the rules.
     */
    public boolean checkRevoked() {
        if (isAdmitted()) {
            wasAccepted = true;
            return false;
        }
        boolean isRevoked = wasAccepted && settings.access().needsAuthentication(caller);
        if (isRevoked) {
            settings.access().audit("closed", caller, "Redis connection", Problem.UNAUTHENTICATED.type());
        }
        return isRevoked;
    }

    /** Returns the client's current permissions. */
    public Permissions permissions() {
        return settings.access().of(caller);
    }

    /** Whether the client may do more than authenticate. */
    public boolean isAdmitted() {
        return permissions().allowsAnything()
                || (settings.mode() == ServerMode.SENTINEL
                        && !settings.discovery().settings.sentinelAuth());
    }

    /** Whether this is the node's own loader. */
    public boolean isLoader() {
        return settings.access().gate().isLoader(caller);
    }

    /** The name of the user, as Redis shows it. */
    public String user() {
        return caller.isAnonymous() ? "default" : caller.user();
    }

    /** The client's address, without the port. */
    public String address() {
        return remote.substring(0, Math.max(0, remote.lastIndexOf(':')));
    }

    public SharedState shared() {
        return settings.shared();
    }

    /** Scans the database that the client has selected now, within these slots. */
    public DatabaseScans scans(Optional<BitSet> slots) {
        return new DatabaseScans(gateway, database(), slots);
    }

    /** Rejects a name that the selected database cannot hold. */
    public void checkName(Bytes name) throws CommandException {
        if (!database().canHold(name)) {
            throw CommandException.limit(
                    Errors.invalidKey(name, database(), gateway.service().numbering()));
        }
    }

    public Database database() {
        return settings.numbering().database(selected);
    }

    /** The number of the selected database. */
    public int selected() {
        return selected;
    }

    public void select(int number) {
        selected = number;
        hasInvalidDatabase = false;
    }

    public void silence(long replies) {
        silentReplies = replies == 0 ? 0 : Math.max(replies, silentReplies);
    }

    /** Returns whether the next reply is suppressed, and counts it. */
    public boolean takeSilence() {
        boolean isSilent = silentReplies > 0;
        silentReplies -= isSilent ? 1 : 0;
        return isSilent;
    }

    public @Nullable Tracker tracker() {
        return tracker;
    }

    /** @param next null to turn tracking off */
    public void tracker(@Nullable Tracker next) {
        if (tracker != null) {
            settings.shared().tracking().stop(tracker);
        }
        tracker = next;
    }

    /** Ends tracking and monitoring. */
    void stopPushes() {
        tracker(null);
        settings.shared().monitors().remove(subscriber);
    }

    /** Audits that the client may not run the command, and returns the reason. */
    public Denial deny(String command) {
        return deny(command, Reason.COMMAND, command.toLowerCase(Locale.ROOT).replace(' ', '|'), Optional.empty());
    }

    /**
     * @param what for the audit log
     * @param object the command, key or channel, for ACL LOG
     */
    public Denial deny(String what, Reason reason, String object, Optional<Bytes> storedKey) {
        Denial denial = settings.access().deny(caller, what);
        if (denial.problem() == Problem.FORBIDDEN || permissions().allowsAnything()) {
            log(reason, lastCommand, RefusalLog.shortened(object), storedKey, user());
        }
        return denial;
    }

    /** An unknown name is not kept, because it may be a password in the wrong place. */
    public void failedToAuthenticate(String user) {
        boolean isKnown = settings.access().rules().users().containsKey(user);
        log(Reason.AUTH, lastCommand, lastCommand, Optional.empty(), isKnown ? user : "(unknown)");
    }

    /** Counts the errors in a reply that Redis would not have returned. */
    public void countRefusals(String command, Reply reply) {
        if (reply instanceof Reply.ErrorReply(String text) && !isLoader()) {
            OwnErrors.recognize(command, text, settings.mode() == ServerMode.CLUSTER)
                    .ifPresent(own -> log(own.reason(), own.command(), own.detail(), Optional.empty(), user()));
        } else if (reply instanceof Reply.Array(List<Reply> items)) {
            items.stream().filter(Reply.ErrorReply.class::isInstance).forEach(item -> countRefusals(command, item));
        }
    }

    private void log(Reason reason, String command, String detail, Optional<Bytes> storedKey, String user) {
        String label = Errors.abbreviate(name.isEmpty() ? library : name);
        var subject = new RefusalLog.Subject(
                reason,
                command,
                detail,
                storedKey.map(HotKeys::shortened),
                transaction == null ? "toplevel" : "multi",
                user,
                label.isEmpty() ? address() : address() + " (" + label + ")");
        shared().refusals().add(subject, reason.isDenial() ? line().strip() : "");
    }

    /** Rejects and audits a command, such as {@code CLIENT LIST}, unless the user may run it. */
    public void require(boolean isAllowed, String command) throws CommandException {
        if (!isAllowed) {
            deny(command);
            throw Errors.notAllowed(user(), command.replace(' ', '|'));
        }
    }

    /** Like {@link #require}, for a command that the user may run, but that reaches keys which it does not name. */
    public void requireKeys(boolean areAllowed, String command) throws CommandException {
        if (!areAllowed) {
            deny(command, Reason.KEY, "*", Optional.empty());
            throw Errors.keyNotAllowed();
        }
    }

    /** Rejects a command that cannot be queued, and thereby aborts an open transaction. */
    public void refuseInTransaction() throws CommandException {
        if (transaction != null) {
            throw CommandException.limit("ERR Command not allowed inside a transaction");
        }
    }

    /** Returns the time at which a command starts, and records it as the client's latest activity. */
    public long startCommand() {
        activeNanos = registry.nanos();
        return activeNanos;
    }

    public Optional<Transaction> transaction() {
        return Optional.ofNullable(transaction);
    }

    /** The memory of the watched keys and the open transaction. */
    public long transactionBytes() {
        return watched.memoryBytes + (transaction == null ? 0 : transaction.memoryBytes);
    }

    public void begin() {
        transaction = new Transaction(selected);
    }

    /** Ends the transaction, returns to the database of its MULTI, and clears and returns its watched keys. */
    public WatchedKeys end() {
        selected = transaction == null ? selected : transaction.database;
        transaction = null;
        WatchedKeys ended = watched;
        watched = new WatchedKeys();
        return ended;
    }

    public WatchedKeys watched() {
        return watched;
    }

    /** Restores the state of a new connection. */
    public void reset() {
        end();
        shared().subscriptions().clear(subscriber);
        stopPushes();
        silence(0);
        memory.isProtected = false;
        protocol = ReplyWriter.RESP2;
        name = Bytes.EMPTY;
        select(0);
        caller(Caller.anonymous(address()));
    }

    /** Returns this connection's line in CLIENT LIST. redis-py 4 fails unless it has all of Redis's buffers. */
    public String line() {
        int queued = transaction == null ? -1 : transaction.commands.size();
        return "id=" + id + " addr=" + remote + " laddr=" + local + " name="
                + name.asUtf8().orElseThrow() + " age="
                + ageSeconds() + " idle=" + TimeUnit.NANOSECONDS.toSeconds(registry.nanos() - activeNanos) + " flags="
                + flags()
                + " db=" + selected + " sub=" + subscriber.count(Topic.Kind.CHANNEL) + " psub="
                + subscriber.count(Topic.Kind.PATTERN) + " ssub=" + subscriber.count(Topic.Kind.SHARD_CHANNEL)
                + " multi=" + queued + " watch="
                + watched.revisions.size() + " qbuf=" + subscriber.output.unparsedBytes() + " qbuf-free=0 argv-mem="
                + subscriber.output.pendingBytes() + " obl=0 oll=0 omem="
                + subscriber.output.unsentBytes()
                + " tot-mem=" + memory.heldBytes() + " cmd="
                + lastCommand.toLowerCase(Locale.ROOT)
                + " user=" + user() + (settings.access().rules().usesOldPassword(caller) ? " password=old" : "")
                + " redir=" + (tracker == null ? -1 : tracker.redirect) + " lib-name="
                + Errors.abbreviate(library) + " lib-ver="
                + Errors.abbreviate(libraryVersion)
                + " resp=" + protocol + " worker=" + settings.shared().peers().self + "\n";
    }

    public AddressLists.Connection connection() {
        return new AddressLists.Connection(address(), library, (System.nanoTime() - startNanos) / 1_000_000);
    }

    /** Calls back with the master whose replica this port is in the reply to INFO or ROLE, if any. */
    public void replicaOf(String command, Consumer<Optional<Node>> callback) {
        settings.discovery().replicaOf(settings.mode(), command, connection(), gateway::after, callback);
    }

    long ageSeconds() {
        return (System.nanoTime() - startNanos) / 1_000_000_000;
    }

    private String flags() {
        String flags = (settings.shared().monitors().contains(subscriber) ? "O" : "")
                + (subscriber.isSubscribed() ? "P" : "")
                + (transaction == null ? "" : "x")
                + (blocking.isBlocked() ? "b" : "")
                + (remote.startsWith("/") ? "U" : "")
                + (tracker == null ? "" : "t")
                + (memory.isProtected ? "e" : "");
        return flags.isEmpty() ? "N" : flags;
    }
}
