/**
 * TLS for clients and mTLS between nodes. {@link io.quorate.platform.tls.NodeTls} secures a node's listeners, {@link
 * io.quorate.platform.tls.TlsConnector} its outgoing connections, and {@link io.quorate.platform.tls.CertificateAuthority}
 * issues certificates, each of which identifies a {@link io.quorate.platform.tls.Subject}. The nodes of {@code quorate
 * serve} can derive their CA from a {@link io.quorate.platform.tls.ClusterSecret}.
 *
 * <p>A PEM file may have both certificates and a key, with any text between them. Certificates may also be in DER, PKCS
 * #7 or OpenSSL's trusted format, whose trust settings are ignored.
 */
@NullMarked
package io.quorate.platform.tls;

import org.jspecify.annotations.NullMarked;
