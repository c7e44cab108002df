package io.quorate.cli.command.key;

import io.quorate.api.Problem;
import io.quorate.cli.CommandFailedException;
import io.quorate.cli.client.RequestFailedException;
import io.quorate.cli.command.ControllerOption;
import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateClientBuilder;
import io.quorate.client.routing.Router;
import io.quorate.server.config.InvalidSettingsException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Which worker a verb asks that goes through the Java client. */
final class WorkerOption {
    @Option(
            names = "--worker",
            paramLabel = "URL",
            description = "The worker to ask. Default: the best one that the controllers name.")
    private @Nullable String worker;

    /** A client that asks it, or the workers that the controllers name. */
    QuorateClient client(ControllerOption controller)
            throws RequestFailedException, InvalidSettingsException, CommandFailedException {
        return client(controller, _ -> {});
    }

    /**
     * A client that asks the worker of this option, or the workers that the controllers name.
     *
     * @param settings sets what is otherwise for a verb
     */
    QuorateClient client(ControllerOption controller, Consumer<QuorateClientBuilder> settings)
            throws RequestFailedException, InvalidSettingsException, CommandFailedException {
        QuorateClientBuilder builder = QuorateClient.builder().maxResponseBytes(ValueFile.MAX_BYTES);
        try {
            if (worker == null) {
                controller.addresses().forEach(builder::address);
            } else {
                builder.address(worker).onlyTheseWorkers();
            }
            controller.configureSecurity(builder);
        } catch (IllegalArgumentException noAddress) {
            throw RequestFailedException.notApplied(Problem.BAD_REQUEST, String.valueOf(noAddress.getMessage()));
        }
        settings.accept(builder);
        return builder.build();
    }

    /** Adds what to do if the refusal means that nobody was reached. */
    RequestFailedException withAdvice(RequestFailedException failure) {
        if (!failure.isUnreachable()) {
            return failure;
        }
        if (worker != null) {
            return failure.withAdvice(
                    "Start that worker, name another one, or leave --worker out to ask those that a controller names.");
        }
        return failure.withAdvice(
                String.valueOf(failure.getMessage()).contains(Router.NO_MAP)
                        ? "If no controller runs there, start one or name another with --controller or CONTROLLER."
                                + " Running workers serve without a controller: name one with --worker."
                        : "If that worker is down, 'quorate status' shows what to do.");
    }
}
