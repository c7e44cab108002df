package io.quorate.cli.command.admin;

import io.quorate.cli.client.ClusterClient;
import io.quorate.cli.client.RequestFailedException;
import io.quorate.cli.command.ClientCommand;
import io.quorate.cli.command.Output;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code quorate forget}: workers that are gone for good leave the cluster. */
@Command(name = "forget", description = "Removes workers that are gone for good.")
public final class ForgetCommand extends ClientCommand {
    @Parameters(
            arity = "1..*",
            paramLabel = "ID",
            description = "The workers. They must be down and hold no replica that is still needed.")
    private List<String> workers = List.of();

    @Override
    protected void run(ClusterClient client, Output out) throws RequestFailedException {
        out.print("forgotten: " + String.join(", ", workers), client.post("/admin/forget", Map.of("workers", workers)));
    }
}
