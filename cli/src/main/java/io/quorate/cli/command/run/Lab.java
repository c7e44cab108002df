package io.quorate.cli.command.run;

import io.quorate.cli.CommandFailedException;
import io.quorate.cli.ExitCode;
import io.quorate.cli.command.Output;
import io.quorate.cli.command.ShutdownHook;
import io.quorate.cli.lab.LabServer;
import io.quorate.simulation.lab.BadLinkException;
import io.quorate.simulation.lab.Experiment;
import io.quorate.simulation.lab.LabLink;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate lab}: a page on which to break a simulated cluster and see why nothing is lost. */
@Command(name = "lab", description = "Opens a page on which you break a simulated cluster and see why nothing is lost.")
public final class Lab implements Callable<Integer> {
    private static final int DEFAULT_PORT = 8800;
    private static final int MAX_PORT = 65_535;

    /** Where the lab is unless somebody moves it. */
    static final String ADDRESS = "http://localhost:" + DEFAULT_PORT + "/";

    @Mixin
    private Output out = new Output();

    @Parameters(
            arity = "0..1",
            paramLabel = "LINK",
            description = "A link to a run, in quotes. Only what follows its # counts.")
    private String link = "";

    @Option(
            names = "--port",
            paramLabel = "N",
            description = "The port of the page; 0 for any. Default: " + DEFAULT_PORT + ".")
    private int port = DEFAULT_PORT;

    @Option(
            names = "--bind",
            paramLabel = "HOST",
            description = "The interface; 0.0.0.0 lets other machines in. Default: localhost.")
    private String bind = "localhost";

    @Option(names = "--no-browser", description = "Only prints the address.")
    private boolean noBrowser;

    @Override
    public Integer call() throws CommandFailedException, InterruptedException {
        String run = run();
        if (port < 0 || port > MAX_PORT) {
            throw new CommandFailedException(ExitCode.USAGE, "--port is from 0 to " + MAX_PORT + ".");
        }
        // The core's classes load while the server and the browser start.
        Thread.ofPlatform()
                .daemon()
                .start(() -> Experiment.ofQuorate(0, Optional.empty()).runUntil(1_000));
        InetSocketAddress at = new InetSocketAddress(bind, port);
        try (LabServer server = new LabServer(at)) {
            String host = bind.contains(":") ? "[" + bind + "]" : bind;
            String address = "http://" + (at.getAddress().isAnyLocalAddress() ? "localhost" : host) + ":"
                    + server.port() + "/" + run;
            ShutdownHook.graceful(() -> {});
            out.print("The lab is open at " + address, Map.of("address", address));
            out.note("Nothing in it is real, so break what you like. Ctrl-C closes it.");
            browse(address);
            Thread.currentThread().join();
        } catch (IOException e) {
            throw new CommandFailedException(
                    ExitCode.FAILED,
                    "The lab cannot listen at %s:%s (%s). If one is open there, use it; otherwise change --port or --bind."
                            .formatted(bind, port, e.getMessage()));
        }
        return ExitCode.OK;
    }

    /** The end of the address, from its # on. */
    private String run() throws CommandFailedException {
        String text = link.replaceFirst("^(http[^#]*)?#?", "");
        try {
            var _ = new LabLink(text);
            return text.isEmpty() ? "" : "#" + text;
        } catch (BadLinkException bad) {
            throw new CommandFailedException(ExitCode.USAGE, String.valueOf(bad.getMessage()));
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
                out.note("No browser could be started: open the address yourself.");
            }
        }
    }
}
