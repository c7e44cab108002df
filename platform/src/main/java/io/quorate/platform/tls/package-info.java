/**
 * TLS for clients and mTLS between nodes. {@link io.quorate.platform.tls.NodeTls} secures a node's listeners, {@link
 * io.quorate.platform.tls.TlsConnector} its outgoing connections, and {@link io.quorate.platform.tls.CertificateAuthority}
 * issues certificates, each of which identifies a {@link io.quorate.platform.tls.Subject}. The nodes of {@code quorate
 * serve} can derive their CA from a {@link io.quorate.platform.tls.ClusterSecret}.
 */
@NullMarked
package io.quorate.platform.tls;

import org.jspecify.annotations.NullMarked;
