package io.quorate.cli.command.run;

import io.quorate.cli.ExitCode;
import io.quorate.cli.command.Output;
import io.quorate.server.wiring.StartupException;
import io.quorate.server.wiring.controller.GroupRecovery;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate controller recover}: the first step after the majority of the controllers is gone for good. */
@Command(
        name = "recover",
        description = "Makes a stopped controller a group of its own, when the majority is gone for good.")
final class Recover implements Callable<Integer> {
    @Mixin
    private Output output = new Output();

    @Parameters(paramLabel = "DIR", description = "The DATA_DIR of the controller that is left.")
    private Path directory = Path.of("");

    @Option(names = "--yes", description = "Does it. Without this it only says what may be lost.")
    private boolean confirmed;

    @Override
    public Integer call() throws StartupException {
        GroupRecovery found = GroupRecovery.of(directory, confirmed);
        String lost = String.join(", ", found.lost());
        output.print(
                String.join(
                        System.lineSeparator(),
                        "The log of " + found.id() + " ends in epoch " + found.epoch() + " at entry " + found.index()
                                + ". It knows the workers " + String.join(", ", found.workers()) + ".",
                        "What " + lost
                                + " decided after that is lost: settings, drains, users, roles and tokens, revoked ones too.",
                        "No key is touched: the workers are asked where the replicas are.",
                        found.aside()
                                .map(aside -> found.id() + " is a group of its own, and its former log is in " + aside
                                        + ". Start it, then run 'quorate salvage'.")
                                .orElse(
                                        "Nothing was changed. Of several survivors take only one: that with the greatest epoch, then entry. Make sure that "
                                                + lost + " will never start again, then repeat this with --yes.")),
                found);
        return ExitCode.OK;
    }
}
