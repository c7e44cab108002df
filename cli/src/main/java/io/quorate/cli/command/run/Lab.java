package io.quorate.cli.command.run;

import io.quorate.cli.command.PrintingCommand;
import io.quorate.cli.command.ShutdownHook;
import io.quorate.cli.lab.LabExport;
import io.quorate.cli.lab.LabServer;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;
import io.quorate.platform.failure.FileFailure;
import io.quorate.simulation.lab.BadLinkException;
import io.quorate.simulation.lab.Experiment;
import io.quorate.simulation.lab.LabLink;
import io.quorate.simulation.lab.Lesson;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate lab}: serves a web page for injecting faults into a simulated cluster. */
@Command(name = "lab", description = "Opens a web page for injecting faults into a simulated cluster.")
public final class Lab extends PrintingCommand {
    private static final int DEFAULT_PORT = 8800;
    private static final int MAX_PORT = 65_535;

    /** The default URL of the lab. */
    static final String ADDRESS = "http://localhost:" + DEFAULT_PORT + "/";

    @Parameters(
            arity = "0..1",
            paramLabel = "LINK",
            description = "Link to a run, in quotes. Only the part after # is used.")
    private String link = "";

    @Option(
            names = "--port",
            paramLabel = "N",
            description = "Port to listen on; 0 picks a free one. Default: " + DEFAULT_PORT + ".")
    private int port = DEFAULT_PORT;

    @Option(
            names = "--bind",
            paramLabel = "HOST",
            description = "Address to bind to; 0.0.0.0 allows remote access. Default: localhost.")
    private String bind = "localhost";

    @Option(names = "--no-browser", description = "Prints the URL without opening a browser.")
    private boolean noBrowser;

    @Option(
            names = "--export",
            paramLabel = "DIR",
            description = "Writes the lessons as static files that play without a server, and exits.")
    private @Nullable Path export;

    @Override
    public Integer call() throws CommandFailedException, InterruptedException {
        if (export != null) {
            return export(export);
        }
        String fragment = fragment();
        if (port < 0 || port > MAX_PORT) {
            throw CommandFailedException.usage("--port must be from 0 to " + MAX_PORT + ".");
        }
        // Loads the core's classes while the server and the browser start.
        Thread.ofPlatform()
                .daemon()
                .start(() -> Experiment.ofQuorate(0, Optional.empty()).runUntil(1_000));
        InetSocketAddress at = new InetSocketAddress(bind, port);
        try (LabServer server = new LabServer(at)) {
            String host = bind.contains(":") ? "[" + bind + "]" : bind;
            String address = "http://" + (at.getAddress().isAnyLocalAddress() ? "localhost" : host) + ":"
                    + server.port() + "/" + fragment;
            ShutdownHook.graceful(() -> {});
            out.print("The lab is running at " + address, Map.of("address", address));
            out.note("The cluster is simulated, so no real data is at risk. Press Ctrl-C to stop.");
            browse(address);
            Thread.currentThread().join();
        } catch (IOException e) {
            throw new CommandFailedException(
                    ("Cannot listen on %s:%s (%s). Use the lab that is already running there, or change"
                                    + " --port or --bind.")
                            .formatted(bind, port, e.getMessage()));
        }
        return ExitCode.OK;
    }

    private int export(Path directory) throws CommandFailedException {
        if (!link.isEmpty()) {
            throw CommandFailedException.usage("--export writes the built-in lessons, and takes no link.");
        }
        try {
            Path page = LabExport.to(directory);
            String example = page.toAbsolutePath().toUri() + "#lesson="
                    + Lesson.all().getFirst().name();
            out.print("Wrote " + Lesson.all().size() + " lessons. The first is " + example, Map.of("address", example));
            return ExitCode.OK;
        } catch (FileAlreadyExistsException e) {
            throw new CommandFailedException(
                    e.getFile() + " exists and is not an export of the lab. Choose another directory.");
        } catch (IOException e) {
            throw new CommandFailedException("Cannot write to " + directory + ": " + FileFailure.reason(e));
        }
    }

    /** Returns the validated fragment of the link, including the {@code #}. */
    private String fragment() throws CommandFailedException {
        String text = link.replaceFirst("^(http[^#]*)?#?", "");
        try {
            var _ = new LabLink(text);
            return text.isEmpty() ? "" : "#" + text;
        } catch (BadLinkException bad) {
            throw CommandFailedException.usage(String.valueOf(bad.getMessage()));
        }
    }

    private void browse(String address) {
        boolean mac = System.getProperty("os.name").startsWith("Mac");
        if (!noBrowser && (mac || System.getenv("DISPLAY") != null || System.getenv("WAYLAND_DISPLAY") != null)) {
            try {
                new ProcessBuilder(mac ? "open" : "xdg-open", address)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start();
            } catch (IOException _) {
                out.note("Could not start a browser. Open the URL manually.");
            }
        }
    }
}
