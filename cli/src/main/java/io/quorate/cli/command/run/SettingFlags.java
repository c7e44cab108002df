package io.quorate.cli.command.run;

import io.quorate.cli.LogSetup;
import io.quorate.server.config.InvalidSettingsException;
import io.quorate.server.config.PropertiesFile;
import io.quorate.server.config.Role;
import io.quorate.server.config.Setting;
import io.quorate.server.config.Settings;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** The flags of a verb that stand for settings: one for each row of the table. */
public final class SettingFlags {
    private static final String CONFIG = "--config";

    private SettingFlags() {}

    /** Adds a flag for each setting that such a process has. */
    public static void addTo(CommandSpec spec, Role role) {
        for (Setting setting : Setting.of(role)) {
            spec.addOption(OptionSpec.builder(setting.flag())
                    .paramLabel("VALUE")
                    .type(String.class)
                    .description(description(setting))
                    .build());
        }
        spec.addOption(OptionSpec.builder(CONFIG)
                .paramLabel("FILE")
                .type(Path.class)
                .description(
                        "A file of settings, such as WRITE_QUORUM=2 on a line. A flag wins over the environment, the environment over the"
                                + " file, the file over the default.")
                .build());
    }

    /** Doubles what picocli would take for a placeholder. */
    private static String description(Setting setting) {
        String fallback = setting.defaultValue().isEmpty() ? "" : " Default: " + setting.defaultValue() + ".";
        return (setting.description() + fallback + " Variable: " + setting.variable() + ".").replace("%", "%%");
    }

    /** The settings that the command line, the environment and the file name. */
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

    /** Tells the logging how its lines are to look; before the first of them. */
    static void configureLogging(Settings settings) {
        LogSetup.select(settings.word(Setting.LOG_FORMAT), settings.word(Setting.LOG_LEVEL));
    }

    /** As {@link #configureLogging(Settings)}, with the lines in a file. */
    static void configureLogging(Settings settings, Path file) {
        LogSetup.selectWithFile(settings.word(Setting.LOG_FORMAT), settings.word(Setting.LOG_LEVEL), file);
    }
}
