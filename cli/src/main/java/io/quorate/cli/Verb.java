package io.quorate.cli;

import io.quorate.cli.command.access.Cert;
import io.quorate.cli.command.access.RoleVerbs;
import io.quorate.cli.command.access.TokenVerbs;
import io.quorate.cli.command.access.UserVerbs;
import io.quorate.cli.command.access.WhoAmI;
import io.quorate.cli.command.admin.Config;
import io.quorate.cli.command.admin.Demo;
import io.quorate.cli.command.admin.Drain;
import io.quorate.cli.command.admin.Events;
import io.quorate.cli.command.admin.Forget;
import io.quorate.cli.command.admin.MapVerb;
import io.quorate.cli.command.admin.Salvage;
import io.quorate.cli.command.admin.Status;
import io.quorate.cli.command.admin.Upgrade;
import io.quorate.cli.command.backup.BackupVerbs;
import io.quorate.cli.command.backup.HistoryVerb;
import io.quorate.cli.command.backup.RestoreVerb;
import io.quorate.cli.command.key.BatchVerb;
import io.quorate.cli.command.key.DeletePrefix;
import io.quorate.cli.command.key.Export;
import io.quorate.cli.command.key.Import;
import io.quorate.cli.command.key.KeyVerbs;
import io.quorate.cli.command.key.MirrorVerb;
import io.quorate.cli.command.key.Scan;
import io.quorate.cli.command.key.WatchVerb;
import io.quorate.cli.command.key.WriteVerbs;
import io.quorate.cli.command.run.ControllerVerb;
import io.quorate.cli.command.run.Down;
import io.quorate.cli.command.run.Lab;
import io.quorate.cli.command.run.PartVerbs;
import io.quorate.cli.command.run.SettingFlags;
import io.quorate.cli.command.run.Simulate;
import io.quorate.cli.command.run.TestHost;
import io.quorate.cli.command.run.Up;
import io.quorate.cli.command.run.WorkerVerb;
import io.quorate.server.config.Role;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine;

/** The verbs, in the order in which the help lists them. */
enum Verb {
    UP(Up.class),
    DOWN(Down.class),
    STOP(PartVerbs.Stop.class),
    START(PartVerbs.Start.class),
    KILL(PartVerbs.Kill.class),
    PAUSE(PartVerbs.Pause.class),
    RESUME(PartVerbs.Resume.class),
    CONTROLLER(ControllerVerb.class),
    WORKER(WorkerVerb.class),
    PUT(WriteVerbs.Put.class),
    GET(KeyVerbs.Get.class),
    ADD(WriteVerbs.Add.class),
    EXPIRE(WriteVerbs.Expire.class),
    DEL(WriteVerbs.Del.class),
    KEYS(KeyVerbs.Keys.class),
    SCAN(Scan.class),
    DEL_PREFIX(DeletePrefix.class),
    BATCH(BatchVerb.class),
    WATCH(WatchVerb.class),
    EXPORT(Export.class),
    IMPORT(Import.class),
    MIRROR(MirrorVerb.class),
    BACKUP(BackupVerbs.class),
    RESTORE(RestoreVerb.class),
    HISTORY(HistoryVerb.class),
    MAP(MapVerb.class),
    STATUS(Status.class),
    EVENTS(Events.class),
    CONFIG(Config.class),
    DRAIN(Drain.class),
    FORGET(Forget.class),
    SALVAGE(Salvage.class),
    UPGRADE(Upgrade.class),
    USER(UserVerbs.class),
    ROLE(RoleVerbs.class),
    TOKEN(TokenVerbs.class),
    WHOAMI(WhoAmI.class),
    CERT(Cert.class),
    DEMO(Demo.class),
    LAB(Lab.class),
    SIMULATE(Simulate.class),
    TEST_HOST(TestHost.class);

    private final Class<?> command;

    Verb(Class<?> command) {
        this.command = command;
    }

    private String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Those that a command line needs: the one that it begins with, or all if it begins with none. */
    static List<Verb> neededFor(String... arguments) {
        if (List.of(arguments).equals(List.of("--version"))) {
            return List.of();
        }
        return Arrays.stream(values())
                .filter(verb -> arguments.length > 0 && verb.word().equals(arguments[0]))
                .findFirst()
                .map(List::of)
                .orElseGet(() -> List.of(values()));
    }

    void addTo(CommandLine all) {
        CommandLine verb = new CommandLine(command);
        switch (this) {
            case UP -> SettingFlags.addTo(verb.getCommandSpec(), Role.CLUSTER);
            case CONTROLLER -> SettingFlags.addTo(verb.getCommandSpec(), Role.CONTROLLER);
            case WORKER -> SettingFlags.addTo(verb.getCommandSpec(), Role.WORKER);
            default -> {}
        }
        all.addSubcommand(word(), verb);
    }
}
