package io.quorate.cli.command.run;

import io.quorate.cli.command.PrintingCommand;
import io.quorate.node.wiring.controller.GroupRecovery;
import io.quorate.platform.failure.ExitCode;
import io.quorate.platform.failure.StartupException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate controller recover}: the first step after permanently losing a majority of the controllers. */
@Command(
        name = "recover",
        description = "Turns a stopped controller into a single-member group after the majority is permanently lost.")
final class Recover extends PrintingCommand {
    @Parameters(paramLabel = "DIR", description = "DATA_DIR of the surviving controller or node.")
    private Path directory = Path.of("");

    @Option(names = "--yes", description = "Performs the recovery. Without it, only reports what may be lost.")
    private boolean confirmed;

    @Override
    public Integer call() throws StartupException {
        GroupRecovery found = GroupRecovery.of(directory, confirmed);
        String lost = String.join(", ", found.lost());
        out.print(
                String.join(
                        System.lineSeparator(),
                        describe(found, lost),
                        "No keys are modified; replica locations are rebuilt from the workers' reports.",
                        found.aside()
                                .map(aside -> found.id() + " is now a single-member group, and its previous log is in "
                                        + aside + ". Start it, then run 'quorate salvage'.")
                                .orElse("Nothing was changed. If several controllers survived, recover"
                                        + " only the one with the highest epoch, then the highest entry."
                                        + " Make sure that " + lost
                                        + " will never start again, then repeat this command with --yes.")),
                found);
        return ExitCode.OK;
    }

    private static String describe(GroupRecovery found, String lost) {
        if (found.epoch() == 0) {
            return found.id()
                    + " has no vote, and only a copy of the settings and the access rules. If a node with a vote has survived, recover that one instead."
                    + System.lineSeparator() + "Drains, the backup plan, and the writes that only " + lost
                    + " had are lost.";
        }
        return "The log of " + found.id() + " ends in epoch " + found.epoch() + " at entry " + found.index()
                + ". Known workers: " + String.join(", ", found.workers()) + "." + System.lineSeparator()
                + "Changes that " + lost
                + " committed after that entry are lost: settings, drains, users, roles, tokens"
                + " and token revocations.";
    }
}
