package io.quorate.node.metadata;

import io.quorate.platform.failure.StartupException;
import io.quorate.platform.files.IoErrors;
import java.net.BindException;
import java.util.Optional;
import java.util.stream.Stream;

/** The metadata log cannot be opened, or the controller is not a member. The message is one line for the operator. */
public final class MetadataLogException extends StartupException {
    public MetadataLogException(String message) {
        super(message);
    }

    private MetadataLogException(String message, Exception cause) {
        super(message, cause);
    }

    /** Translates a startup failure into a message for the operator. */
    public static MetadataLogException because(Exception failure, MetadataLogSettings settings) {
        Optional<Throwable> bindError =
                causes(failure).filter(BindException.class::isInstance).findFirst();
        if (bindError.isPresent()) {
            String address = settings.bindHost() + ":" + settings.self().port();
            return new MetadataLogException(
                    "Controller " + settings.controllerId() + " cannot listen on " + address + " ("
                            + bindError.get().getMessage()
                            + "). Stop the process that uses the port, or choose another address.",
                    failure);
        }
        Throwable root = causes(failure).reduce((outer, inner) -> inner).orElse(failure);
        String reason = String.valueOf(root.getMessage()).lines().findFirst().orElse("");
        String advice = IoErrors.isEnvironmental(root)
                ? "Check the free space, permissions and resource limits, and start the controller again."
                : "Restore the directory from a copy, or remove it if a majority of the controllers still have the log.";
        return new MetadataLogException(
                "Cannot open the metadata log in " + settings.directory() + ": " + reason + ". Nothing was changed. "
                        + advice,
                failure);
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, cause -> cause != null, Throwable::getCause);
    }
}
