package io.quorate.cli;

import io.quorate.cli.verb.backup.BackupVerbs;
import io.quorate.cli.verb.backup.HistoryVerb;
import io.quorate.cli.verb.backup.RestoreVerb;
import io.quorate.cli.verb.key.BatchVerb;
import io.quorate.cli.verb.key.DeletePrefix;
import io.quorate.cli.verb.key.Export;
import io.quorate.cli.verb.key.Import;
import io.quorate.cli.verb.key.KeyVerbs;
import io.quorate.cli.verb.key.MirrorVerb;
import io.quorate.cli.verb.key.Scan;
import io.quorate.cli.verb.key.WatchVerb;
import io.quorate.cli.verb.key.WriteVerbs;
import io.quorate.cli.verb.look.Config;
import io.quorate.cli.verb.look.Demo;
import io.quorate.cli.verb.look.Drain;
import io.quorate.cli.verb.look.Events;
import io.quorate.cli.verb.look.Forget;
import io.quorate.cli.verb.look.MapVerb;
import io.quorate.cli.verb.look.Salvage;
import io.quorate.cli.verb.look.Status;
import io.quorate.cli.verb.look.Upgrade;
import io.quorate.cli.verb.run.ControllerVerb;
import io.quorate.cli.verb.run.Down;
import io.quorate.cli.verb.run.Lab;
import io.quorate.cli.verb.run.PartVerbs;
import io.quorate.cli.verb.run.SettingFlags;
import io.quorate.cli.verb.run.Simulate;
import io.quorate.cli.verb.run.TestHost;
import io.quorate.cli.verb.run.Up;
import io.quorate.cli.verb.run.WorkerVerb;
import io.quorate.cli.verb.trust.Cert;
import io.quorate.cli.verb.trust.RoleVerbs;
import io.quorate.cli.verb.trust.TokenVerbs;
import io.quorate.cli.verb.trust.UserVerbs;
import io.quorate.cli.verb.trust.WhoAmI;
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
