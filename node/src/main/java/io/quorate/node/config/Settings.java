package io.quorate.node.config;

import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * The validated settings of one process. The precedence is flag, environment variable, file, default. The typed
 * accessors return the default for a setting that is not set.
 */
public final class Settings {
    private final Role role;
    private final Map<Setting, Given> given;

    /** Durations in milliseconds and sizes in bytes, parsed once so that frequent reads are cheap. */
    private final Map<Setting, Long> amounts = new EnumMap<>(Setting.class);

    /**
     * An explicitly set value.
     *
     * @param source its origin, for messages: "from the environment"
     */
    record Given(String value, String source) {}

    private Settings(Role role, Map<Setting, Given> given) {
        this.role = role;
        this.given = given;
        for (Setting setting : Setting.values()) {
            String text = text(setting);
            if (!text.isEmpty() && setting.type() instanceof SettingType.Time) {
                amounts.put(setting, SettingType.Time.millis(text));
            } else if (!text.isEmpty() && setting.type() instanceof SettingType.Size) {
                amounts.put(setting, SettingType.Size.bytes(text));
            }
        }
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

    /** Returns a copy with values that the program has derived. They are not validated, and an empty one unsets. */
    public Settings with(Map<Setting, String> derived) {
        Map<Setting, Given> copy = new EnumMap<>(Setting.class);
        copy.putAll(given);
        derived.forEach((setting, value) ->
                copy.compute(setting, (_, _) -> value.isEmpty() ? null : new Given(value, "derived")));
        return new Settings(role, copy);
    }

    /** The kind of process that has these settings. The controller and the worker of a node both see {@link Role#NODE}. */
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

    public int number(Setting setting) {
        return amounts.containsKey(setting) ? Math.toIntExact(amount(setting)) : Integer.parseInt(text(setting));
    }

    /** Parses a port; empty for {@code off}. */
    public static OptionalInt port(String text) {
        return text.equalsIgnoreCase("off") ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(text));
    }

    public long millis(Setting setting) {
        return amount(setting);
    }

    public long bytes(Setting setting) {
        return amount(setting);
    }

    /** Parses a size such as {@code 64MiB}. */
    public static long bytes(String size) {
        return SettingType.Size.bytes(size);
    }

    private long amount(Setting setting) {
        return Objects.requireNonNull(amounts.get(setting), setting.variable());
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
