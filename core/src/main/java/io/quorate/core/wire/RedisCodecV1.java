package io.quorate.core.wire;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import io.quorate.api.Problem;
import io.quorate.api.Revision;
import io.quorate.core.key.Database;
import io.quorate.core.key.Numbering;
import io.quorate.core.log.Publication;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.RetryRecord;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Encodes Redis requests, their outcomes and retry records. This is on the hot path, so it is written by hand.
 *
 * <pre>
 * request = partitions database maxValueBytes flags:u8 count atomicCommand... count script... after? attempt? wait?
 * atomicCommand    = isTransaction:flag (command | count command... count (key revision)...)
 * command = count bytes...
 * script  = sha1:bytes present:u8 source:bytes shardedDatabase:u8   (each if its bit is set; the last from feature level 8)
 * after   = partition index
 * attempt = gateway:fixed64 session sequence isRetry:flag
 * wait    = step:u8 requestId ticket
 * outcome = DONE count reply... acks publishedIndex isRetry:flag | NOT_SERVED problem text | UNKNOWN | SCRIPT_MISSING
 *         | BLOCKED ticket command isRetry:flag | WOKEN
 *         | RELEASED count reply... acks publishedIndex isRetry:flag term, from feature level 8
 * session    = version:u8 sequence isLast:flag hasPublished:flag count reply...
 * reply   = type:u8 (text | zigzag | bytes | flag | count reply... | nothing)
 * </pre>
 *
 * <p>An optional field is preceded by a flag. The type of a reply is its first byte in RESP3, or {@code 0} for a null
 * array. {@code v} precedes a reply for RESP2 and one for RESP3.
 */
public final class RedisCodecV1 {

    private static final int VERSION = 1;
    private static final int WRITES = 1;
    private static final int SPANS_PARTITIONS = 2;
    private static final int HAS_SOURCE = 1;
    private static final int HAS_NUMBERING = 2;
    private static final int SHARD = 1;
    private static final int FRAGMENT = 2;

    private static final int DONE = 1;
    private static final int NOT_SERVED = 2;
    private static final int UNKNOWN = 3;
    private static final int SCRIPT_MISSING = 4;
    private static final int BLOCKED = 5;
    private static final int WOKEN = 6;
    private static final int RELEASED = 7;
    private static final List<RedisBatch.Wait.Step> STEPS = List.of(RedisBatch.Wait.Step.values());
    private static final int MAX = WireLimits.MAX_FRAGMENTED_BYTES;

    private static final Bytes OK = Bytes.utf8("OK");

    private RedisCodecV1() {}

    static void writeRequest(ByteWriter writer, RedisBatch request) {
        writer.nonNegative(request.partitions());
        writer.nonNegative(request.database().code());
        writer.nonNegative(request.maxValueBytes());
        writer.u8((request.writes() ? WRITES : 0) | (request.spansPartitions() ? SPANS_PARTITIONS : 0));
        writer.list(request.atomicCommands(), RedisBatch.MAX_COMMANDS, RedisCodecV1::writeAtomicCommand);
        writer.list(request.scripts(), MAX, (out, script) -> {
            out.bytes(script.sha1(), MAX);
            out.u8((script.source().isPresent() ? HAS_SOURCE : 0)
                    | (script.numbering().isPresent() ? HAS_NUMBERING : 0));
            script.source().ifPresent(source -> out.bytes(source, MAX));
            script.numbering().ifPresent(numbering -> out.u8(numbering.sharded()));
        });
        writePredecessor(writer, request.after());
        writer.flag(request.attempt().isPresent());
        request.attempt().ifPresent(attempt -> {
            writer.fixed64(attempt.gateway());
            writer.nonNegative(attempt.session());
            writer.nonNegative(attempt.sequence());
            writer.flag(attempt.isRetry());
        });
        writer.flag(request.waiting().isPresent());
        request.waiting().ifPresent(wait -> {
            writer.u8(STEPS.indexOf(wait.step()));
            writer.nonNegative(wait.requestId());
            writer.nonNegative(wait.ticket());
        });
    }

    /** The partition is part of the enclosing forwarded request. */
    static RedisBatch readRequest(ByteReader reader, int partition) {
        int partitions = reader.nonNegativeInt();
        Database database = Codecs.readDatabase(reader);
        int maxValueBytes = reader.nonNegativeInt();
        int flags = reader.u8();
        boolean spans = (flags & SPANS_PARTITIONS) != 0;
        List<AtomicCommand> atomicCommands = readAtomicCommands(reader);
        if (!Partitioning.isValid(partitions)
                || atomicCommands.isEmpty()
                || flags > (WRITES | SPANS_PARTITIONS)
                || (spans && atomicCommands.size() > 1)) {
            throw reader.malformed("invalid Redis request");
        }
        return new RedisBatch(
                partition,
                partitions,
                database,
                maxValueBytes,
                (flags & WRITES) != 0,
                atomicCommands,
                reader.list(MAX, 1, RedisCodecV1::readScript),
                readPredecessor(reader),
                reader.flag()
                        ? Optional.of(new RedisBatch.Attempt(
                                reader.fixed64(), reader.nonNegativeInt(), reader.nonNegative(), reader.flag()))
                        : Optional.empty(),
                reader.flag() ? Optional.of(readWait(reader, atomicCommands)) : Optional.empty(),
                spans);
    }

    private static RedisBatch.Script readScript(ByteReader reader) {
        Bytes sha1 = reader.bytes(MAX);
        int present = reader.u8();
        if (present > (HAS_SOURCE | HAS_NUMBERING)) {
            throw reader.malformed("invalid script");
        }
        return new RedisBatch.Script(
                sha1,
                (present & HAS_SOURCE) != 0 ? Optional.of(reader.bytes(MAX)) : Optional.empty(),
                (present & HAS_NUMBERING) != 0 ? Optional.of(new Numbering(reader.u8())) : Optional.empty());
    }

    private static RedisBatch.Wait readWait(ByteReader reader, List<AtomicCommand> atomicCommands) {
        int step = reader.u8();
        if (step >= STEPS.size()
                || atomicCommands.size() > 1
                || atomicCommands.getFirst().isTransaction()) {
            throw reader.malformed("invalid blocking command");
        }
        return new RedisBatch.Wait(STEPS.get(step), reader.nonNegative(), reader.nonNegative());
    }

    private static void writeAtomicCommand(ByteWriter writer, AtomicCommand atomicCommand) {
        writer.flag(atomicCommand.isTransaction());
        if (atomicCommand instanceof Arguments command) {
            writeCommand(writer, command);
            return;
        }
        writer.list(atomicCommand.commands(), MAX, RedisCodecV1::writeCommand);
        writer.list(atomicCommand.watched().entrySet(), MAX, (_, watched) -> {
            KeyCodecV1.write(writer, watched.getKey());
            OutcomeCodecV1.writeRevision(writer, watched.getValue());
        });
    }

    private static List<AtomicCommand> readAtomicCommands(ByteReader reader) {
        AtomicCommand[] all = new AtomicCommand[reader.count(RedisBatch.MAX_COMMANDS, 1)];
        for (int index = 0; index < all.length; index++) {
            Bytes lastName = index > 0 && all[index - 1] instanceof Arguments last ? last.at(0) : Bytes.EMPTY;
            all[index] = reader.flag() ? readTransaction(reader) : readCommand(reader, lastName);
        }
        return Arrays.asList(all);
    }

    private static AtomicCommand readTransaction(ByteReader reader) {
        List<Arguments> commands = reader.list(MAX, 1, in -> readCommand(in, Bytes.EMPTY));
        Map<Bytes, Revision> watched = new LinkedHashMap<>();
        for (int left = reader.count(MAX, 1); left > 0; left--) {
            watched.put(KeyCodecV1.read(reader), OutcomeCodecV1.readRevision(reader));
        }
        return AtomicCommand.transaction(commands, watched);
    }

    private static void writeCommand(ByteWriter writer, Arguments command) {
        writer.count(command.count(), MAX);
        for (int index = 0; index < command.count(); index++) {
            writer.bytes(command.at(index), MAX);
        }
    }

    private static Arguments readCommand(ByteReader reader, Bytes likelyName) {
        int count = reader.count(MAX, 1);
        if (count == 0) {
            throw reader.malformed("empty command");
        }
        Bytes name = reader.skip(likelyName) ? likelyName : reader.shared(MAX);
        Bytes[] argv = new Bytes[count];
        for (int index = 0; index < count; index++) {
            argv[index] = index == 0 ? name : reader.shared(MAX);
        }
        return new Arguments(argv);
    }

    static void writePublication(ByteWriter writer, Publication publication) {
        writer.bytes(publication.channel(), MAX);
        writer.bytes(publication.message(), MAX);
        writer.u8((publication.isShard() ? SHARD : 0) | (publication.isFragment() ? FRAGMENT : 0));
        writePredecessor(writer, publication.after());
        if (publication.isFragment()) {
            writer.nonNegative(publication.offset());
            writer.nonNegative(publication.totalBytes());
        }
    }

    static Publication readPublication(ByteReader reader) {
        Bytes channel = reader.bytes(MAX);
        Bytes message = reader.bytes(MAX);
        int flags = reader.u8();
        Optional<Publication.Predecessor> after = readPredecessor(reader);
        boolean isFragment = (flags & FRAGMENT) != 0;
        int offset = isFragment ? reader.nonNegativeInt() : 0;
        int totalBytes = isFragment ? reader.nonNegativeInt() : message.length();
        if (flags > (SHARD | FRAGMENT)
                || offset > totalBytes - message.length()
                || (isFragment && totalBytes == message.length())) {
            throw reader.malformed("invalid message");
        }
        return new Publication(channel, message, (flags & SHARD) != 0, after, offset, totalBytes);
    }

    private static void writePredecessor(ByteWriter writer, Optional<Publication.Predecessor> after) {
        writer.flag(after.isPresent());
        if (after.isPresent()) {
            ClusterCodecV1.writePartition(writer, after.get().partition());
            writer.nonNegative(after.get().index());
        }
    }

    private static Optional<Publication.Predecessor> readPredecessor(ByteReader reader) {
        return reader.flag()
                ? Optional.of(new Publication.Predecessor(ClusterCodecV1.readPartition(reader), reader.nonNegative()))
                : Optional.empty();
    }

    static void writeOutcome(ByteWriter writer, RedisOutcome outcome) {
        switch (outcome) {
            case RedisOutcome.Done done -> {
                writer.u8(done.relaxedTerm() == 0 ? DONE : RELEASED);
                writer.list(done.replies(), MAX, RedisCodecV1::writeReply);
                writer.nonNegative(done.acks());
                writer.nonNegative(done.publishedIndex());
                writer.flag(done.isRetry());
                if (done.relaxedTerm() != 0) {
                    writer.nonNegative(done.relaxedTerm());
                }
            }
            case RedisOutcome.NotServed(Problem problem, String detail) -> {
                writer.u8(NOT_SERVED);
                OutcomeCodecV1.writeProblem(writer, problem);
                writer.text(detail, WireLimits.MAX_TEXT_BYTES);
            }
            case RedisOutcome.Unknown _ -> writer.u8(UNKNOWN);
            case RedisOutcome.ScriptMissing _ -> writer.u8(SCRIPT_MISSING);
            case RedisOutcome.Blocked blocked -> {
                writer.u8(BLOCKED);
                writer.nonNegative(blocked.ticket());
                writeCommand(writer, blocked.command());
                writer.flag(blocked.isRetry());
            }
            case RedisOutcome.Woken _ -> writer.u8(WOKEN);
        }
    }

    static RedisOutcome readOutcome(ByteReader reader) {
        int kind = reader.u8();
        return switch (kind) {
            case DONE, RELEASED ->
                new RedisOutcome.Done(
                        readReplies(reader, 0),
                        reader.nonNegativeInt(),
                        reader.nonNegative(),
                        reader.flag(),
                        kind == DONE ? 0 : reader.nonNegative(),
                        0);
            case NOT_SERVED ->
                new RedisOutcome.NotServed(OutcomeCodecV1.readProblem(reader), reader.text(WireLimits.MAX_TEXT_BYTES));
            case UNKNOWN -> new RedisOutcome.Unknown();
            case SCRIPT_MISSING -> new RedisOutcome.ScriptMissing();
            case BLOCKED ->
                new RedisOutcome.Blocked(reader.nonNegative(), readCommand(reader, Bytes.EMPTY), reader.flag());
            case WOKEN -> new RedisOutcome.Woken();
            default -> throw reader.unknown("Redis outcome kind", kind);
        };
    }

    public static Bytes encode(RetryRecord session) {
        ByteWriter writer = new ByteWriter(
                Reply.HEADER_BYTES + Integer.BYTES * session.replies().size(), MAX);
        writer.u8(VERSION);
        writer.nonNegative(session.sequence());
        writer.flag(session.isLast());
        writer.flag(session.hasPublished());
        writer.list(session.replies(), MAX, RedisCodecV1::writeReply);
        return writer.view();
    }

    /** Reads only the {@link RetryRecord#sequence}. */
    public static long retrySequence(Bytes encoded) {
        ByteReader reader = new ByteReader(encoded);
        reader.version("a slot record", VERSION);
        return reader.nonNegative();
    }

    public static RetryRecord decodeRetryRecord(Bytes encoded) {
        ByteReader reader = new ByteReader(encoded);
        reader.version("a slot record", VERSION);
        RetryRecord session =
                new RetryRecord(reader.nonNegative(), reader.flag(), reader.flag(), readReplies(reader, 0));
        reader.end();
        return session;
    }

    static void writeReply(ByteWriter writer, Reply reply) {
        switch (reply) {
            case Reply.Simple(String text) -> typed(writer, '+').text(text, MAX);
            case Reply.ErrorReply(String text) -> typed(writer, '-').text(text, MAX);
            case Reply.Verbatim(String text) -> typed(writer, '=').text(text, MAX);
            case Reply.DoubleReply(String text) -> typed(writer, ',').text(text, MAX);
            case Reply.BigNumber(String digits) -> typed(writer, '(').text(digits, MAX);
            case Reply.Int(long number) -> typed(writer, ':').zigzag(number);
            case Reply.Bulk(Bytes bytes) -> typed(writer, '$').bytes(bytes, MAX);
            case Reply.Bool(boolean value) -> typed(writer, '#').flag(value);
            case Reply.Null _ -> writer.u8('_');
            case Reply.NullArray _ -> writer.u8('0');
            case Reply.Array(var items) -> typed(writer, '*').list(items, MAX, RedisCodecV1::writeReply);
            case Reply.SetReply(var items) -> typed(writer, '~').list(items, MAX, RedisCodecV1::writeReply);
            case Reply.Push(var items) -> typed(writer, '>').list(items, MAX, RedisCodecV1::writeReply);
            case Reply.MapReply(var items) -> writePairs(typed(writer, '%'), items);
            case Reply.PairArray(var items) -> writePairs(typed(writer, 't'), items);
            case Reply.NestedMap(var items) -> writePairs(typed(writer, 'g'), items);
            case Reply.Versioned(Reply resp2, Reply resp3) -> {
                writeReply(typed(writer, 'v'), resp2);
                writeReply(writer, resp3);
            }
        }
    }

    private static void writePairs(ByteWriter writer, List<Map.Entry<Reply, Reply>> pairs) {
        writer.list(pairs, MAX, (_, pair) -> {
            writeReply(writer, pair.getKey());
            writeReply(writer, pair.getValue());
        });
    }

    private static List<Map.Entry<Reply, Reply>> readPairs(ByteReader reader, int depth) {
        return reader.list(MAX, 2, _ -> Map.entry(readReply(reader, depth), readReply(reader, depth)));
    }

    private static ByteWriter typed(ByteWriter writer, char type) {
        writer.u8(type);
        return writer;
    }

    private static List<Reply> readReplies(ByteReader reader, int depth) {
        return reader.list(MAX, 1, _ -> readReply(reader, depth));
    }

    static Reply readReply(ByteReader reader, int depth) {
        if (depth > Reply.MAX_DEPTH) {
            throw reader.malformed("a reply is nested too deeply");
        }
        int type = reader.u8();
        return switch (type) {
            case '+' -> reader.skip(OK) ? Reply.OK : new Reply.Simple(reader.text(MAX));
            case '-' -> new Reply.ErrorReply(reader.text(MAX));
            case '=' -> new Reply.Verbatim(reader.text(MAX));
            case ',' -> new Reply.DoubleReply(reader.text(MAX));
            case '(' -> new Reply.BigNumber(reader.text(MAX));
            case ':' -> new Reply.Int(reader.zigzag());
            case '$' -> new Reply.Bulk(reader.shared(MAX));
            case '#' -> new Reply.Bool(reader.flag());
            case '_' -> Reply.NULL;
            case '0' -> new Reply.NullArray();
            case '*' -> new Reply.Array(readReplies(reader, depth + 1));
            case '~' -> new Reply.SetReply(readReplies(reader, depth + 1));
            case '>' -> new Reply.Push(readReplies(reader, depth + 1));
            case '%' -> new Reply.MapReply(readPairs(reader, depth + 1));
            case 't' -> new Reply.PairArray(readPairs(reader, depth + 1));
            case 'g' -> new Reply.NestedMap(readPairs(reader, depth + 1));
            case 'v' -> new Reply.Versioned(readReply(reader, depth + 1), readReply(reader, depth + 1));
            default -> throw reader.unknown("reply type", type);
        };
    }
}
