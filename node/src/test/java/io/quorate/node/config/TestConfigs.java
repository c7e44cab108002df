package io.quorate.node.config;

import java.nio.file.Path;
import java.util.Map;

/** Configurations for tests. */
public final class TestConfigs {
    private TestConfigs() {}

    public static NodeConfig of(Role role, Map<String, String> variables) throws InvalidSettingsException {
        return NodeConfig.of(Settings.of(role, Map.of(), variables, PropertiesFile.NONE), false);
    }

    public static NodeConfig of(Role role, Path directory, Map<String, String> variables)
            throws InvalidSettingsException {
        return NodeConfig.of(
                Settings.of(role, Map.of(Setting.DATA_DIR, directory.toString()), variables, PropertiesFile.NONE),
                false);
    }
}
