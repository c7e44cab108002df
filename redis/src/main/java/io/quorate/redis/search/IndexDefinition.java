package io.quorate.redis.search;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.redis.collection.Scores;
import io.quorate.redis.expression.Expression;
import io.quorate.redis.json.JsonPath;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What {@code FT.CREATE} and {@code FT.ALTER} say about an index.
 *
 * @param prefixes never empty; the empty prefix covers all keys
 * @param filter the expression that a key must satisfy to be indexed
 * @param score the score of a document that has none in its {@code scoreField}
 * @param stopWords empty for the default list
 */
public record IndexDefinition(
        Bytes name,
        boolean isJson,
        List<Bytes> prefixes,
        Optional<Bytes> filter,
        Language language,
        Optional<Bytes> languageField,
        double score,
        Optional<Bytes> scoreField,
        Optional<List<Bytes>> stopWords,
        Set<Hint> hints,
        List<SchemaField> fields) {

    /** Options with which Redis saves memory by giving up features. They are reported, and the features stay available. */
    public enum Hint {
        NOFREQS,
        NOFIELDS,
        NOOFFSETS,
        NOHL,
        MAXTEXTFIELDS
    }

    /** The limits of Redis. */
    public static final int MAX_FIELDS = 1_024;

    public static final int MAX_TEXT_FIELDS = 128;

    private static final int MAX_STOP_WORDS = 1_024;

    /** Parses {@code FT.CREATE}. */
    public static IndexDefinition parse(Arguments create) throws CommandException {
        if (create.count() < 5) {
            throw Errors.arity("FT.CREATE");
        }
        OptionReader options = new OptionReader(create.from(2));
        boolean isJson = false;
        List<Bytes> prefixes = List.of();
        Optional<Bytes> filter = Optional.empty();
        Language language = Language.ENGLISH;
        Optional<Bytes> languageField = Optional.empty();
        double score = 1;
        Optional<Bytes> scoreField = Optional.empty();
        Optional<List<Bytes>> stopWords = Optional.empty();
        Set<Hint> hints = EnumSet.noneOf(Hint.class);
        while (!options.accept("SCHEMA")) {
            if (options.accept("ON")) {
                isJson = readIsJson(options);
            } else if (options.accept("PREFIX")) {
                prefixes = options.counted("PREFIX");
            } else if (options.accept("FILTER")) {
                filter = Optional.of(options.next("FILTER"));
                Expression.parse(filter.get());
            } else if (options.accept("LANGUAGE")) {
                language = Language.read(options, "Invalid language");
            } else if (options.accept("LANGUAGE_FIELD")) {
                languageField = Optional.of(options.next("LANGUAGE_FIELD"));
            } else if (options.accept("SCORE")) {
                score = OptionReader.number(options.next("SCORE"));
            } else if (options.accept("SCORE_FIELD")) {
                scoreField = Optional.of(options.next("SCORE_FIELD"));
            } else if (options.accept("STOPWORDS")) {
                stopWords = Optional.of(List.copyOf(options.counted("STOPWORDS")));
            } else {
                readHint(options, hints);
            }
        }
        prefixes = prefixes.isEmpty() ? List.of(Bytes.EMPTY) : List.copyOf(prefixes);
        IndexDefinition definition = new IndexDefinition(
                create.at(1),
                isJson,
                prefixes,
                filter,
                language,
                languageField,
                score,
                scoreField,
                stopWords,
                Collections.unmodifiableSet(hints),
                readFields(options, isJson));
        definition.check();
        return definition;
    }

    private static boolean readIsJson(OptionReader options) throws CommandException {
        boolean isJson = options.accept("JSON");
        if (!isJson && !options.accept("HASH")) {
            throw new CommandException("Invalid rule type");
        }
        return isJson;
    }

    private static void readHint(OptionReader options, Set<Hint> hints) throws CommandException {
        options.refuse("TEMPORARY", "SKIPINITIALSCAN", "PAYLOAD_FIELD");
        Optional<Hint> hint = options.accept(List.of(Hint.values()));
        if (hint.isPresent()) {
            hints.add(hint.get());
        } else if (options.accept("INDEXALL")) {
            if (!options.accept("ENABLE") && !options.accept("DISABLE")) {
                throw new CommandException("Invalid argument for `INDEXALL`, use ENABLE/DISABLE");
            }
        } else {
            throw new CommandException(
                    options.hasNext()
                            ? "Unknown argument `" + Errors.abbreviate(options.next("")) + "`"
                            : "No schema found");
        }
    }

    /** Applies {@code FT.ALTER}, which appends fields. */
    public IndexDefinition alter(Arguments alter) throws CommandException {
        if (alter.count() < 5) {
            throw Errors.arity("FT.ALTER");
        }
        OptionReader options = new OptionReader(alter.from(2));
        options.refuse("SKIPINITIALSCAN");
        if (!options.accept("SCHEMA")) {
            throw new CommandException("ALTER must be followed by SCHEMA");
        }
        if (!options.accept("ADD")) {
            throw new CommandException("Unknown action passed to ALTER SCHEMA");
        }
        List<Bytes> command = new ArrayList<>(toCommand().argv());
        command.addAll(alter.from(4));
        IndexDefinition altered = parse(new Arguments(command));
        if (altered.fields.size() == fields.size() || !altered.fields.containsAll(fields)) {
            throw new CommandException("Invalid field name `" + Errors.abbreviate(alter.at(4)) + "`");
        }
        return altered;
    }

    private static List<SchemaField> readFields(OptionReader options, boolean isJson) throws CommandException {
        if (!options.hasNext()) {
            throw new CommandException("Fields arguments are missing");
        }
        List<SchemaField> all = new ArrayList<>();
        while (options.hasNext()) {
            SchemaField added = SchemaField.read(options, isJson);
            if (all.stream().anyMatch(field -> field.name().equals(added.name()))) {
                throw new CommandException("Duplicate field in schema - " + Errors.abbreviate(added.name()));
            }
            if (all.size() == MAX_FIELDS) {
                throw new CommandException("Schema is limited to " + MAX_FIELDS + " fields");
            }
            all.add(added);
        }
        return List.copyOf(all);
    }

    private void check() throws CommandException {
        if (fields.stream()
                        .filter(field -> field.type() instanceof FieldType.Text)
                        .count()
                > MAX_TEXT_FIELDS) {
            throw new CommandException("Schema is limited to " + MAX_TEXT_FIELDS + " TEXT fields");
        }
        if (!(score >= 0 && score <= 1)) {
            throw new CommandException("Invalid score");
        }
        if (stopWords.orElse(List.of()).size() > MAX_STOP_WORDS) {
            throw OptionReader.bad("STOPWORDS", "The list is limited to " + MAX_STOP_WORDS + " words");
        }
        for (Optional<Bytes> path : List.of(languageField, scoreField)) {
            if (isJson && path.isPresent()) {
                JsonPath.parse(path.get());
            }
        }
    }

    /** Returns the field that queries call by this name. */
    public Optional<SchemaField> field(Bytes name) {
        for (SchemaField field : fields) {
            if (field.name().equals(name)) {
                return Optional.of(field);
            }
        }
        return Optional.empty();
    }

    /** Returns an {@code FT.CREATE} that parses to an equal definition, and that Redis accepts too. */
    public Arguments toCommand() {
        List<Bytes> command = new ArrayList<>(List.of(Bytes.utf8("FT.CREATE"), name));
        append(command, "ON", Bytes.utf8(isJson ? "JSON" : "HASH"));
        appendCounted(command, "PREFIX", prefixes);
        filter.ifPresent(given -> append(command, "FILTER", given));
        append(command, "LANGUAGE", Bytes.utf8(language.lowerCaseName()));
        languageField.ifPresent(given -> append(command, "LANGUAGE_FIELD", given));
        append(command, "SCORE", Bytes.utf8(Scores.format(score)));
        scoreField.ifPresent(given -> append(command, "SCORE_FIELD", given));
        hints.forEach(hint -> command.add(Bytes.utf8(hint.name())));
        stopWords.ifPresent(given -> appendCounted(command, "STOPWORDS", given));
        command.add(Bytes.utf8("SCHEMA"));
        fields.forEach(field -> field.appendTo(command));
        return new Arguments(command);
    }

    private static void append(List<Bytes> command, String option, Bytes value) {
        command.add(Bytes.utf8(option));
        command.add(value);
    }

    private static void appendCounted(List<Bytes> command, String option, List<Bytes> values) {
        append(command, option, Bytes.utf8(Integer.toString(values.size())));
        command.addAll(values);
    }
}
