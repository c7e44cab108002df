package io.quorate.cli.command;

import io.quorate.cli.CommandFailedException;
import io.quorate.cli.client.ClusterClient;
import io.quorate.cli.client.CredentialsFile;
import io.quorate.cli.cluster.ClusterDirectory;
import io.quorate.cli.cluster.SecurityFiles;
import io.quorate.client.QuorateClientBuilder;
import io.quorate.client.http.Address;
import io.quorate.client.http.CaCertificates;
import io.quorate.client.http.ConnectionSecurity;
import io.quorate.server.config.InvalidSettingsException;
import io.quorate.server.config.Setting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Which cluster a verb is about. */
public final class ControllerOption {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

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
    private @Nullable Path caFile;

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
        other.caFile = authority;
        other.credentials = credentials;
        return other;
    }

    public ClusterClient client() throws InvalidSettingsException, CommandFailedException {
        List<String> controllers = addresses();
        try {
            ConnectionSecurity trust = ConnectionSecurity.of(
                    caFile().map(CaCertificates::trusted),
                    credentialsFile().map(CredentialsFile::credentials),
                    controllers.stream()
                            .flatMap(url -> Address.parse(url).stream())
                            .toList());
            return new ClusterClient(controllers, REQUEST_TIMEOUT, trust);
        } catch (IllegalArgumentException unusable) {
            throw CommandFailedException.usage(String.valueOf(unusable.getMessage()));
        }
    }

    /**
     * Has a client trust whom this says, and sign in.
     *
     * @throws IllegalArgumentException when a file cannot be used
     */
    public void configureSecurity(QuorateClientBuilder client) throws CommandFailedException {
        caFile().ifPresent(client::certificateAuthority);
        credentialsFile().ifPresent(login -> login.addTo(client));
    }

    private Optional<Path> caFile() {
        return Optional.ofNullable(caFile).or(() -> localSecureCluster().map(SecurityFiles::caCertificate));
    }

    private Optional<CredentialsFile> credentialsFile() throws CommandFailedException {
        Optional<Path> file =
                Optional.ofNullable(credentials).or(() -> localSecureCluster().map(SecurityFiles::credentials));
        return file.isPresent() ? Optional.of(CredentialsFile.read(file.get())) : Optional.empty();
    }

    /** The secure cluster that is asked if nobody says which one, or that somebody names by its folder. */
    private Optional<SecurityFiles> localSecureCluster() {
        boolean remote =
                controllers != null || (data == null && environmentAddresses().isPresent());
        return remote
                ? Optional.empty()
                : Optional.of(new SecurityFiles(root())).filter(SecurityFiles::isAuthenticationRequired);
    }

    private static Optional<String> environmentAddresses() {
        return Optional.ofNullable(System.getenv(Setting.CONTROLLER_ADDRESSES.variable()))
                .filter(text -> !text.isBlank());
    }

    /** The folder of the cluster, for a verb that needs one. */
    ClusterDirectory directory() {
        return new ClusterDirectory(root());
    }

    private Path root() {
        return data == null ? Path.of("quorate-data") : data;
    }

    /** The controllers' addresses, without a slash at the end. */
    public List<String> addresses() throws InvalidSettingsException, CommandFailedException {
        if (controllers == null && (data != null || localSecureCluster().isPresent())) {
            return directory().existingPlan().controllerAddresses();
        }
        String given = Optional.ofNullable(controllers)
                .or(ControllerOption::environmentAddresses)
                .orElse(Setting.CONTROLLER_ADDRESSES.defaultValue());
        List<String> addresses = new ArrayList<>();
        for (String address : given.split(",", -1)) {
            addresses.add(Address.parse(address.strip())
                    .map(Address::toString)
                    .orElseThrow(() -> new InvalidSettingsException("'" + address
                            + "' is not the address of a controller: give --controller or CONTROLLER http:// or"
                            + " https://, a host and a port, with commas between several.")));
        }
        return addresses;
    }
}
