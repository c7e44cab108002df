package io.quorate.core.wire;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.IdempotencyKey;
import io.quorate.api.Lifetime;
import io.quorate.api.Limits;
import io.quorate.api.Revision;
import io.quorate.api.Session;
import io.quorate.api.SessionSequence;
import io.quorate.api.WriteName;
import io.quorate.api.WriteRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Encodes client writes. This is on the hot path, so it is written by hand.
 * <pre>
 * write       = (command | MULTI count command...) idempotency
 * command     = kind:u8 key condition body
 * body        = PUT: value ttl | ADD: zigzag | EXPIRE: ttl | REPLICATE: time:zigzag origin:text value | others: empty
 * condition   = kind:u8, then for ANY_OF and NONE_OF: count revision...
 * ttl         = kind:u8, then for FOR and UNTIL: millis
 * idempotency = NOT_IDEMPOTENT | IDEMPOTENCY_KEY id:bytes fingerprint:fixed64
 *             | SESSION_SEQUENCE partition opened:revision lowest (sequence - lowest) fingerprint:fixed64
 * </pre>
 */
public final class CommandCodecV1 {
    private static final int PUT = 1;
    private static final int DELETE = 2;
    private static final int REPLICATE = 3;
    private static final int ADD = 4;
    private static final int EXPIRE = 5;
    private static final int MULTI = 6;
    private static final int OPEN_SESSION = 7;
    private static final int GET = 8;
    private static final int CLEAR = 9;

    private static final int NOT_IDEMPOTENT = 0;
    private static final int IDEMPOTENCY_KEY = 1;
    private static final int SESSION_SEQUENCE = 2;

    private static final int ALWAYS = 1;
    private static final int EXISTS = 2;
    private static final int ABSENT = 3;
    private static final int ANY_OF = 4;
    private static final int NONE_OF = 5;

    private static final int FOREVER = 1;
    private static final int KEEP = 2;
    private static final int FOR = 3;
    private static final int UNTIL = 4;

    private static final int MIN_REVISION_BYTES = 2;
    private static final int MIN_COMMAND_BYTES = 1 + KeyCodecV1.MIN_BYTES + 1;

    private CommandCodecV1() {}

    /** Encodes the commands of a write. Equal commands have equal encodings. */
    public static Bytes encode(List<Command> commands) {
        ByteWriter writer = new ByteWriter();
        write(writer, commands);
        return writer.toBytes();
    }

    private static void write(ByteWriter writer, List<Command> commands) {
        if (commands.size() > 1) {
            writer.u8(MULTI);
            writer.count(commands.size(), WriteRequest.MAX_COMMANDS);
        }
        commands.forEach(command -> write(writer, command));
    }

    static void writeRequest(ByteWriter writer, WriteRequest request) {
        write(writer, request.commands());
        if (request.name().isEmpty()) {
            writer.u8(NOT_IDEMPOTENT);
            return;
        }
        switch (request.name().get()) {
            case IdempotencyKey key -> {
                writer.u8(IDEMPOTENCY_KEY);
                writer.bytes(key.id(), IdempotencyKey.ID_BYTES);
                writer.fixed64(key.fingerprint());
            }
            case SessionSequence sequenced -> {
                writer.u8(SESSION_SEQUENCE);
                writer.nonNegative(sequenced.session().partition());
                OutcomeCodecV1.writeRevision(writer, sequenced.session().opened());
                writer.nonNegative(sequenced.lowest());
                writer.nonNegative(sequenced.sequence() - sequenced.lowest());
                writer.fixed64(sequenced.fingerprint());
            }
        }
    }

    static WriteRequest readRequest(ByteReader reader) {
        List<Command> commands = readCommands(reader);
        int kind = reader.u8();
        Optional<WriteName> writeId = switch (kind) {
            case NOT_IDEMPOTENT -> Optional.empty();
            case IDEMPOTENCY_KEY -> Optional.of(readIdempotencyKey(reader));
            case SESSION_SEQUENCE -> Optional.of(readSessionSequence(reader));
            default -> throw reader.unknown("idempotency kind", kind);
        };
        boolean isPartitionWide = commands.stream().anyMatch(WriteRequest::isOfWholePartition);
        if (isPartitionWide && (commands.size() > 1 || writeId.isPresent())) {
            throw reader.malformed("partition-wide command in a multi-command or idempotent write");
        }
        return new WriteRequest(commands, writeId);
    }

    private static SessionSequence readSessionSequence(ByteReader reader) {
        int partition = reader.nonNegativeInt();
        Revision opened = OutcomeCodecV1.readRevision(reader);
        long lowest = reader.nonNegative();
        long sequence = lowest + reader.nonNegative();
        if (partition >= Limits.MAX_PARTITIONS || !SessionSequence.isValid(sequence, lowest)) {
            throw reader.malformed("invalid session write (sequence " + sequence + ", partition " + partition + ")");
        }
        return new SessionSequence(new Session(partition, opened), sequence, lowest, reader.fixed64());
    }

    private static IdempotencyKey readIdempotencyKey(ByteReader reader) {
        Bytes id = reader.bytes(IdempotencyKey.ID_BYTES);
        if (id.length() != IdempotencyKey.ID_BYTES) {
            throw reader.malformed("invalid ID length " + id.length());
        }
        return new IdempotencyKey(id, reader.fixed64());
    }

    private static void write(ByteWriter writer, Command command) {
        switch (command) {
            case Command.Put put -> {
                head(writer, PUT, put);
                ValueCodecV1.write(writer, put.value());
                writeTtl(writer, put.lifetime());
            }
            case Command.Delete delete -> head(writer, DELETE, delete);
            case Command.Get get -> head(writer, GET, get);
            case Command.OpenSession open -> head(writer, OPEN_SESSION, open);
            case Command.Clear clear -> head(writer, CLEAR, clear);
            case Command.Add add -> {
                head(writer, ADD, add);
                writer.zigzag(add.amount());
            }
            case Command.Retime expire -> {
                head(writer, EXPIRE, expire);
                writeTtl(writer, expire.lifetime());
            }
            case Command.Replicate replicate -> {
                head(writer, REPLICATE, replicate);
                writer.zigzag(replicate.originTimeMillis());
                writer.text(replicate.origin(), WireLimits.MAX_NAME_BYTES);
                ValueCodecV1.write(writer, replicate.value());
            }
        }
    }

    private static void head(ByteWriter writer, int kind, Command command) {
        writer.u8(kind);
        KeyCodecV1.write(writer, command.key());
        writeCondition(writer, command.condition());
    }

    private static List<Command> readCommands(ByteReader reader) {
        int kind = reader.u8();
        if (kind != MULTI) {
            return List.of(read(reader, kind));
        }
        int count = reader.count(WriteRequest.MAX_COMMANDS, MIN_COMMAND_BYTES);
        if (count < 2) {
            throw reader.malformed("invalid command count " + count);
        }
        List<Command> commands = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            commands.add(read(reader, reader.u8()));
        }
        return List.copyOf(commands);
    }

    private static Command read(ByteReader reader, int kind) {
        Bytes key = KeyCodecV1.read(reader);
        Condition condition = readCondition(reader);
        return switch (kind) {
            case PUT -> new Command.Put(key, ValueCodecV1.read(reader), condition, readTtl(reader));
            case DELETE -> new Command.Delete(key, condition);
            case ADD -> new Command.Add(key, reader.zigzag(), condition);
            case EXPIRE -> new Command.Retime(key, readTtl(reader), condition);
            case REPLICATE -> readReplicate(reader, key);
            case GET -> new Command.Get(key, condition);
            case OPEN_SESSION -> new Command.OpenSession(key);
            case CLEAR -> new Command.Clear(key);
            default -> throw reader.unknown("command kind", kind);
        };
    }

    private static Command readReplicate(ByteReader reader, Bytes key) {
        long originTimeMillis = reader.zigzag();
        String origin = reader.text(WireLimits.MAX_NAME_BYTES);
        return new Command.Replicate(key, ValueCodecV1.read(reader), originTimeMillis, origin);
    }

    private static void writeCondition(ByteWriter writer, Condition condition) {
        switch (condition) {
            case Condition.Always() -> writer.u8(ALWAYS);
            case Condition.Exists() -> writer.u8(EXISTS);
            case Condition.Absent() -> writer.u8(ABSENT);
            case Condition.AnyOf(List<Revision> revisions) -> writeRevisions(writer, ANY_OF, revisions);
            case Condition.NoneOf(List<Revision> revisions) -> writeRevisions(writer, NONE_OF, revisions);
        }
    }

    private static void writeRevisions(ByteWriter writer, int kind, List<Revision> revisions) {
        writer.u8(kind);
        writer.list(revisions, Condition.MAX_REVISIONS, OutcomeCodecV1::writeRevision);
    }

    private static Condition readCondition(ByteReader reader) {
        int kind = reader.u8();
        return switch (kind) {
            case ALWAYS -> Condition.ALWAYS;
            case EXISTS -> new Condition.Exists();
            case ABSENT -> new Condition.Absent();
            case ANY_OF -> new Condition.AnyOf(readRevisions(reader));
            case NONE_OF -> new Condition.NoneOf(readRevisions(reader));
            default -> throw reader.unknown("condition kind", kind);
        };
    }

    private static List<Revision> readRevisions(ByteReader reader) {
        return reader.list(Condition.MAX_REVISIONS, MIN_REVISION_BYTES, OutcomeCodecV1::readRevision);
    }

    private static void writeTtl(ByteWriter writer, Lifetime ttl) {
        switch (ttl) {
            case Lifetime.Forever() -> writer.u8(FOREVER);
            case Lifetime.Keep() -> writer.u8(KEEP);
            case Lifetime.For(long millis) -> {
                writer.u8(FOR);
                writer.nonNegative(millis);
            }
            case Lifetime.Until(long unixMillis) -> {
                writer.u8(UNTIL);
                writer.nonNegative(unixMillis);
            }
        }
    }

    private static Lifetime readTtl(ByteReader reader) {
        int kind = reader.u8();
        return switch (kind) {
            case FOREVER -> Lifetime.FOREVER;
            case KEEP -> new Lifetime.Keep();
            case FOR -> new Lifetime.For(checked(reader, reader.nonNegative(), 1, Lifetime.MAX_MILLIS));
            case UNTIL -> new Lifetime.Until(checked(reader, reader.nonNegative(), 0, io.quorate.api.Record.NEVER - 1));
            default -> throw reader.unknown("TTL kind", kind);
        };
    }

    private static long checked(ByteReader reader, long number, long min, long max) {
        if (number < min || number > max) {
            throw reader.malformed("invalid TTL " + number);
        }
        return number;
    }
}
