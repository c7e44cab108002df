package io.quorate.redis.stream;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.Reply;
import java.util.Optional;

/** The subcommands of XGROUP. */
final class GroupCommands {

    private static final String HELP = """
        XGROUP <subcommand> [<arg> ...]. Subcommands are:
        CREATE <key> <group> <id|$> [MKSTREAM] [ENTRIESREAD <count>]
            Creates a group that delivers the entries after the ID. MKSTREAM creates a missing stream.
        SETID <key> <group> <id|$> [ENTRIESREAD <count>]
            Sets the ID after which the group delivers entries.
        DESTROY <key> <group>
            Removes a group with its consumers and pending entries.
        CREATECONSUMER <key> <group> <consumer>
            Adds a consumer to a group.
        DELCONSUMER <key> <group> <consumer>
            Removes a consumer with its pending entries.
        HELP
            Prints this help.
        """;

    private GroupCommands() {}

    static Reply run(Arguments arguments, Keyspace keyspace) throws CommandException {
        String subcommand = arguments.keyword(1);
        int arity = switch (subcommand) {
            case "CREATE", "SETID" -> -5;
            case "CREATECONSUMER", "DELCONSUMER" -> 5;
            case "DESTROY" -> 4;
            case "HELP" -> 2;
            default -> throw Errors.subcommand("XGROUP", arguments.at(1));
        };
        Replies.checkSubcommandArity(arguments, arity);
        if (subcommand.equals("HELP")) {
            return Replies.help(HELP);
        }
        boolean mayCreate = false;
        long entriesRead = StoredStream.UNKNOWN;
        for (int index = 5; index < arguments.count(); index++) {
            if (subcommand.equals("CREATE") && arguments.keyword(index).equals("MKSTREAM")) {
                mayCreate = true;
            } else if (arguments.keyword(index).equals("ENTRIESREAD") && index + 1 < arguments.count()) {
                entriesRead = arguments.integerAtLeast(
                        ++index, StoredStream.UNKNOWN, "ERR value for ENTRIESREAD must be positive or -1");
            } else {
                throw Replies.subcommandSyntax(arguments);
            }
        }
        StoredStream stream = StoredStream.open(keyspace, arguments.at(2));
        if (!stream.exists() && !mayCreate) {
            throw new CommandException("ERR The XGROUP subcommand requires the key to exist. Note that for CREATE you"
                    + " may want to use the MKSTREAM option to create an empty stream automatically.");
        }
        Optional<ConsumerGroup> group = ConsumerGroup.find(stream, arguments.at(3));
        Reply reply = switch (subcommand) {
            case "CREATE" -> create(arguments, stream, group.isPresent(), entriesRead);
            case "DESTROY" -> {
                group.ifPresent(ConsumerGroup::destroy);
                yield Reply.flag(group.isPresent());
            }
            default -> change(arguments, stream, group.orElseThrow(() -> Replies.noGroup(arguments)), entriesRead);
        };
        stream.save();
        return reply;
    }

    private static Reply create(Arguments arguments, StoredStream stream, boolean exists, long entriesRead)
            throws CommandException {
        if (arguments.count() > 8) {
            throw Replies.subcommandSyntax(arguments);
        }
        StreamId id = StreamId.is(arguments.at(4), '$') ? stream.lastId() : StreamId.parse(arguments.at(4));
        if (exists) {
            throw new CommandException("BUSYGROUP Consumer Group name already exists");
        }
        ConsumerGroup.checkName(arguments.at(3));
        ConsumerGroup.create(stream, arguments.at(3)).moveTo(id, entriesRead);
        stream.markChanged("xgroup-create");
        return Reply.OK;
    }

    private static Reply change(Arguments arguments, StoredStream stream, ConsumerGroup group, long entriesRead)
            throws CommandException {
        Bytes operand = arguments.at(4);
        return switch (arguments.keyword(1)) {
            case "SETID" -> {
                if (arguments.count() > 7) {
                    throw Replies.subcommandSyntax(arguments);
                }
                group.moveTo(
                        StreamId.is(operand, '$') ? stream.lastId() : StreamId.parseBound(operand, 0), entriesRead);
                stream.markChanged("xgroup-setid");
                yield Reply.OK;
            }
            case "CREATECONSUMER" -> {
                ConsumerGroup.checkName(operand);
                boolean isNew = group.consumer(operand).isEmpty();
                if (isNew) {
                    group.touch(operand, false);
                }
                yield Reply.flag(isNew);
            }
            default -> new Reply.Int(group.removeConsumer(operand));
        };
    }
}
