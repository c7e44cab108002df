/**
 * TLS with clients and between processes.
 *
 * <p>{@link io.quorate.server.tls.NodeTls} puts it before the protocol of a port, and refuses what is plain once TLS is
 * required. {@link io.quorate.server.tls.TlsConnector} opens connections to other processes. A
 * {@link io.quorate.server.tls.Subject} is who shows a certificate, and {@link io.quorate.server.tls.CertificateAuthority} makes them.
 */
@NullMarked
package io.quorate.server.tls;

import org.jspecify.annotations.NullMarked;
