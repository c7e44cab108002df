package io.quorate.node.redisconf;

import static io.quorate.core.access.AccessRules.DEFAULT_USER;

import io.quorate.api.Bytes;
import io.quorate.core.access.AccessRules;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.key.Database;
import io.quorate.core.key.Numbering;
import io.quorate.node.access.DeclaredUser;
import io.quorate.node.access.Secrets;
import io.quorate.node.acl.AclEditor;
import io.quorate.node.acl.UserRules;
import io.quorate.node.config.InvalidSettingsException;
import io.quorate.node.config.Line;
import io.quorate.node.config.Setting;
import io.quorate.node.config.Settings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Collects the users of a configuration, from its {@code user} lines or its {@code aclfile}, and {@code requirepass}. */
record Users(RedisConf config, Settings settings) implements AclEditor.Source {
    private static final DeclaredUser OPEN = new DeclaredUser(DEFAULT_USER, List.of(), true, AccessRules.ALL_GRANTS);

    @Override
    public Optional<Path> file() throws InvalidSettingsException {
        return config.path(Directive.ACLFILE);
    }

    @Override
    public boolean hasOwnPassword() {
        return hasOwnPassword(settings);
    }

    @Override
    public UserRules.Context context(List<Line> lines) throws InvalidSettingsException {
        boolean hasAllChannels = config.choice(Directive.ACL_PUBSUB_DEFAULT, "resetchannels", "allchannels")
                .equals("allchannels");
        Map<String, Line> roles = new LinkedHashMap<>();
        for (Line line : lines) {
            if (isRole(line)
                    && (line.values().isEmpty() || roles.put(line.values().getFirst(), line) != null)) {
                throw line.error("needs a name that no other role has.");
            }
        }
        return new UserRules.Context(
                hasAllChannels,
                config.text(Directive.TLS_AUTH_CLIENTS_USER, "off").equalsIgnoreCase("cn"),
                new Numbering(settings.givenNumber(Setting.REDIS_DATABASE)
                        .orElse(RedisConfig.NONE.withProfile(true).database())),
                Math.min(
                        config.number(Directive.DATABASES, UserRules.Context.REDIS_DATABASES, 1, Integer.MAX_VALUE),
                        Database.COUNT),
                roles);
    }

    @Override
    public List<DeclaredUser> users(List<Line> lines) throws InvalidSettingsException {
        UserRules.Context context = context(lines);
        Map<String, DeclaredUser> users = new LinkedHashMap<>();
        for (Line line : lines.stream().filter(each -> !isRole(each)).toList()) {
            DeclaredUser user = UserRules.translate(line, context);
            if (users.put(user.name(), user) != null) {
                throw line.error("defines " + user.name() + " a second time. Keep one of the lines.");
            }
        }
        Optional<Line> password = config.nonEmpty(Directive.REQUIREPASS);
        DeclaredUser implied = users.getOrDefault(DEFAULT_USER, OPEN);
        // Redis lets 'nopass' override requirepass, but nobody who sets a password wants that.
        if (password.isPresent() && implied.acceptsAnyPassword()) {
            List<String> digests = List.of(Secrets.digest(password.get().value()));
            users.put(
                    DEFAULT_USER, new DeclaredUser(DEFAULT_USER, digests, false, implied.grants(), implied.grantsIn()));
        }
        if (hasOwnPassword(settings)) {
            DeclaredUser declared = users.remove(DEFAULT_USER);
            if (declared != null && !declared.isOpenDefault()) {
                throw config.line("password")
                        .or(() -> config.line("password-file"))
                        .orElseThrow()
                        .error("defines the user default, and so does requirepass or an ACL rule. Keep one of them.");
            }
        }
        return List.copyOf(users.values());
    }

    static boolean hasOwnPassword(Settings settings) {
        return settings.isGiven(Setting.PASSWORD) || settings.isGiven(Setting.PASSWORD_FILE);
    }

    private static boolean isRole(Line line) {
        return line.name().equals(Directive.ROLE.text());
    }

    @Override
    public List<Line> lines() throws InvalidSettingsException {
        Optional<Line> naming = config.nonEmpty(Directive.ACLFILE);
        if (naming.isEmpty()) {
            return config.users;
        }
        if (!config.users.isEmpty()) {
            throw config.users.getFirst().error("cannot be used together with aclfile. Move the line to that file.");
        }
        Path file = naming.get().path(config.directory());
        List<Bytes> texts = ConfigReader.lines(file, naming.get());
        List<Line> lines = new ArrayList<>();
        for (int i = 0; i < texts.size(); i++) {
            String origin = file + ", line " + (i + 1);
            // Unlike redis.conf, this file has no quoting.
            List<String> words =
                    List.of(ConfigReader.decode(origin, texts.get(i)).split(" +", -1));
            Directive kind = words.getFirst().equals(Directive.ROLE.text()) ? Directive.ROLE : Directive.USER;
            Line line = new Line(origin, kind.text(), words.subList(1, words.size()));
            if (words.getFirst().equals(line.name())) {
                lines.add(line);
            } else if (!texts.get(i).isEmpty()) {
                throw line.error("must be the first word of each line of an aclfile.");
            }
        }
        return lines;
    }
}
