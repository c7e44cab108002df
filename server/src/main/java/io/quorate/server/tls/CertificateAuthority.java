package io.quorate.server.tls;

import java.math.BigInteger;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.CertIOException;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A certificate authority (CA), with its own certificate and signing key. */
public record CertificateAuthority(X509Certificate certificate, PrivateKey key) {
    private static final int SERIAL_BITS = 120;

    /** Tolerates clock skew between machines. */
    private static final Duration BACKDATING = Duration.ofHours(1);

    /** A certificate with its key. */
    public record Issued(X509Certificate certificate, PrivateKey key) {}

    /** An unsigned certificate and its signer. */
    private record Draft(X500Name issuer, PrivateKey signer, X500Name subject, PublicKey key, Duration validity) {
        X509v3CertificateBuilder builder() {
            Instant now = Instant.now();
            return new JcaX509v3CertificateBuilder(
                    issuer,
                    new BigInteger(SERIAL_BITS, new SecureRandom()).add(BigInteger.ONE),
                    Date.from(now.minus(BACKDATING)),
                    Date.from(now.plus(validity)),
                    subject,
                    key);
        }

        X509Certificate signed(X509v3CertificateBuilder builder) throws GeneralSecurityException {
            try {
                String algorithm = PemFiles.signatureAlgorithm(signer);
                return new JcaX509CertificateConverter()
                        .getCertificate(builder.build(new JcaContentSignerBuilder(algorithm).build(signer)));
            } catch (OperatorCreationException e) {
                throw new GeneralSecurityException("cannot sign with the CA key", e);
            }
        }
    }

    /** Creates a self-signed CA. */
    public static CertificateAuthority create(String name, Duration validity) throws GeneralSecurityException {
        KeyPair keys = keys();
        X500Name subject = new X500NameBuilder().addRDN(BCStyle.CN, name).build();
        Draft draft = new Draft(subject, keys.getPrivate(), subject, keys.getPublic(), validity);
        X509v3CertificateBuilder builder = draft.builder();
        try {
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            builder.addExtension(
                    Extension.subjectKeyIdentifier,
                    false,
                    new JcaX509ExtensionUtils().createSubjectKeyIdentifier(keys.getPublic()));
        } catch (CertIOException e) {
            throw new GeneralSecurityException("cannot encode a certificate extension", e);
        }
        return new CertificateAuthority(draft.signed(builder), keys.getPrivate());
    }

    /**
     * Issues a certificate for a node or a user.
     *
     * @param hosts the subject alternative names: host names and IP addresses
     */
    public Issued issue(Subject owner, List<String> hosts, Duration validity) throws GeneralSecurityException {
        KeyPair keys = keys();
        X500Name issuer =
                X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
        X500Name subject = new X500NameBuilder()
                .addRDN(BCStyle.OU, owner.kind().unit())
                .addRDN(BCStyle.CN, owner.name())
                .build();
        Draft draft = new Draft(issuer, key, subject, keys.getPublic(), validity);
        X509v3CertificateBuilder builder = draft.builder();
        try {
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
            builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(new KeyPurposeId[] {
                KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth
            }));
            builder.addExtension(Extension.subjectAlternativeName, false, names(hosts));
            builder.addExtension(
                    Extension.authorityKeyIdentifier,
                    false,
                    new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(certificate));
        } catch (CertIOException e) {
            throw new GeneralSecurityException("cannot encode a certificate extension", e);
        }
        return new Issued(draft.signed(builder), keys.getPrivate());
    }

    private static GeneralNames names(List<String> hosts) {
        return new GeneralNames(hosts.stream()
                .map(host -> new GeneralName(isIpAddress(host) ? GeneralName.iPAddress : GeneralName.dNSName, host))
                .toArray(GeneralName[]::new));
    }

    private static boolean isIpAddress(String host) {
        try {
            InetAddress _ = InetAddress.ofLiteral(host);
            return true;
        } catch (IllegalArgumentException name) {
            return false;
        }
    }

    private static KeyPair keys() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }
}
