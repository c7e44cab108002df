package io.quorate.cli.command.admin;

import io.quorate.cli.command.AdminCommand;
import io.quorate.cli.command.Output;
import io.quorate.core.cluster.Durability;
import io.quorate.http.controller.AdminApi;
import io.quorate.http.controller.AdminApi.SettingsUpdate;
import io.quorate.node.config.Setting;
import io.quorate.node.config.SettingType;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.RequestFailedException;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate config}. */
@Command(name = "config", description = "Shows the cluster-wide settings.", subcommands = ConfigCommand.Set.class)
public final class ConfigCommand extends AdminCommand {
    @Override
    protected void run(AdminClient admin) throws RequestFailedException {
        print(admin.settings(), out);
    }

    private static void print(AdminApi.Settings settings, Output out) {
        out.print(
                "PARTITIONS=%s%nREPLICAS=%s%nWRITE_QUORUM=%s%nSECURITY=%s%nPARTITIONER=%s%nDURABILITY=%s%s"
                        .formatted(
                                settings.partitions(),
                                settings.replicas(),
                                settings.writeQuorum(),
                                settings.security(),
                                settings.partitioner(),
                                settings.durability().orElse(Durability.DURABLE.label()),
                                settings.redis().map(ConfigCommand::lines).orElse("")),
                settings);
        if (!out.isJson()) {
            SettingsRollout.describe(settings).ifPresent(out::note);
        }
    }

    private static String lines(AdminApi.RedisSettings redis) {
        return "%nREDIS_PROFILE=%s%nREDIS_DATABASE=%s%nREDELIVER=%s%nALLOW_FLUSH=%s"
                .formatted(
                        word(redis.profile()),
                        redis.database().orElse(0),
                        word(redis.redeliver()),
                        word(redis.allowFlush()));
    }

    private static String word(Optional<Boolean> isOn) {
        return isOn.orElse(false) ? "yes" : "no";
    }

    /** Changes one setting, and waits until every partition that can adopt it has done so. */
    @Command(name = "set", description = "Changes a cluster-wide setting.")
    public static final class Set extends AdminCommand {
        /** After this time the command exits, and the rollout continues in the background. */
        private static final Duration TIMEOUT = Duration.ofSeconds(60);

        private static final String NAMES =
                "REPLICAS, WRITE_QUORUM, DURABILITY or SECURITY, or for Redis clients REDIS_PROFILE, REDIS_DATABASE, REDELIVER or ALLOW_FLUSH";
        private static final long POLL_MILLIS = 100;

        @Parameters(index = "0", paramLabel = "NAME", description = NAMES + ".")
        private String name = "";

        @Parameters(
                index = "1",
                paramLabel = "VALUE",
                description =
                        "An integer from 1 to 7; for DURABILITY, durable or relaxed; for SECURITY, off, optional or required; for REDIS_DATABASE, 0 to 255; for the other Redis settings, yes or no.")
        private String value = "";

        @Option(names = "--plan", description = "Only shows which replicas would move and which writes would block.")
        private boolean plan;

        @Override
        protected void run(AdminClient admin) throws CommandFailedException {
            Optional<AdminApi.RedisSettings> redis = redisUpdate();
            Optional<String> durability = given(Setting.DURABILITY, Setting.DURABILITY.type());
            if (redis.isPresent() || durability.isPresent()) {
                rejectPlan();
                if (redis.isPresent()) {
                    admin.post("/admin/redis", redis.get(), AdminApi.RedisSettings.class);
                } else {
                    DatabaseCommands.change(admin, Optional.empty(), durability.get());
                }
                print(admin.settings(), out);
                return;
            }
            SettingsUpdate update = update();
            if (plan) {
                if (update.security().isPresent()) {
                    rejectPlan();
                }
                PlanText.print(admin.plan(update.replicas().isPresent() ? "replicas" : "writeQuorum", value), out);
                return;
            }
            AdminApi.Settings settings = admin.post("/admin/settings", update, AdminApi.Settings.class);
            if (SettingsRollout.isInProgress(settings)) {
                settings = AdminClient.poll(
                        admin::settings, now -> !SettingsRollout.isInProgress(now), POLL_MILLIS, TIMEOUT);
            }
            print(settings, out);
        }

        private void rejectPlan() throws CommandFailedException {
            if (plan) {
                throw CommandFailedException.usage("--plan applies only to REPLICAS and WRITE_QUORUM.");
            }
        }

        private String variable() {
            return name.toUpperCase(Locale.ROOT).replace('-', '_');
        }

        private Optional<AdminApi.RedisSettings> redisUpdate() throws CommandFailedException {
            var update = new AdminApi.RedisSettings(
                    flag(Setting.REDIS_PROFILE),
                    given(Setting.REDIS_DATABASE, Setting.REDIS_DATABASE.type()).map(Integer::valueOf),
                    flag(Setting.REDELIVER),
                    flag(Setting.ALLOW_FLUSH));
            return Stream.of(update.profile(), update.database(), update.redeliver(), update.allowFlush())
                            .anyMatch(Optional::isPresent)
                    ? Optional.of(update)
                    : Optional.empty();
        }

        /** Takes no digits, because a worker's REDELIVER=1 names a database. */
        private Optional<Boolean> flag(Setting setting) throws CommandFailedException {
            return given(setting, SettingType.choice("yes", "no")).map(SettingType::isTrue);
        }

        private Optional<String> given(Setting setting, SettingType type) throws CommandFailedException {
            return variable().equals(setting.variable()) ? Optional.of(value(type)) : Optional.empty();
        }

        private SettingsUpdate update() throws CommandFailedException {
            return switch (variable()) {
                case "REPLICAS" -> new SettingsUpdate(Optional.of(number()), Optional.empty(), Optional.empty());
                case "WRITE_QUORUM" -> new SettingsUpdate(Optional.empty(), Optional.of(number()), Optional.empty());
                case "SECURITY" -> new SettingsUpdate(Optional.empty(), Optional.empty(), Optional.of(mode()));
                case "PARTITIONS", "PARTITIONER" ->
                    throw CommandFailedException.usage(
                            name.toUpperCase(Locale.ROOT) + " is fixed when a cluster is created.");
                default ->
                    throw CommandFailedException.usage("'" + name + "' is not a cluster-wide setting. Use " + NAMES
                            + "; other settings are passed to each node at startup.");
            };
        }

        private String mode() throws CommandFailedException {
            return value(SettingType.choice("off", "optional", "required")).toLowerCase(Locale.ROOT);
        }

        private int number() throws CommandFailedException {
            return Integer.parseInt(value(Setting.REPLICAS.type()));
        }

        private String value(SettingType type) throws CommandFailedException {
            if (!type.accepts(value)) {
                throw CommandFailedException.usage(
                        "Invalid value '" + value + "' for " + name + ": it must be " + type.expected() + ".");
            }
            return value;
        }
    }
}
