package io.quorate.transfer.migrate;

import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.files.Directories;
import io.quorate.platform.text.Printable;
import io.quorate.transfer.migrate.translate.ResyncException;
import io.quorate.transfer.redis.RedisAddress;
import io.quorate.transfer.redis.RespClient;
import io.quorate.transfer.redis.Servers;
import io.quorate.transfer.redis.UnavailableException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Acts as a replica of one shard, and stores its snapshot and stream. It runs on a thread of its own, so that the source's
 * output buffer stays empty however slow the target is.
 *
 * <p>It announces no port, so Sentinel cannot reach or promote it. It always acknowledges offset 0, so WAIT does not count
 * it.
 */
final class ReplicaLink implements AutoCloseable {
    private static final int ACK_MILLIS = 500;

    /** The default {@code repl-timeout}. */
    private static final int MAX_SILENT_MILLIS = 60_000;

    private static final int BUFFER_BYTES = 64 << 10;
    private static final Pattern FULL_SYNC = Pattern.compile("\\+FULLRESYNC (\\w+) (\\d{1,18})");
    private static final Pattern SNAPSHOT = Pattern.compile("\\$(?:EOF:(.{40})|(\\d{1,18}))");

    private final Servers source;
    private final MigrationStateV1 state;
    private final String name;
    private final Path directory;
    private volatile RedisAddress primary;
    private volatile @Nullable RespClient connection;
    private volatile @Nullable StreamSpool spool;
    private volatile boolean isClosed;

    /** @param name the prefix of the shard's values in the state */
    ReplicaLink(Servers source, RedisAddress primary, MigrationStateV1 state, String name, Path directory)
            throws IOException {
        this.source = source;
        this.primary = primary;
        this.state = state;
        this.name = name;
        this.directory = Files.createDirectories(directory);
        if (state.has(name + ".start")) {
            spool = new StreamSpool(directory, start(), StreamSpool.SEGMENT_BYTES);
        }
    }

    String name() {
        return name;
    }

    RedisAddress primary() {
        return primary;
    }

    Path snapshot() {
        return directory.resolve("snapshot.rdb");
    }

    /** The offset of the snapshot. */
    long start() {
        return Long.parseLong(state.value(name + ".start"));
    }

    String replicationId() {
        return state.value(name + ".id");
    }

    /** Empty until the snapshot is complete. */
    Optional<StreamSpool> spool() {
        return Optional.ofNullable(spool);
    }

    void follow(RedisAddress current) {
        if (!current.equals(primary)) {
            primary = current;
            Optional.ofNullable(connection).ifPresent(RespClient::close);
        }
    }

    /** Receives until the connection fails, or the link is closed. */
    void receive() throws IOException, CommandFailedException {
        try (RespClient client = source.connect(primary)) {
            connection = client;
            if (isClosed || !client.address().equals(primary)) {
                return;
            }
            StreamSpool stream = handshake(client);
            client.timeout(ACK_MILLIS);
            byte[] buffer = new byte[BUFFER_BYTES];
            long ackNanos = System.nanoTime();
            for (int silentMillis = 0; silentMillis < MAX_SILENT_MILLIS; ) {
                if (System.nanoTime() - ackNanos >= 0) {
                    client.send("REPLCONF", "ACK", 0);
                    ackNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ACK_MILLIS);
                }
                int length = client.receive(buffer, 0, buffer.length);
                stream.append(buffer, length);
                silentMillis = length > 0 ? 0 : silentMillis + ACK_MILLIS;
            }
            throw new UnavailableException(primary + " has sent nothing for " + MAX_SILENT_MILLIS / 1_000 + " s");
        }
    }

    private StreamSpool handshake(RespClient client) throws IOException, CommandFailedException {
        client.call("REPLCONF", "capa", "eof", "capa", "psync2");
        if (!client.info("valkey_version").isEmpty()) {
            // Valkey 9 sends the TTLs of fields only to a replica of that version. Valkey 7 rejects the option.
            client.attempt("REPLCONF", "version", "9.0.0");
        }
        StreamSpool stream = spool;
        client.send("PSYNC", stream == null ? List.of("?", -1) : List.of(replicationId(), stream.end() + 1));
        String reply = client.line();
        if (stream != null) {
            if (!reply.startsWith("+CONTINUE ")) {
                throw new ResyncException(primary + " no longer has the changes since the interruption");
            }
            state.put(name + ".id", reply.substring("+CONTINUE ".length()));
            return stream;
        }
        Matcher position = expect(FULL_SYNC, reply);
        download(client, expect(SNAPSHOT, client.line()));
        state.put(name + ".id", position.group(1));
        state.put(name + ".start", position.group(2));
        stream = new StreamSpool(directory, start(), StreamSpool.SEGMENT_BYTES);
        spool = stream;
        return stream;
    }

    /** A diskless snapshot ends with a mark, and nothing follows it before the first acknowledgment. */
    private void download(RespClient client, Matcher header) throws IOException {
        byte[] mark = Objects.requireNonNullElse(header.group(1), "").getBytes(StandardCharsets.US_ASCII);
        long remaining = mark.length > 0 ? Long.MAX_VALUE : Long.parseLong(header.group(2));
        byte[] buffer = new byte[BUFFER_BYTES];
        int held = 0;
        try (FileOutputStream file = new FileOutputStream(snapshot().toFile())) {
            while (mark.length > 0 ? !Arrays.equals(buffer, 0, held, mark, 0, mark.length) : remaining > 0) {
                int length = client.receive(buffer, held, (int) Math.min(buffer.length - held, remaining));
                if (length == 0) {
                    throw new UnavailableException(primary + " stopped sending its snapshot");
                }
                remaining -= length;
                int written = Math.max(0, held + length - mark.length);
                file.write(buffer, 0, written);
                held += length - written;
                System.arraycopy(buffer, written, buffer, 0, held);
            }
            file.getFD().sync();
        }
        Directories.sync(directory);
    }

    private Matcher expect(Pattern pattern, String line) throws CommandFailedException {
        Matcher matcher = pattern.matcher(line);
        if (!matcher.matches()) {
            throw new CommandFailedException(
                    primary + " replied '" + Printable.of(line) + "' to PSYNC. Import an RDB file instead.");
        }
        return matcher;
    }

    /** Ends {@link #receive}. The spool stays open. */
    @Override
    public void close() {
        isClosed = true;
        Optional.ofNullable(connection).ifPresent(RespClient::close);
    }
}
