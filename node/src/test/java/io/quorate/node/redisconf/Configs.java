package io.quorate.node.redisconf;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.node.access.DeclaredUser;
import io.quorate.node.config.InvalidSettingsException;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.Settings;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Configurations for tests. */
final class Configs {
    private Configs() {}

    static RedisConf ofArguments(Path directory, String... arguments) throws InvalidSettingsException {
        return RedisConf.read(List.of(arguments), Map.of(), new ByteArrayInputStream(new byte[0]), directory);
    }

    /** Reads the lines, which semicolons separate, from standard input. */
    static RedisConf ofLines(String lines) throws InvalidSettingsException {
        byte[] text = lines.replace(';', '\n').getBytes(UTF_8);
        return RedisConf.read(List.of("-"), Map.of(), new ByteArrayInputStream(text), Path.of("/"));
    }

    static Settings settings(String lines) throws InvalidSettingsException {
        NodeSettings translated = new NodeSettings(ofLines(lines), false);
        var _ = translated.config();
        return translated.given();
    }

    static NodeConfig node(String lines) throws InvalidSettingsException {
        return new NodeSettings(ofLines(lines), false).config();
    }

    static List<DeclaredUser> users(String lines) throws InvalidSettingsException {
        Users source = new Users(ofLines(lines), settings(""));
        return source.users(source.lines());
    }
}
