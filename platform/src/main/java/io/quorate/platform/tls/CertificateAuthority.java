package io.quorate.platform.tls;

import java.math.BigInteger;
import java.net.InetAddress;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.ECPublicKeySpec;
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
import org.bouncycastle.math.ec.custom.sec.SecP256R1Curve;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A certificate authority (CA), with its own certificate and signing key. */
public record CertificateAuthority(X509Certificate certificate, PrivateKey key) {
    private static final int SERIAL_BITS = 120;

    /** Tolerates clock skew between machines. */
    private static final Duration BACKDATING = Duration.ofHours(1);

    /** The end is RFC 5280's date for a certificate without expiry. No clock can be wrong enough to matter. */
    private static final Period FOREVER = new Period(Instant.EPOCH, Instant.parse("9999-12-31T23:59:59Z"));

    private static final String CURVE = "secp256r1";

    private record Period(Instant start, Instant end) {
        static Period fromNow(Duration validity) {
            Instant now = Instant.now();
            return new Period(now.minus(BACKDATING), now.plus(validity));
        }
    }

    /** A certificate with its key. */
    public record Issued(X509Certificate certificate, PrivateKey key) {}

    /** An unsigned certificate and its signer. */
    private record Draft(X500Name issuer, PrivateKey signer, X500Name subject, PublicKey key, Period validity) {
        X509v3CertificateBuilder builder(BigInteger serial) {
            return new JcaX509v3CertificateBuilder(
                    issuer, serial, Date.from(validity.start()), Date.from(validity.end()), subject, key);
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
        return create(name, keys(), randomSerial(), Period.fromNow(validity));
    }

    /** Creates a CA that never expires. All CAs with the same name and seed accept each other's certificates. */
    static CertificateAuthority derive(String name, byte[] seed) throws GeneralSecurityException {
        AlgorithmParameters named = AlgorithmParameters.getInstance("EC");
        named.init(new ECGenParameterSpec(CURVE));
        ECParameterSpec curve = named.getParameterSpec(ECParameterSpec.class);
        BigInteger scalar = new BigInteger(1, seed)
                .mod(curve.getOrder().subtract(BigInteger.ONE))
                .add(BigInteger.ONE);
        // The JDK cannot compute the public key of a given private key.
        var point = new SecP256R1Curve()
                .createPoint(
                        curve.getGenerator().getAffineX(), curve.getGenerator().getAffineY())
                .multiply(scalar)
                .normalize();
        ECPoint affine = new ECPoint(
                point.getAffineXCoord().toBigInteger(), point.getAffineYCoord().toBigInteger());
        KeyFactory factory = KeyFactory.getInstance("EC");
        KeyPair keys = new KeyPair(
                factory.generatePublic(new ECPublicKeySpec(affine, curve)),
                factory.generatePrivate(new ECPrivateKeySpec(scalar, curve)));
        return create(name, keys, BigInteger.ONE, FOREVER);
    }

    private static BigInteger randomSerial() {
        return new BigInteger(SERIAL_BITS, new SecureRandom()).add(BigInteger.ONE);
    }

    private static CertificateAuthority create(String name, KeyPair keys, BigInteger serial, Period validity)
            throws GeneralSecurityException {
        X500Name subject = new X500NameBuilder().addRDN(BCStyle.CN, name).build();
        Draft draft = new Draft(subject, keys.getPrivate(), subject, keys.getPublic(), validity);
        X509v3CertificateBuilder builder = draft.builder(serial);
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
        return issue(owner, hosts, Period.fromNow(validity));
    }

    Issued issueForever(Subject owner, String host) throws GeneralSecurityException {
        return issue(owner, List.of(host), FOREVER);
    }

    private Issued issue(Subject owner, List<String> hosts, Period validity) throws GeneralSecurityException {
        KeyPair keys = keys();
        X500Name issuer =
                X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
        X500Name subject = new X500NameBuilder()
                .addRDN(BCStyle.OU, owner.kind().unit())
                .addRDN(BCStyle.CN, owner.name())
                .build();
        Draft draft = new Draft(issuer, key, subject, keys.getPublic(), validity);
        X509v3CertificateBuilder builder = draft.builder(randomSerial());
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
        generator.initialize(new ECGenParameterSpec(CURVE));
        return generator.generateKeyPair();
    }
}
