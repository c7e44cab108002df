package io.quorate.cli.command;

import io.quorate.cli.CommandRefusedException;
import io.quorate.cli.client.ClusterClient;
import io.quorate.cli.client.SignIn;
import io.quorate.cli.cluster.ClusterFolder;
import io.quorate.cli.cluster.SecureFolder;
import io.quorate.client.QuorateClientBuilder;
import io.quorate.client.http.Address;
import io.quorate.client.http.Authority;
import io.quorate.client.http.Trust;
import io.quorate.server.config.Setting;
import io.quorate.server.config.SettingsRefusedException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Which cluster a verb is about. */
public final class ControllerOption {
    private static final Duration LIMIT = Duration.ofSeconds(10);

    @Option(
            names = "--controller",
            paramLabel = "URL[,URL]",
            description = "The controllers' HTTP addresses. Default: http://127.0.0.1:8000. Variable: CONTROLLER.")
    private @Nullable String controllers;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "The folder of a cluster started by 'quorate up'; its controllers are asked.")
    private @Nullable Path data;

    @Option(
            names = "--ca",
            paramLabel = "FILE",
            defaultValue = "${env:CA_FILE}",
            description =
                    "Asks by TLS, and trusts the certificates of the authority in this file, in PEM. Variable: CA_FILE.")
    private @Nullable Path authority;

    @Option(
            names = "--credentials",
            paramLabel = "FILE",
            defaultValue = "${env:CREDENTIALS}",
            description =
                    "Signs in with what this file says: a line user=… and a line password=…, or a line token=…. Variable:"
                            + " CREDENTIALS.")
    private @Nullable Path credentials;

    /** A second cluster, which a verb names by options of its own. */
    public static ControllerOption of(String controllers, @Nullable Path authority, @Nullable Path credentials) {
        ControllerOption other = new ControllerOption();
        other.controllers = controllers;
        other.authority = authority;
        other.credentials = credentials;
        return other;
    }

    public ClusterClient client() throws SettingsRefusedException, CommandRefusedException {
        List<String> controllers = addresses();
        try {
            Trust trust = Trust.of(
                    authority().map(Authority::trusted),
                    signIn().map(SignIn::credentials),
                    controllers.stream()
                            .flatMap(url -> Address.parse(url).stream())
                            .toList());
            return new ClusterClient(controllers, LIMIT, trust);
        } catch (IllegalArgumentException unusable) {
            throw CommandRefusedException.usage(String.valueOf(unusable.getMessage()));
        }
    }

    /**
     * Has a client trust whom this says, and sign in.
     *
     * @throws IllegalArgumentException when a file cannot be used
     */
    public void addTrust(QuorateClientBuilder client) throws CommandRefusedException {
        authority().ifPresent(client::certificateAuthority);
        signIn().ifPresent(who -> who.addTo(client));
    }

    private Optional<Path> authority() {
        return Optional.ofNullable(authority).or(() -> own().map(SecureFolder::authority));
    }

    private Optional<SignIn> signIn() throws CommandRefusedException {
        Optional<Path> file = Optional.ofNullable(credentials).or(() -> own().map(SecureFolder::credentials));
        return file.isPresent() ? Optional.of(SignIn.in(file.get())) : Optional.empty();
    }

    /** The secure cluster that is asked if nobody says which one, or that somebody names by its folder. */
    private Optional<SecureFolder> own() {
        boolean others = controllers != null || (data == null && variable().isPresent());
        return others ? Optional.empty() : Optional.of(new SecureFolder(root())).filter(SecureFolder::isShut);
    }

    private static Optional<String> variable() {
        return Optional.ofNullable(System.getenv(Setting.CONTROLLER_ADDRESSES.variable()))
                .filter(text -> !text.isBlank());
    }

    /** The folder of the cluster, for a verb that needs one. */
    ClusterFolder folder() {
        return new ClusterFolder(root());
    }

    private Path root() {
        return data == null ? Path.of("quorate-data") : data;
    }

    /** The controllers' addresses, without a slash at the end. */
    public List<String> addresses() throws SettingsRefusedException, CommandRefusedException {
        if (controllers == null && (data != null || own().isPresent())) {
            return folder().existingPlan().controllerAddresses();
        }
        String given = Optional.ofNullable(controllers)
                .or(ControllerOption::variable)
                .orElse(Setting.CONTROLLER_ADDRESSES.fallback());
        List<String> addresses = new ArrayList<>();
        for (String address : given.split(",", -1)) {
            addresses.add(Address.parse(address.strip())
                    .map(Address::toString)
                    .orElseThrow(() -> new SettingsRefusedException("'" + address
                            + "' is not the address of a controller: give --controller or CONTROLLER http:// or"
                            + " https://, a host and a port, with commas between several.")));
        }
        return addresses;
    }
}
