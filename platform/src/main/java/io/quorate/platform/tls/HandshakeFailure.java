package io.quorate.platform.tls;

import io.quorate.platform.tls.PeerIdentityVerifier.UnexpectedIdentityException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;

/** Translates certificate errors of a TLS handshake into actionable messages. */
final class HandshakeFailure {
    static final String UNTRUSTED = "the peer's certificate is not signed by a CA in " + NodeCertificate.CA_FILE
            + "; use one CA for both sides, or add the peer's CA to that file";

    /** As the JDK and BoringSSL report it. */
    private static final Pattern ALERT = Pattern.compile("(?:Received fatal alert: |_ALERT_)(\\w+)");

    private HandshakeFailure() {}

    /** Returns empty if no certificate caused the failure, for example if the peer does not support TLS. */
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
                Optional.of("the peer's certificate has expired (" + expired.getMessage()
                        + "); renew it, or check this machine's clock");
            case CertificateNotYetValidException early ->
                Optional.of("the peer's certificate is not valid yet (" + early.getMessage()
                        + "); check the clocks of both machines");
            case UnexpectedIdentityException another -> Optional.ofNullable(another.getMessage());
            case GeneralSecurityException _ -> Optional.of(UNTRUSTED);
            case SSLPeerUnverifiedException another -> Optional.ofNullable(another.getMessage());
            case SSLException e -> alert(String.valueOf(e.getMessage()));
            default -> Optional.empty();
        };
    }

    private static Optional<String> alert(String message) {
        Matcher alert = ALERT.matcher(message);
        return alert.find()
                ? Optional.of("the peer rejected this node's certificate ("
                        + alert.group(1).toLowerCase(Locale.ROOT) + "); see the peer's log")
                : Optional.empty();
    }
}
