package io.quorate.redis.search;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.redis.json.JsonPath;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A field of an index's schema.
 *
 * @param identifier the field of a hash, or the path in a document
 * @param name what queries call it: the name after {@code AS}, or else the identifier
 */
public record SchemaField(Bytes identifier, Bytes name, FieldType type, Set<Flag> flags) {

    /** In the order of {@code FT.INFO}. */
    public enum Flag {
        CASESENSITIVE,
        SORTABLE,
        UNF,
        NOSTEM,
        NOINDEX,
        WITHSUFFIXTRIE,
        INDEXEMPTY,
        INDEXMISSING
    }

    /** The flags that follow the options of the type, in the order that Redis requires. */
    private static final List<Flag> LAST_FLAGS = List.of(Flag.SORTABLE, Flag.UNF, Flag.NOINDEX);

    private static final List<Flag> COMMON_FLAGS = List.of(Flag.SORTABLE, Flag.NOINDEX, Flag.INDEXMISSING);
    private static final List<Flag> TEXT_FLAGS = List.of(Flag.NOSTEM, Flag.WITHSUFFIXTRIE, Flag.INDEXEMPTY);
    private static final List<Flag> TAG_FLAGS = List.of(Flag.CASESENSITIVE, Flag.WITHSUFFIXTRIE, Flag.INDEXEMPTY);

    private static final List<String> AFTER_IDENTIFIER = List.of("AS", "TEXT", "TAG", "NUMERIC", "GEO", "VECTOR");

    private static final double MAX_WEIGHT = 1e9;

    public boolean has(Flag flag) {
        return flags.contains(flag);
    }

    static SchemaField read(OptionReader options, boolean isJson) throws CommandException {
        Bytes identifier = options.next("SCHEMA");
        Bytes name = options.accept("AS") ? options.next("AS") : identifier;
        FieldType type = readType(options, Errors.abbreviate(name), isJson);
        List<Flag> ownFlags =
                type instanceof FieldType.Text ? TEXT_FLAGS : type instanceof FieldType.Tag ? TAG_FLAGS : List.of();
        Set<Flag> flags = EnumSet.noneOf(Flag.class);
        while (options.hasNext()) {
            // A field may be called "weight". No option has a value that could follow the name of a field.
            boolean mayHaveValue = AFTER_IDENTIFIER.stream().noneMatch(keyword -> options.isAhead(1, keyword));
            if (mayHaveValue && type instanceof FieldType.Text && options.accept("PHONETIC")) {
                throw OptionReader.unsupported("PHONETIC");
            } else if (mayHaveValue && type instanceof FieldType.Text && options.accept("WEIGHT")) {
                type = new FieldType.Text(weight(options));
            } else if (mayHaveValue && type instanceof FieldType.Tag && options.accept("SEPARATOR")) {
                type = new FieldType.Tag(separator(options));
            } else if (flags.contains(Flag.SORTABLE) && options.accept("UNF")) {
                flags.add(Flag.UNF);
            } else {
                Optional<Flag> flag = options.accept(ownFlags).or(() -> options.accept(COMMON_FLAGS));
                if (flag.isEmpty()) {
                    break;
                }
                flags.add(flag.get());
            }
        }
        if (flags.contains(Flag.SORTABLE)
                && (type instanceof FieldType.Numeric || flags.contains(Flag.CASESENSITIVE))) {
            flags.add(Flag.UNF);
        }
        if (flags.contains(Flag.NOINDEX) && flags.contains(Flag.INDEXMISSING)) {
            throw new CommandException("'Field `" + Errors.abbreviate(name)
                    + "` cannot be defined with both `NOINDEX` and `INDEXMISSING`");
        }
        if (isJson) {
            JsonPath.parse(identifier);
        }
        return new SchemaField(identifier, name, type, Collections.unmodifiableSet(flags));
    }

    private static FieldType readType(OptionReader options, String name, boolean isJson) throws CommandException {
        options.refuse("GEOSHAPE");
        if (options.accept("TEXT")) {
            return new FieldType.Text(1);
        } else if (options.accept("TAG")) {
            return new FieldType.Tag(Bytes.utf8(isJson ? "" : ","));
        } else if (options.accept("NUMERIC")) {
            return new FieldType.Numeric();
        } else if (options.accept("GEO")) {
            return new FieldType.Geo();
        } else if (options.accept("VECTOR")) {
            return FieldType.Vector.read(options);
        }
        throw new CommandException(
                options.hasNext()
                        ? "Invalid field type for field `" + name + "`"
                        : "Field `" + name + "` does not have a type");
    }

    private static double weight(OptionReader options) throws CommandException {
        double weight = options.number("weight");
        if (weight < 0 || weight > MAX_WEIGHT) {
            throw OptionReader.bad("weight", "Value is outside acceptable bounds");
        }
        return weight;
    }

    private static Bytes separator(OptionReader options) throws CommandException {
        Bytes separator = options.next("SEPARATOR");
        if (separator.length() != 1) {
            throw new CommandException(
                    "Tag separator must be a single character. Got `" + Errors.abbreviate(separator) + "`");
        }
        return separator;
    }

    void appendTo(List<Bytes> command) {
        command.add(identifier);
        if (!name.equals(identifier)) {
            command.addAll(List.of(Bytes.utf8("AS"), name));
        }
        command.add(Bytes.utf8(type.keyword()));
        command.addAll(type.options());
        Stream.concat(
                        flags.stream().filter(flag -> !LAST_FLAGS.contains(flag)),
                        LAST_FLAGS.stream().filter(flags::contains))
                .forEach(flag -> command.add(Bytes.utf8(flag.name())));
    }
}
