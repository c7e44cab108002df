package io.quorate.node.config;

import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * The settings of one process as text, each of which is valid. The precedence is flag, environment variable, file, default.
 * {@link NodeConfig} gives them their meaning.
 */
public final class Settings {
    private final Role role;
    private final Map<Setting, Given> given;

    /**
     * An explicitly set value.
     *
     * @param source its origin, for messages: "from the environment"
     */
    record Given(String value, String source) {}

    private Settings(Role role, Map<Setting, Given> given) {
        this.role = role;
        this.given = given;
    }

    /**
     * Resolves and validates every setting of the role. An empty value counts as unset, and environment variables that
     * are not settings are ignored.
     *
     * @throws InvalidSettingsException if a value is invalid or two values conflict
     */
    public static Settings of(
            Role role, Map<Setting, String> flags, Map<String, String> environment, PropertiesFile file)
            throws InvalidSettingsException {
        EnumMap<Setting, Given> given = new EnumMap<>(Setting.class);
        for (Setting setting : Setting.of(role)) {
            Optional<Given> value = firstOf(setting, flags, environment, file);
            if (value.isPresent()) {
                check(setting, value.get());
                given.put(setting, value.get());
            }
        }
        Settings settings = new Settings(role, given);
        CrossChecks.check(role, settings);
        return settings;
    }

    /** Returns the settings of a process that has only flags. */
    public static Settings of(Role role, Map<Setting, String> flags) throws InvalidSettingsException {
        return of(role, flags, Map.of(), PropertiesFile.NONE);
    }

    private static Optional<Given> firstOf(
            Setting setting, Map<Setting, String> flags, Map<String, String> environment, PropertiesFile file) {
        return given(flags.get(setting), "from " + setting.flag())
                .or(() -> given(environment.get(setting.variable()), "from the environment"))
                .or(() -> given(file.values().get(setting), "from " + file.name()));
    }

    private static Optional<Given> given(@Nullable String value, String source) {
        return Optional.ofNullable(value)
                .map(String::strip)
                .filter(text -> !text.isEmpty())
                .map(text -> new Given(text, source));
    }

    private static void check(Setting setting, Given given) throws InvalidSettingsException {
        if (!setting.type().accepts(given.value())) {
            String instead = setting.defaultValue().isEmpty() ? "" : " The default is " + setting.defaultValue() + ".";
            throw new InvalidSettingsException(setting.variable() + " is '" + given.value() + "' (" + given.source()
                    + "): it must be " + setting.type().expected() + "." + instead);
        }
    }

    public Role role() {
        return role;
    }

    /** Whether the setting was set explicitly. */
    public boolean isGiven(Setting setting) {
        return given.containsKey(setting);
    }

    /** Returns the explicitly set value, ignoring the default. */
    public Optional<String> given(Setting setting) {
        return Optional.ofNullable(given.get(setting)).map(Given::value);
    }

    public Optional<Integer> givenNumber(Setting setting) {
        return given(setting).map(Integer::valueOf);
    }

    public String text(Setting setting) {
        return given(setting).orElse(setting.defaultValue());
    }

    /** Returns the value in lower case. */
    public String lowerCase(Setting setting) {
        return text(setting).toLowerCase(Locale.ROOT);
    }

    public boolean isTrue(Setting setting) {
        return SettingType.isTrue(text(setting));
    }

    public Optional<Long> givenBytes(Setting setting) {
        return given(setting).map(SettingType::bytes);
    }

    Optional<Boolean> givenBoolean(Setting setting) {
        return given(setting).map(SettingType::isTrue);
    }

    Optional<Path> path(Setting setting) {
        return given(setting).map(Path::of);
    }

    <E extends Enum<E>> E choice(Setting setting, Class<E> type) {
        return Enum.valueOf(type, text(setting).toUpperCase(Locale.ROOT));
    }

    public int number(Setting setting) {
        return Integer.parseInt(text(setting));
    }

    /** Returns empty unless the value is a number, as for {@code off}. */
    public OptionalInt port(Setting setting) {
        return text(setting).matches("\\d+") ? OptionalInt.of(number(setting)) : OptionalInt.empty();
    }

    long millis(Setting setting) {
        return SettingType.millis(text(setting));
    }

    long bytes(Setting setting) {
        return SettingType.bytes(text(setting));
    }

    public List<String> list(Setting setting) {
        return SettingType.split(text(setting));
    }

    /** Describes the value and its origin, for messages. */
    String describe(Setting setting) {
        Given value = given.get(setting);
        return setting.variable() + " is " + text(setting)
                + (value == null ? " by default" : " (" + value.source() + ")");
    }
}
