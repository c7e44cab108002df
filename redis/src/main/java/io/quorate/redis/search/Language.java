package io.quorate.redis.search;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The languages in which text can be indexed. */
public enum Language {
    ARABIC,
    ARMENIAN,
    BASQUE,
    CATALAN,
    CHINESE,
    DANISH,
    DUTCH,
    ENGLISH,
    FINNISH,
    FRENCH,
    GERMAN,
    GREEK,
    HINDI,
    HUNGARIAN,
    INDONESIAN,
    IRISH,
    ITALIAN,
    LITHUANIAN,
    NEPALI,
    NORWEGIAN,
    PORTUGUESE,
    ROMANIAN,
    RUSSIAN,
    SERBIAN,
    SPANISH,
    SWEDISH,
    TAMIL,
    TURKISH,
    YIDDISH;

    public static Optional<Language> named(Bytes name) {
        return new OptionReader(List.of(name)).accept(List.of(values()));
    }

    /** @param error the message for an unknown language */
    public static Language read(OptionReader options, String error) throws CommandException {
        return named(options.next("LANGUAGE")).orElseThrow(() -> new CommandException(error));
    }

    String lowerCaseName() {
        return name().toLowerCase(Locale.ROOT);
    }
}
