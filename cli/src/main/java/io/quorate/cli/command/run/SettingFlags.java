package io.quorate.cli.command.run;

import io.quorate.node.config.InvalidSettingsException;
import io.quorate.node.config.PropertiesFile;
import io.quorate.node.config.Role;
import io.quorate.node.config.Setting;
import io.quorate.node.config.Settings;
import io.quorate.node.logging.LogSetup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Derives the flags of {@code serve}, {@code up}, {@code controller} and {@code worker} from {@link Setting}. */
public final class SettingFlags {
    private static final String CONFIG = "--config";

    private SettingFlags() {}

    /** Adds a flag for each setting of the role, and {@code --config}. */
    public static void addTo(CommandSpec spec, Role role) {
        for (Setting setting : Setting.of(role)) {
            OptionSpec.Builder option = OptionSpec.builder(
                            role == Role.NODE && setting == Setting.DATA_DIR
                                    ? new String[] {setting.flag(), "--data"}
                                    : new String[] {setting.flag()})
                    .paramLabel("VALUE")
                    .type(String.class)
                    .description(description(setting, role));
            spec.addOption(
                    (setting == Setting.REDIS_PROFILE ? option.arity("0..1").fallbackValue("yes") : option).build());
        }
        spec.addOption(OptionSpec.builder(CONFIG)
                .paramLabel("FILE")
                .type(Path.class)
                .description("Settings file with lines such as WRITE_QUORUM=2. Precedence: flag, environment"
                        + " variable, file, default.")
                .build());
    }

    /** Escapes {@code %}, which picocli treats as a format specifier. */
    private static String description(Setting setting, Role role) {
        String fallback = setting.shownDefault(role).isEmpty() ? "" : " Default: " + setting.shownDefault(role) + ".";
        return (setting.description() + fallback + " Variable: " + setting.variable() + ".").replace("%", "%%");
    }

    /** Resolves the settings from the flags, the environment and the settings file. */
    static Settings settings(ParseResult parsed, Role role, Map<String, String> environment)
            throws InvalidSettingsException {
        EnumMap<Setting, String> flags = new EnumMap<>(Setting.class);
        for (Setting setting : Setting.of(role)) {
            String value = parsed.matchedOptionValue(setting.flag(), "");
            if (parsed.hasMatchedOption(setting.flag())) {
                flags.put(setting, value);
            }
        }
        PropertiesFile file = parsed.hasMatchedOption(CONFIG)
                ? PropertiesFile.read(parsed.matchedOptionValue(CONFIG, Path.of("")))
                : PropertiesFile.NONE;
        return Settings.of(role, flags, environment, file);
    }

    /** Must be called before anything is logged. */
    static void configureLogging(Settings settings) throws InvalidSettingsException {
        LogSetup.select(settings.lowerCase(Setting.LOG_FORMAT), settings.lowerCase(Setting.LOG_LEVEL));
        if (settings.isGiven(Setting.LOG_FILE)) {
            try {
                LogSetup.appendTo(settings.text(Setting.LOG_FILE));
            } catch (IOException e) {
                throw new InvalidSettingsException("Cannot write the log to " + e.getMessage()
                        + ". Create the directory, correct its permissions, or choose another LOG_FILE.");
            }
        }
    }
}
