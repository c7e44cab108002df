package io.quorate.server.tls;

import io.quorate.server.tls.IdentityTrustManager.UnexpectedIdentityException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;

/** What one side of a connection has against the certificate of the other, in words that say what to do. */
final class HandshakeFailure {
    private static final Pattern ALERT = Pattern.compile("Received fatal alert: (\\w+)");

    private HandshakeFailure() {}

    /** Empty when the handshake failed for another reason, such as a process that does not speak TLS. */
    static Optional<String> of(Throwable failure) {
        Deque<Throwable> causes = new ArrayDeque<>();
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            causes.push(cause);
        }
        return causes.stream().flatMap(cause -> describe(cause).stream()).findFirst();
    }

    private static Optional<String> describe(Throwable cause) {
        return switch (cause) {
            case CertificateExpiredException expired ->
                Optional.of("its certificate has ended (" + expired.getMessage()
                        + "): give it a new one, or look at the clock of this machine");
            case CertificateNotYetValidException early ->
                Optional.of("its certificate is not valid yet (" + early.getMessage()
                        + "): look at the clocks of both machines");
            case UnexpectedIdentityException another -> Optional.ofNullable(another.getMessage());
            case GeneralSecurityException _ ->
                Optional.of("its certificate is of no authority in " + NodeCertificate.CA_FILE
                        + ": let one authority sign both, or add the other one to that file");
            case SSLPeerUnverifiedException another -> Optional.ofNullable(another.getMessage());
            case SSLException refused -> alert(String.valueOf(refused.getMessage()));
            default -> Optional.empty();
        };
    }

    private static Optional<String> alert(String message) {
        Matcher alert = ALERT.matcher(message);
        return alert.find()
                ? Optional.of("it refuses the certificate of this process (" + alert.group(1) + "); its log has more")
                : Optional.empty();
    }
}
