package io.quorate.cli.command.key;

import io.quorate.cli.command.ControllerOption;
import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateClientBuilder;
import io.quorate.client.routing.Router;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.transfer.admin.RequestFailedException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code --worker} option, which pins the Java client to one worker. */
final class WorkerOption {
    @Option(
            names = "--worker",
            paramLabel = "URL",
            description = "The worker to send requests to. Default: chosen from the partition map.")
    private @Nullable String worker;

    /**
     * Returns a client for the given worker or, without {@code --worker}, for the whole cluster.
     *
     * @param settings overrides the client's defaults
     */
    QuorateClient client(ControllerOption controller, Consumer<QuorateClientBuilder> settings)
            throws CommandFailedException {
        QuorateClientBuilder builder = QuorateClient.builder().maxResponseBytes(ValueFile.MAX_BYTES);
        try {
            if (worker == null) {
                controller.addresses().forEach(builder::address);
            } else {
                builder.address(worker).onlyTheseWorkers();
            }
            controller.configureSecurity(builder);
        } catch (IllegalArgumentException noAddress) {
            throw RequestFailedException.badRequest(String.valueOf(noAddress.getMessage()));
        }
        settings.accept(builder);
        return builder.build();
    }

    /** Adds advice if the failure means that no node was reachable. */
    RequestFailedException withAdvice(RequestFailedException failure) {
        if (!failure.isUnreachable()) {
            return failure;
        }
        if (worker != null) {
            return failure.withAdvice(
                    "Start that worker, specify another one, or omit --worker to use the partition map.");
        }
        return failure.withAdvice(
                String.valueOf(failure.getMessage()).contains(Router.NO_MAP)
                        ? "If no controller is running there, start one or specify another with"
                                + " --controller or CONTROLLER. Running workers keep serving without a controller:"
                                + " specify one with --worker."
                        : "If that worker is down, 'quorate status' shows what to do.");
    }
}
