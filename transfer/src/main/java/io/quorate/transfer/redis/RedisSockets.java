package io.quorate.transfer.redis;

import io.quorate.client.http.UnderscoredHostVerifier;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.files.Closing;
import io.quorate.platform.tls.InvalidCertificateException;
import io.quorate.platform.tls.PemFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;

/** Connects to a Redis server. Over TLS, the server's certificate chain and host name are always verified. */
public final class RedisSockets {
    private static final int CONNECT_MILLIS = 2_000;
    private static final int TLS_HANDSHAKE_MILLIS = 30_000;

    private final RedisAddress address;
    private final Optional<SSLContext> tls;

    /**
     * @param ca the CA certificates to trust instead of the system's, in PEM
     * @param certificate the client certificate, in PEM
     * @param key its private key, unless that is in the same file
     */
    public RedisSockets(RedisAddress address, Optional<Path> ca, Optional<Path> certificate, Optional<Path> key)
            throws CommandFailedException {
        this(address, address.tls() ? Optional.of(context(ca, certificate, key)) : Optional.empty());
    }

    private RedisSockets(RedisAddress address, Optional<SSLContext> tls) {
        this.address = address;
        this.tls = tls;
    }

    /** Connects to another server with the same TLS settings. */
    public RedisSockets to(RedisAddress other) {
        return new RedisSockets(other, tls);
    }

    private static SSLContext context(Optional<Path> ca, Optional<Path> certificate, Optional<Path> key)
            throws CommandFailedException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    certificate.isEmpty()
                            ? null
                            : new KeyManager[] {PemFiles.keyManager(certificate.get(), key.orElse(certificate.get()))},
                    ca.isEmpty() ? null : new TrustManager[] {PemFiles.trustManager(ca.get())},
                    null);
            return context;
        } catch (InvalidCertificateException unusable) {
            throw CommandFailedException.usage(String.valueOf(unusable.getMessage()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support TLS", e);
        }
    }

    public RedisAddress address() {
        return address;
    }

    /** Tries each address of the host. Closing the socket resets the connection, which discards what has not been sent. */
    Socket connect(ServerKind kind) throws UnavailableException {
        InetAddress[] hosts;
        try {
            hosts = InetAddress.getAllByName(address.host());
        } catch (UnknownHostException e) {
            throw new UnavailableException(address + ": the host " + address.host() + " is unknown");
        }
        String reason = "Failed to connect to " + address.host() + ":" + address.port();
        for (InetAddress host : hosts) {
            Socket socket = new Socket();
            try {
                socket.setKeepAlive(true);
                socket.setTcpNoDelay(true);
                socket.setSoLinger(true, 0);
                socket.setSoTimeout(TLS_HANDSHAKE_MILLIS);
                socket.connect(new InetSocketAddress(host, address.port()), CONNECT_MILLIS);
                return tls.isPresent() ? startTls(socket, tls.get()) : socket;
            } catch (IOException | CertificateException failed) {
                reason = socket.isConnected() ? withAdvice(failed, kind) : reason;
                Closing.quietly(socket);
            }
        }
        throw new UnavailableException(address + ": " + reason);
    }

    /** Translates the failure of a handshake into a cause and a remedy, worded as the end of a sentence. */
    String withAdvice(Exception failure, ServerKind kind) {
        String reason = String.valueOf(failure.getMessage()).replaceFirst("\\.$", "");
        if (reason.contains("PKIX path building")) {
            return "its certificate is not signed by a trusted CA; specify the CA certificate with " + kind.caOption;
        } else if (reason.contains("subject alternative") || reason.contains("No name matching")) {
            return "its certificate is not valid for " + address.host() + ": use a host name that it lists";
        }
        return reason
                + (address.tls()
                        ? ". If the server requires a client certificate, specify one with --redis-cert and"
                                + " --redis-key; if it does not use TLS, use redis://"
                        : ". If the server requires TLS, use rediss://");
    }

    private Socket startTls(Socket plaintext, SSLContext context) throws IOException, CertificateException {
        SSLSocket socket =
                (SSLSocket) context.getSocketFactory().createSocket(plaintext, address.host(), address.port(), true);
        // The JDK's host name verification rejects every name with an underscore.
        boolean checkedByJdk = !address.host().contains("_");
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm(checkedByJdk ? "HTTPS" : null);
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        if (!checkedByJdk) {
            UnderscoredHostVerifier.requireName(
                    (X509Certificate) socket.getSession().getPeerCertificates()[0], address.host());
        }
        return socket;
    }
}
