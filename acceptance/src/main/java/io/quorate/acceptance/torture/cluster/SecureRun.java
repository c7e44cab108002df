package io.quorate.acceptance.torture.cluster;

import io.quorate.acceptance.harness.ControllerView;
import io.quorate.acceptance.harness.Polling;
import io.quorate.client.http.CaCertificates;
import io.quorate.node.config.Setting;
import io.quorate.platform.threads.Pause;
import io.quorate.platform.tls.CertificateAuthority;
import io.quorate.platform.tls.InvalidCertificateException;
import io.quorate.platform.tls.PemDirectory;
import io.quorate.platform.tls.Subject;
import java.io.IOException;
import java.net.Authenticator;
import java.net.PasswordAuthentication;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;

/** The certificates and administrator of a secure run, and its changes of the security mode. */
public final class SecureRun {
    public static final String USER = "admin";
    public static final String PASSWORD = "of the run";

    private static final Duration VALIDITY = Duration.ofDays(30);
    private static final long PAUSE_MILLIS = 500;

    /** The sequence of security modes: on, off, and on again. */
    private static final List<String> MODES = List.of("optional", "required", "optional", "off", "required");

    private final Path directory;
    private final CertificateAuthority ca;

    SecureRun(Path directory) {
        this.directory = directory;
        try {
            Files.createDirectories(directory);
            Files.writeString(directory.resolve("password"), PASSWORD);
            this.ca = CertificateAuthority.create("torture", VALIDITY);
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Issues a node's certificate and returns its security settings. */
    Map<Setting, String> issueCertificate(String id, String host) {
        boolean isWorker = id.startsWith("w");
        Path own = directory.resolve(id);
        try {
            new PemDirectory(own)
                    .write(
                            ca,
                            ca.issue(
                                    new Subject(isWorker ? Subject.Kind.WORKER : Subject.Kind.CONTROLLER, id),
                                    List.of(host),
                                    VALIDITY));
        } catch (GeneralSecurityException | InvalidCertificateException e) {
            throw new IllegalStateException(e);
        }
        Map<Setting, String> settings = new EnumMap<>(Setting.class);
        settings.put(Setting.TLS_DIR, own.toString());
        if (!isWorker) {
            settings.put(
                    Setting.ADMIN_PASSWORD_FILE, directory.resolve("password").toString());
        }
        return settings;
    }

    /** Returns a context that trusts the CA. */
    public SSLContext tls() {
        return CaCertificates.trusted(caCertificate());
    }

    public Path caCertificate() {
        return directory.resolve("c1").resolve("ca.crt");
    }

    /** Configures a client to trust the CA and to authenticate as the administrator. */
    public HttpClient.Builder authenticated(HttpClient.Builder client) {
        return client.sslContext(tls()).authenticator(new Authenticator() {
            @Override
            protected PasswordAuthentication getPasswordAuthentication() {
                return new PasswordAuthentication(USER, PASSWORD.toCharArray());
            }
        });
    }

    /** Steps through the security modes under load, spread evenly over the given duration. */
    public void switchModes(ControllerView view, Duration duration, Consumer<String> events) {
        for (int step = 0; step < MODES.size(); step++) {
            Pause.millis(duration.toMillis() / (MODES.size() + 1));
            String security = MODES.get(step);
            boolean switched = Polling.until(
                    duration,
                    () -> Pause.millis(PAUSE_MILLIS)
                            && view.post("/admin/settings", Map.of("security", security))
                                    .isSuccess());
            events.accept("security is " + (switched ? "" : "not ") + security);
        }
    }
}
