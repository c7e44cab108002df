package io.quorate.cli.command;

import io.quorate.client.QuorateClientBuilder;
import io.quorate.client.http.Address;
import io.quorate.client.http.CaCertificates;
import io.quorate.client.http.ConnectionSecurity;
import io.quorate.node.cluster.ClusterDirectory;
import io.quorate.node.cluster.CredentialsFile;
import io.quorate.node.cluster.SecurityFiles;
import io.quorate.node.config.Setting;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.net.HostPort;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.Http;
import io.quorate.transfer.redis.RedisAddress;
import io.quorate.transfer.redis.RedisSockets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that select a cluster and authenticate to it. */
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
            description = "The directory of a cluster started by 'quorate up'. Connects to its controllers.")
    private @Nullable Path data;

    @Option(
            names = "--ca",
            paramLabel = "FILE",
            defaultValue = "${env:CA_FILE}",
            description = "Connects over TLS and trusts the CA certificates in this PEM file. Variable: CA_FILE.")
    private @Nullable Path caFile;

    @Option(
            names = "--credentials",
            paramLabel = "FILE",
            defaultValue = "${env:CREDENTIALS}",
            description = "Authenticates with the credentials in this file: user=… and password=… lines, or a"
                    + " token=… line. Variable: CREDENTIALS.")
    private @Nullable Path credentials;

    @Mixin
    private DefaultPassword password = new DefaultPassword();

    /** The variables are for the first cluster of a command. */
    private Map<String, String> environment = System.getenv();

    /** Selects a second cluster, which a command identifies with its own options. */
    public static ControllerOption of(String controllers, @Nullable Path caFile, @Nullable Path credentials) {
        ControllerOption other = new ControllerOption();
        other.controllers = controllers;
        other.caFile = caFile;
        other.credentials = credentials;
        other.environment = Map.of();
        return other;
    }

    public AdminClient client() throws CommandFailedException {
        return client(REQUEST_TIMEOUT);
    }

    /** @param timeout the timeout of one request */
    public AdminClient client(Duration timeout) throws CommandFailedException {
        List<String> controllers = addresses();
        try {
            ConnectionSecurity security = ConnectionSecurity.of(
                    caFile().map(CaCertificates::trusted),
                    credentialsFile().map(CredentialsFile::credentials),
                    controllers.stream()
                            .flatMap(url -> Address.parse(url).stream())
                            .toList());
            return new AdminClient(controllers, timeout, security);
        } catch (IllegalArgumentException unusable) {
            throw CommandFailedException.usage(String.valueOf(unusable.getMessage()));
        }
    }

    /**
     * Sets the CA certificate and the credentials on a client, and allows time for its TLS handshakes.
     *
     * @throws IllegalArgumentException if a file is unusable
     */
    public void configureSecurity(QuorateClientBuilder client) throws CommandFailedException {
        caFile().ifPresent(client::certificateAuthority);
        credentialsFile().ifPresent(login -> login.addTo(client));
        if (isSecure()) {
            client.connectTimeout(Http.CONNECT_TIMEOUT)
                    .attemptTimeout(Http.CONNECT_TIMEOUT)
                    .deadline(Http.CONNECT_TIMEOUT.multipliedBy(3));
        }
    }

    private boolean isSecure() throws CommandFailedException {
        return caFile().isPresent() || addresses().stream().anyMatch(url -> url.matches("(?i)https:.*"));
    }

    /** Connects to the Redis port of a worker as securely as to the controllers. */
    public RedisSockets redisSockets(HostPort address) throws CommandFailedException {
        Optional<CredentialsFile> login = credentialsFile();
        return new RedisSockets(
                new RedisAddress(
                        isSecure(),
                        address.host(),
                        address.port(),
                        Optional.empty(),
                        login.map(CredentialsFile::user).orElse(""),
                        login.map(CredentialsFile::secret).orElse("")),
                caFile(),
                Optional.empty(),
                Optional.empty());
    }

    private Optional<Path> caFile() {
        return Optional.ofNullable(caFile).or(() -> localSecureCluster().map(SecurityFiles::caCertificate));
    }

    private Optional<CredentialsFile> credentialsFile() throws CommandFailedException {
        Optional<Path> file =
                Optional.ofNullable(credentials).or(() -> localSecureCluster().map(SecurityFiles::credentials));
        return file.isPresent()
                ? Optional.of(CredentialsFile.read(file.get()))
                : password.read(environment).map(CredentialsFile::ofDefaultUser);
    }

    private Optional<String> variable(Setting setting) {
        return DefaultPassword.variable(environment, setting);
    }

    /** Returns the security files of the 'quorate up' cluster, if it is secured and no other cluster was selected. */
    private Optional<SecurityFiles> localSecureCluster() {
        boolean remote = controllers != null
                || (data == null && variable(Setting.CONTROLLER_ADDRESSES).isPresent());
        return remote
                ? Optional.empty()
                : Optional.of(new SecurityFiles(root())).filter(SecurityFiles::isAuthenticationRequired);
    }

    public ClusterDirectory directory() {
        return new ClusterDirectory(root());
    }

    private Path root() {
        return data == null ? Path.of("quorate-data") : data;
    }

    /** Returns the controllers' addresses, without a trailing slash. */
    public List<String> addresses() throws CommandFailedException {
        if (controllers == null && (data != null || localSecureCluster().isPresent())) {
            return directory().existingPlan().controllerAddresses();
        }
        String given = Optional.ofNullable(controllers)
                .or(() -> variable(Setting.CONTROLLER_ADDRESSES))
                .orElse(Setting.CONTROLLER_ADDRESSES.defaultValue());
        List<String> addresses = new ArrayList<>();
        for (String address : given.split(",", -1)) {
            addresses.add(Address.parse(address.strip())
                    .map(Address::toString)
                    .orElseThrow(() -> CommandFailedException.usage("Invalid controller address '" + address
                            + "'. Set --controller or CONTROLLER to a comma-separated list of URLs, such as"
                            + " http://10.0.0.1:8000.")));
        }
        return addresses;
    }
}
