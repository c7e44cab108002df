package io.quorate.transfer.redis;

import static io.quorate.transfer.redis.Resp.command;
import static io.quorate.transfer.redis.Resp.error;
import static io.quorate.transfer.redis.Resp.list;
import static io.quorate.transfer.redis.Resp.text;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.core.key.Database;
import io.quorate.core.key.Numbering;
import io.quorate.core.redis.Reply;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;
import io.quorate.platform.files.Closing;
import io.quorate.platform.text.Printable;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A pipelined connection to Redis, Sentinel or Quorate, which can also receive a replication stream. An error that a
 * retry may fix is an {@link UnavailableException}. Only {@link #close} is thread-safe.
 */
public final class RespClient implements AutoCloseable {
    /** Few enough commands for their replies to be read after the last one has been sent. */
    public static final int PIPELINE_KEYS = 400;

    private static final int BUFFER_BYTES = 64 << 10;
    private static final int HANDSHAKE_TIMEOUT_MILLIS = 5_000;

    /** Outlasts a worker's default REDIS_TIMEOUT. */
    private static final int TIMEOUT_MILLIS = 60_000;

    private static final byte[] CRLF = {'\r', '\n'};
    private static final Pattern TRANSIENT = Pattern.compile(
            "(ASK|BUSY|CLUSTERDOWN|LOADING|MASTERDOWN|MISCONF|MOVED|NOMASTERLINK|NOREPLICAS|OOM|READONLY|TRYAGAIN|UNKNOWN) ");

    private static final Pattern NUMBER = Pattern.compile("\\d{1,9}");

    /** Providers word the refusal of a command in their own ways. */
    private static final Pattern DENIAL =
            Pattern.compile("(?i)NOPERM|unknown (sub)?command|unsupported|not (allowed|supported)|disabled");

    /** A consumer that may use a server. */
    public interface Sink<T> {
        void accept(T item) throws IOException, CommandFailedException;
    }

    private final RedisAddress address;
    private final Socket socket;
    private final OutputStream out;
    private final RespReader in;
    private Map<String, String> info = Map.of();
    private int[] version = {};
    private int selected;

    private RespClient(RedisAddress address, Socket socket) throws IOException {
        this.address = address;
        this.socket = socket;
        this.out = new BufferedOutputStream(socket.getOutputStream(), BUFFER_BYTES);
        this.in = new RespReader(socket.getInputStream());
    }

    /** A user who may not run INFO gets a connection without {@link #info}. */
    public static RespClient open(RedisSockets sockets, ServerKind kind) throws IOException, CommandFailedException {
        RedisAddress address = sockets.address();
        RespClient client = new RespClient(address, sockets.connect(kind));
        try {
            client.timeout(HANDSHAKE_TIMEOUT_MILLIS);
            if (!address.password().isEmpty()) {
                // In Quorate, an empty user is the owner of a token.
                client.call(
                        "AUTH",
                        address.user().isEmpty() && kind != ServerKind.QUORATE ? List.of() : address.user(),
                        address.password());
            }
            Reply reply = client.attempt("INFO", "server");
            client.info = denial(reply).isPresent() ? Map.of() : fields(client.checked(reply));
            client.version = NUMBER.matcher(client.info("redis_version"))
                    .results()
                    .mapToInt(part -> Integer.parseInt(part.group()))
                    .toArray();
            client.timeout(TIMEOUT_MILLIS);
            return client;
        } catch (CommandFailedException e) {
            client.close();
            throw new CommandFailedException(e.exitCode(), e.getMessage() + " Check " + kind.credentialsOption + ".");
        } catch (IOException e) {
            client.close();
            throw text(e.getMessage()).matches(".*(reset|end of stream|Broken pipe|alert|closed).*")
                    ? new UnavailableException(sockets.withAdvice(e, kind))
                    : e;
        }
    }

    public RedisAddress address() {
        return address;
    }

    /** Returns a field of {@code INFO server}, or an empty string. */
    public String info(String field) {
        return info.getOrDefault(field, "");
    }

    /** Compares the version of Redis that the server reports. */
    public boolean isAtLeast(int major, int minor, int patch) {
        return Arrays.compare(version, new int[] {major, minor, patch}) >= 0;
    }

    public Map<String, String> section(String name) throws IOException, CommandFailedException {
        return fields(call("INFO", name));
    }

    private static Map<String, String> fields(Reply reply) {
        Map<String, String> fields = new TreeMap<>();
        text(reply)
                .lines()
                .map(line -> line.split(":", 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> fields.put(parts[0], parts[1]));
        return fields;
    }

    /** Returns a parameter, unless the server withholds it. */
    public Optional<String> config(String name) throws IOException {
        List<Reply> pair = list(attempt("CONFIG", "GET", name));
        return pair.size() == 2 ? Optional.of(text(pair.getLast())) : Optional.empty();
    }

    /** Returns the numbers of the databases of a Quorate worker. */
    public Numbering numbering() {
        return new Numbering(Integer.parseInt(info.getOrDefault("quorate_redis_database", "0")));
    }

    /** Returns the databases that have keys. */
    public List<Integer> databases() throws IOException, CommandFailedException {
        return section("keyspace").keySet().stream()
                .filter(name -> name.matches("db\\d{1,9}"))
                .map(name -> Integer.parseInt(name.substring("db".length())))
                .toList();
    }

    public String clusterId() throws IOException, CommandFailedException {
        return section("quorate").getOrDefault("cluster_id", "");
    }

    /** No reply may be outstanding. */
    public void select(int database) throws IOException, CommandFailedException {
        if (database != selected) {
            call("SELECT", database);
            selected = database;
        }
    }

    public void select(Database ofQuorate) throws IOException, CommandFailedException {
        select(numbering().number(ofQuorate));
    }

    /** Runs a command in each database, in one pipeline. Returns the replies or errors of those that could be selected. */
    public Map<Integer, Reply> inEach(List<Integer> databases, String command) throws UnavailableException {
        Iterator<Reply> replies = pipeline(
                        databases.stream()
                                .<List<?>>flatMap(database -> Stream.of(List.of("SELECT", database), List.of(command)))
                                .toList(),
                        each -> each)
                .iterator();
        Map<Integer, Reply> found = new TreeMap<>();
        for (int database : databases) {
            boolean isSelected = !(replies.next() instanceof Reply.ErrorReply);
            Reply reply = replies.next();
            if (isSelected) {
                selected = database;
                found.put(database, reply);
            }
        }
        return found;
    }

    public void scan(Database ofQuorate, Sink<List<Bytes>> consumer) throws IOException, CommandFailedException {
        scan(numbering().number(ofQuorate), consumer);
    }

    /** Lists a database. The consumer may use this connection. */
    public void scan(int database, Sink<List<Bytes>> consumer) throws IOException, CommandFailedException {
        String cursor = "0";
        do {
            select(database);
            List<Reply> page = list(call("SCAN", cursor, "COUNT", PIPELINE_KEYS));
            cursor = text(page.getFirst());
            List<Bytes> keys = list(page.getLast()).stream().map(Resp::bytes).toList();
            if (!keys.isEmpty()) {
                consumer.accept(keys);
            }
        } while (!cursor.equals("0"));
    }

    public Reply call(Object... arguments) throws IOException, CommandFailedException {
        send(arguments);
        return reply();
    }

    /** Like {@link #call}, but returns an error as {@link #replyOrError} does. */
    public Reply attempt(Object... arguments) throws UnavailableException {
        send(arguments);
        return replyOrError();
    }

    /** Sends at most {@link #PIPELINE_KEYS} commands at a time, and returns their replies or errors. */
    public <T> List<Reply> pipeline(List<T> items, Function<T, List<?>> command) throws UnavailableException {
        List<Reply> replies = new ArrayList<>();
        for (int sent = 1; sent <= items.size(); sent++) {
            send(command.apply(items.get(sent - 1)));
            while (replies.size() < sent && (sent % PIPELINE_KEYS == 0 || sent == items.size())) {
                replies.add(replyOrError());
            }
        }
        return replies;
    }

    /** Buffers a {@link Resp#command}. */
    public void send(Object... arguments) throws UnavailableException {
        List<Bytes> words = command(arguments);
        try {
            out.write(("*" + words.size() + "\r\n").getBytes(StandardCharsets.US_ASCII));
            for (Bytes word : words) {
                out.write(("$" + word.length() + "\r\n").getBytes(StandardCharsets.US_ASCII));
                out.write(word.toArray());
                out.write(CRLF);
            }
        } catch (IOException e) {
            throw unavailable(e);
        }
    }

    public Reply reply() throws IOException, CommandFailedException {
        return checked(replyOrError());
    }

    /** Returns the next reply, which may be an error. */
    public Reply replyOrError() throws UnavailableException {
        try {
            out.flush();
            return in.reply();
        } catch (IOException e) {
            throw unavailable(e);
        }
    }

    /** Takes the next reply, and returns it if it says that the command is forbidden or missing. */
    public Optional<String> denial() throws UnavailableException {
        return denial(replyOrError());
    }

    private static Optional<String> denial(Reply reply) {
        return Optional.of(error(reply))
                .filter(message -> !TRANSIENT.matcher(message).lookingAt()
                        && DENIAL.matcher(message).find())
                .map(message -> Printable.of(message.strip().replaceFirst("\\.$", "")));
    }

    /** Throws if the reply is an error. */
    public Reply checked(Reply reply) throws UnavailableException, CommandFailedException {
        if (!(reply instanceof Reply.ErrorReply(String message))) {
            return reply;
        }
        if (TRANSIENT.matcher(message).lookingAt()) {
            throw unavailable(new IOException(message));
        }
        throw new CommandFailedException(
                message.matches("(NOAUTH|NOPERM|WRONGPASS).*") ? Problem.FORBIDDEN.exitCode() : ExitCode.FAILED,
                address + " replied '" + Printable.of(message) + "'.");
    }

    /** Reads a line of the replication handshake, after the newlines with which a primary keeps the connection alive. */
    public String line() throws IOException, CommandFailedException {
        String line = "";
        try {
            out.flush();
            while (line.isEmpty()) {
                line = in.line();
            }
        } catch (IOException e) {
            throw unavailable(e);
        }
        return line.startsWith("-") ? text(checked(new Reply.ErrorReply(line.substring(1)))) : line;
    }

    /** Reads raw bytes. Returns their number, which is 0 after a timeout. */
    public int receive(byte[] buffer, int offset, int length) throws UnavailableException {
        try {
            out.flush();
            return in.read(buffer, offset, length);
        } catch (SocketTimeoutException silent) {
            return 0;
        } catch (IOException e) {
            throw unavailable(e);
        }
    }

    public void timeout(int millis) throws UnavailableException {
        try {
            socket.setSoTimeout(millis);
        } catch (IOException e) {
            throw unavailable(e);
        }
    }

    private UnavailableException unavailable(Exception failure) {
        String reason = String.valueOf(
                Objects.requireNonNullElse(failure.getCause(), failure).getMessage());
        return new UnavailableException(address + ": " + Printable.of(reason.replaceFirst("\\.$", "")));
    }

    @Override
    public void close() {
        Closing.quietly(socket);
    }
}
