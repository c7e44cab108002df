package io.quorate.redis;

import io.quorate.api.Bytes;
import io.quorate.core.key.Database;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandEngine;
import io.quorate.core.redis.CommandEngine.Reads;
import io.quorate.core.redis.SpaceUse;
import io.quorate.redis.command.CommandFamily;
import io.quorate.redis.command.CommandSpec;
import io.quorate.redis.command.ValueCondition;
import io.quorate.redis.key.CopyCommands;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** What a row of the command table declares to the core. */
record CommandSignature(CommandSpec<?> spec) implements CommandEngine.Signature {
    @Override
    public List<Bytes> keys(Arguments command) {
        return spec.keys(command);
    }

    @Override
    public Optional<Bytes> foreignKey(Arguments command, Database database) {
        return CopyCommands.foreignKey(spec, command, database);
    }

    @Override
    public int destination() {
        return spec.destination();
    }

    @Override
    public boolean mayWrite() {
        return spec.mayWrite();
    }

    @Override
    public boolean mayAdd(Arguments command) {
        return spec.spaceUse(command).mayAdd() || spec.family() == CommandFamily.SCRIPT;
    }

    @Override
    public Reads reads(Arguments command) {
        return switch (spec.name()) {
            case "MSET" -> Reads.NOTHING;
            case "SETEX", "PSETEX", "SETNX", "MSETNX", "MSETEX", "DEL", "UNLINK", "EXISTS", "TOUCH", "WATCH" ->
                Reads.VERSIONS;
            case "SET" ->
                IntStream.range(3, command.count())
                                .anyMatch(index -> command.keyword(index).equals("GET")
                                        || ValueCondition.named(command.keyword(index))
                                                .isPresent())
                        ? Reads.VALUES
                        : Reads.VERSIONS;
            case "SORT", "SORT_RO", "EVALSHA", "EVALSHA_RO", "FT.DROP", "FT.DROPINDEX" -> Reads.UNDECLARED_KEYS;
            default -> Reads.VALUES;
        };
    }

    @Override
    public boolean addsElements(Arguments command) {
        return usesCollections() && spec.spaceUse() == SpaceUse.ADDS && spec.firstKey() == 1 && spec.hasOneKey(command);
    }

    @Override
    public boolean usesCollections() {
        return spec.family().usesCollections();
    }

    @Override
    public boolean isComplex() {
        return usesCollections() || spec.name().equals("DUMP") || spec.name().startsWith("RESTORE");
    }
}
