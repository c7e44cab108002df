package io.quorate.platform.tls;

import io.netty.handler.ssl.DelegatingSslContext;
import io.netty.handler.ssl.SslContext;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

/**
 * What a configuration of Redis can say about TLS for clients, beyond the files of the certificate. Names are those of the
 * JDK, and an empty list stands for the defaults.
 *
 * @param keyPassword empty if the key is not encrypted
 * @param caDirectory further trusted CAs, under the hashed names that OpenSSL looks up
 * @param namesUsers whether the common name of a client's certificate is a user
 */
public record TlsOptions(
        List<String> protocols,
        List<String> suites,
        List<String> groups,
        String keyPassword,
        Optional<Path> caDirectory,
        boolean namesUsers) {
    public static final TlsOptions DEFAULT =
            new TlsOptions(List.of("TLSv1.3", "TLSv1.2"), List.of(), List.of(), "", Optional.empty(), false);

    /** Netty's BoringSSL cannot restrict the suites of TLS 1.3, so these need the JDK's implementation. */
    boolean restrictsAlgorithms() {
        return !suites.isEmpty() || !groups.isEmpty();
    }

    SslContext restrict(SslContext context) {
        if (!restrictsAlgorithms()) {
            return context;
        }
        return new DelegatingSslContext(context) {
            @Override
            protected void initEngine(SSLEngine engine) {
                SSLParameters parameters = engine.getSSLParameters();
                if (!suites.isEmpty()) {
                    parameters.setCipherSuites(suites.toArray(String[]::new));
                }
                if (!groups.isEmpty()) {
                    parameters.setNamedGroups(groups.toArray(String[]::new));
                }
                engine.setSSLParameters(parameters);
            }
        };
    }

    /** Keeps the password out of logs. */
    @Override
    public String toString() {
        return "TlsOptions" + protocols;
    }
}
