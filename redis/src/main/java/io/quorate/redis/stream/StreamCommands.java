package io.quorate.redis.stream;

import static io.quorate.redis.command.CommandFamily.STREAM;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.SpaceUse;
import io.quorate.redis.command.CommandSpec;
import java.util.List;

/** The table of the commands on streams, and the commands that concern only their entries. */
public final class StreamCommands {

    private StreamCommands() {}

    public static List<CommandSpec<LeaderCommand>> all() {
        return List.of(
                STREAM.writes("XADD", -5, "Appends an entry to a stream.", StreamCommands::add),
                STREAM.removes("XTRIM", -4, "Removes the oldest entries of a stream.", StreamCommands::trim),
                STREAM.removes("XDEL", -3, "Removes entries from a stream.", StreamCommands::delete),
                STREAM.removes("XDELEX", -5, "Removes entries, with a policy for consumer groups.", Deletion::delete),
                STREAM.writes("XSETID", -3, "Sets the last ID and the counters of a stream.", StreamCommands::reset),
                STREAM.reads("XLEN", 2, "Returns the number of entries in a stream.", StreamCommands::length),
                STREAM.reads("XRANGE", -4, "Returns the entries in a range of IDs.", range(false)),
                STREAM.reads("XREVRANGE", -4, "Returns the entries in a range of IDs, newest first.", range(true)),
                STREAM.reads("XREAD", -4, "Returns the entries of streams after given IDs.", ReadCommands::read)
                        .withKeys(0, 0, 0)
                        .withFlags(CommandSpec.READONLY, CommandSpec.BLOCKING)
                        .withMovableKeys(ReadRequest::keysOf),
                STREAM.rearranges("XREADGROUP", -7, "Delivers entries to a consumer of a group.", ReadCommands::read)
                        .withKeys(0, 0, 0)
                        .withFlags(CommandSpec.WRITE, CommandSpec.BLOCKING)
                        .withMovableKeys(ReadRequest::keysOf),
                STREAM.writes("XGROUP", -2, "Manages the consumer groups of a stream.", GroupCommands::run)
                        .with(SpaceUse.CONSUMES)
                        .withKeys(2, 2, 1),
                STREAM.removes("XACK", -4, "Acknowledges pending entries.", PendingCommands::acknowledge),
                STREAM.removes("XACKDEL", -6, "Acknowledges and removes entries.", Deletion::acknowledgeAndDelete),
                STREAM.rearranges(
                        "XNACK", -7, "Releases pending entries for other consumers.", PendingCommands::release),
                STREAM.reads("XPENDING", -3, "Returns the pending entries of a group.", PendingCommands::pending),
                STREAM.rearranges("XCLAIM", -6, "Assigns pending entries to a consumer.", Claim::claim),
                STREAM.rearranges("XAUTOCLAIM", -6, "Assigns idle pending entries to a consumer.", Claim::autoClaim),
                STREAM.reads("XINFO", -2, "Describes a stream, its groups or their consumers.", InfoCommands::run)
                        .withKeys(2, 2, 1));
    }

    private static Reply add(Arguments arguments, Keyspace keyspace) throws CommandException {
        AddOptions options = new AddOptions(arguments, true);
        Bytes given = options.end() < arguments.count() ? arguments.at(options.end()) : Bytes.utf8("*");
        int length = given.length();
        boolean isAutomatic = StreamId.is(given, '*');
        boolean lacksSequence = length > 2 && given.at(length - 2) == '-' && given.at(length - 1) == '*';
        StreamId id = isAutomatic
                ? new StreamId(keyspace.nowMillis(), 0)
                : StreamId.parse(lacksSequence ? withSequenceZero(given) : given);
        options.check(true);
        int argumentCount = arguments.count() - options.end() - 1;
        if (argumentCount < 2 || argumentCount % 2 != 0) {
            throw Errors.arity("xadd");
        }
        if (!isAutomatic && !lacksSequence && id.equals(StreamId.MIN)) {
            throw new CommandException("ERR The ID specified in XADD must be greater than 0-0");
        }
        StoredStream stream = StoredStream.open(keyspace, arguments.at(1));
        if (!stream.exists() && !options.mayCreate()) {
            return Reply.NULL;
        }
        StreamId next = stream.lastId()
                .next()
                .orElseThrow(() -> new CommandException(
                        "ERR The stream has exhausted the last possible ID, unable to add more items"));
        if (next.isAfter(id)) {
            if (!isAutomatic && !(lacksSequence && id.millis() == next.millis())) {
                throw new CommandException(
                        "ERR The ID specified in XADD is equal or smaller than the target stream top item");
            }
            id = next;
        }
        stream.append(id, arguments.from(options.end() + 1));
        options.trim(stream);
        stream.save();
        return id.reply();
    }

    private static Bytes withSequenceZero(Bytes given) {
        byte[] text = given.toArray();
        text[text.length - 1] = '0';
        return Bytes.wrap(text);
    }

    private static Reply trim(Arguments arguments, Keyspace keyspace) throws CommandException {
        AddOptions options = new AddOptions(arguments, false);
        options.check(false);
        StoredStream stream = StoredStream.open(keyspace, arguments.at(1));
        long removed = options.trim(stream);
        stream.save();
        return new Reply.Int(removed);
    }

    public static Reply delete(Arguments arguments, Keyspace keyspace) throws CommandException {
        StoredStream stream = StoredStream.open(keyspace, arguments.at(1));
        long removed = stream.exists() ? stream.delete(StreamId.parseAll(arguments.from(2))) : 0;
        stream.save();
        return new Reply.Int(removed);
    }

    private static Reply reset(Arguments arguments, Keyspace keyspace) throws CommandException {
        StreamId id = StreamId.parse(arguments.at(2));
        StreamId maxDeleted = StreamId.MIN;
        long added = StoredStream.UNKNOWN;
        for (int index = 3; index < arguments.count(); index += 2) {
            switch (index + 1 < arguments.count() ? arguments.keyword(index) : "") {
                case "ENTRIESADDED" ->
                    added = arguments.integerAtLeast(index + 1, 0, "ERR entries_added must be positive");
                case "MAXDELETEDID" -> {
                    maxDeleted = StreamId.parse(arguments.at(index + 1));
                    rejectIf(maxDeleted.isAfter(id), "ID", "the provided max_deleted_entry_id");
                }
                default -> throw Errors.syntax();
            }
        }
        StoredStream stream = StoredStream.openExisting(keyspace, arguments.at(1));
        rejectIf(stream.maxDeletedId().isAfter(id), "ID", "current max_deleted_entry_id");
        rejectIf(!stream.after(id, 1).isEmpty(), "ID", "the target stream top item");
        rejectIf(added >= 0 && added < stream.length(), "entries_added", "the target stream length");
        stream.reset(
                id,
                maxDeleted.equals(StreamId.MIN) ? stream.maxDeletedId() : maxDeleted,
                added < 0 ? stream.entriesAdded() : added);
        stream.save();
        return Reply.OK;
    }

    private static void rejectIf(boolean isSmaller, String argument, String bound) throws CommandException {
        if (isSmaller) {
            throw new CommandException("ERR The " + argument + " specified in XSETID is smaller than " + bound);
        }
    }

    private static Reply length(Arguments arguments, Keyspace keyspace) throws CommandException {
        return new Reply.Int(StoredStream.open(keyspace, arguments.at(1)).length());
    }

    private static LeaderCommand range(boolean isReverse) {
        return (arguments, keyspace) -> {
            StreamId start = StreamId.parseStart(arguments.at(isReverse ? 3 : 2));
            StreamId end = StreamId.parseEnd(arguments.at(isReverse ? 2 : 3));
            long limit = Long.MAX_VALUE;
            for (int index = 4; index < arguments.count(); index += 2) {
                if (!arguments.keyword(index).equals("COUNT") || index + 1 == arguments.count()) {
                    throw Errors.syntax();
                }
                limit = Math.max(0, arguments.integer(index + 1));
            }
            StoredStream stream = StoredStream.open(keyspace, arguments.at(1));
            if (limit == 0 && stream.exists()) {
                return new Reply.NullArray();
            }
            return Reply.array(
                    isReverse ? stream.reverseRange(start, end, limit) : stream.range(start, end, limit),
                    StoredStream.Entry::reply);
        };
    }
}
