package io.quorate.client.http;

import java.net.http.HttpClient;
import java.security.GeneralSecurityException;
import java.security.KeyManagementException;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/**
 * Defers the initialization of the JVM's default TLS context until the first {@code https} request. {@link HttpClient}
 * would initialize it eagerly, which takes a third of a short program's run time.
 */
final class LazyTls extends SSLContextSpi {
    private final Optional<SSLContext> ca;
    private final UnderscoredHosts hosts;

    private LazyTls(Optional<SSLContext> ca, UnderscoredHosts hosts) {
        this.ca = ca;
        this.hosts = hosts;
    }

    static HttpClient.Builder client(Optional<SSLContext> ca, UnderscoredHosts hosts) {
        return HttpClient.newBuilder()
                .sslContext(new SSLContext(new LazyTls(ca, hosts), null, "Default") {})
                .sslParameters(new SSLParameters());
    }

    private SSLContext context() {
        try {
            return ca.isPresent() ? ca.get() : SSLContext.getDefault();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JVM does not support TLS", e);
        }
    }

    @Override
    protected SSLEngine engineCreateSSLEngine(String host, int port) {
        String name = hosts.nameOf(host, port);
        try {
            SSLContext context =
                    name.equals(host) || ca.isPresent() ? context() : UnderscoredHostVerifier.context(null);
            return context.createSSLEngine(name, port);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support TLS", e);
        }
    }

    @Override
    protected SSLEngine engineCreateSSLEngine() {
        return context().createSSLEngine();
    }

    @Override
    protected SSLSocketFactory engineGetSocketFactory() {
        return context().getSocketFactory();
    }

    @Override
    protected SSLServerSocketFactory engineGetServerSocketFactory() {
        return context().getServerSocketFactory();
    }

    @Override
    protected SSLSessionContext engineGetServerSessionContext() {
        return context().getServerSessionContext();
    }

    @Override
    protected SSLSessionContext engineGetClientSessionContext() {
        return context().getClientSessionContext();
    }

    @Override
    protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random)
            throws KeyManagementException {
        throw new KeyManagementException("the default TLS context is already initialized");
    }
}
