package io.quorate.server.metadata;

import java.net.BindException;
import java.util.stream.Stream;

/** The metadata log cannot be opened, or the controller has no part in it; the message is one line that says why and what to do. */
public final class MetadataLogException extends Exception {
    private static final long serialVersionUID = 1L;

    MetadataLogException(String message) {
        super(message);
    }

    private MetadataLogException(String message, Exception cause) {
        super(message, cause);
    }

    /** Says what a failure in the middle of opening means to the one who starts the controller. */
    static MetadataLogException because(Exception failure, MetadataLogSettings settings) {
        return causes(failure)
                .filter(BindException.class::isInstance)
                .findFirst()
                .map(taken -> portInUse(taken, failure, settings))
                .orElseGet(() -> unreadable(failure, settings));
    }

    private static MetadataLogException portInUse(Throwable taken, Exception failure, MetadataLogSettings settings) {
        String address = settings.bindHost() + ":" + settings.self().port();
        return new MetadataLogException(
                "Controller " + settings.controllerId() + " cannot listen on " + address + " (" + taken.getMessage()
                        + "): stop what uses that port, or choose another address",
                failure);
    }

    private static MetadataLogException unreadable(Exception failure, MetadataLogSettings settings) {
        Throwable root = causes(failure).reduce((outer, inner) -> inner).orElse(failure);
        String reason = String.valueOf(root.getMessage()).lines().findFirst().orElse("");
        return new MetadataLogException(
                "The metadata log in " + settings.directory() + " cannot be opened: " + reason
                        + "; nothing was changed:"
                        + " restore the folder from a copy, or remove it if a majority of the controllers have the log",
                failure);
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, cause -> cause != null, Throwable::getCause);
    }
}
