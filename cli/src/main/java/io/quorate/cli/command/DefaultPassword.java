package io.quorate.cli.command;

import io.quorate.node.config.SecretSetting;
import io.quorate.node.config.Setting;
import io.quorate.platform.failure.CommandFailedException;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option and the variables with the password of the user {@code default}. */
public final class DefaultPassword {
    @Option(
            names = {"-a", "--password"},
            paramLabel = "PASSWORD",
            description =
                    "Authenticates to Quorate as the user default. Variable: PASSWORD, or PASSWORD_FILE for a file with it.")
    private @Nullable String password;

    public Optional<String> read(Map<String, String> environment) throws CommandFailedException {
        Optional<String> given = Optional.ofNullable(password).or(() -> variable(environment, Setting.PASSWORD));
        Optional<String> file = variable(environment, Setting.PASSWORD_FILE);
        return given.isEmpty() && file.isPresent()
                ? Optional.of(SecretSetting.read(Setting.PASSWORD_FILE, file.get()))
                : given;
    }

    static Optional<String> variable(Map<String, String> environment, Setting setting) {
        return Optional.ofNullable(environment.get(setting.variable())).filter(text -> !text.isBlank());
    }
}
