package io.quorate.platform.tls;

import io.quorate.api.pem.PemFile;
import io.quorate.platform.files.DurableFiles;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.interfaces.EdECKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509KeyManager;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.PEMEncryptedKeyPair;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcePEMDecryptorProviderBuilder;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;
import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.pkcs.jcajce.JcePKCSPBEInputDecryptorProviderBuilder;

/** Reads PEM certificates and private keys, with actionable error messages. */
public final class PemFiles {
    /** The name of the only key in a key manager. */
    static final String KEY_ALIAS = "own";

    private static final List<String> ALGORITHMS = List.of("RSA", "EC", "Ed25519", "Ed448");
    private static final char[] NO_PASSWORD = {};
    private static final byte[] SAMPLE = {1, 2, 3};

    private PemFiles() {}

    /** The first private key in a file: unencrypted PKCS #8, PKCS #1 (RSA) or SEC 1 (EC). */
    public static PrivateKey privateKey(Path file) throws InvalidCertificateException {
        return privateKey(file, "");
    }

    /** @param password empty if the key must not be encrypted */
    static PrivateKey privateKey(Path file, String password) throws InvalidCertificateException {
        PemFile.Block block = read(file).blocks().stream()
                .filter(each -> each.label().endsWith("PRIVATE KEY"))
                .findFirst()
                .orElseThrow(() -> new InvalidCertificateException(
                        file + " contains no private key. It must have a BEGIN PRIVATE KEY, BEGIN RSA PRIVATE"
                                + " KEY or BEGIN EC PRIVATE KEY line."));
        boolean isEncrypted =
                block.label().startsWith("ENCRYPTED") || block.body().contains("Proc-Type:");
        if (isEncrypted && password.isEmpty()) {
            throw new InvalidCertificateException(file
                    + " contains an encrypted private key. Decrypt it with 'openssl pkey -in " + file + " -out NEW'.");
        }
        // Bouncy Castle is stricter about the layout than PemFile, but only it reads the headers of an encrypted key.
        String body = isEncrypted ? block.body() : "\n" + Base64.getEncoder().encodeToString(block.der()) + "\n";
        byte[] encoded =
                block.label().equals("PRIVATE KEY") ? block.der() : pkcs8(block.label(), body, password.toCharArray());
        if (isEncrypted && encoded.length == 0) {
            throw new InvalidCertificateException(file + " cannot be decrypted. Check tls-key-file-pass.");
        }
        for (String algorithm : ALGORITHMS) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(encoded));
            } catch (GeneralSecurityException another) {
                // The encoding names its algorithm, and only that factory accepts it.
            }
        }
        throw new InvalidCertificateException(file + " contains a corrupt or unsupported key (BEGIN " + block.label()
                + "). It must be RSA, EC with a named curve, Ed25519 or Ed448.");
    }

    /**
     * The key as PKCS #8, the only form that the JDK reads; empty if it is malformed. The JDK also lacks OpenSSL's traditional
     * encryption, and some of the ciphers of PKCS #8.
     */
    private static byte[] pkcs8(String label, String body, char[] password) {
        String text = "-----BEGIN %1$s-----%2$s-----END %1$s-----".formatted(label, body);
        try (PEMParser parser = new PEMParser(new StringReader(text))) {
            PrivateKeyInfo key = switch (parser.readObject()) {
                case PEMEncryptedKeyPair traditional ->
                    traditional
                            .decryptKeyPair(new JcePEMDecryptorProviderBuilder()
                                    .setProvider(new BouncyCastleProvider())
                                    .build(password))
                            .getPrivateKeyInfo();
                case PKCS8EncryptedPrivateKeyInfo encrypted ->
                    encrypted.decryptPrivateKeyInfo(new JcePKCSPBEInputDecryptorProviderBuilder()
                            .setProvider(new BouncyCastleProvider())
                            .build(password));
                case Object plain -> ((PEMKeyPair) plain).getPrivateKeyInfo();
            };
            return key.getEncoded();
        } catch (IOException | PKCSException | RuntimeException malformed) {
            // Bouncy Castle reports malformed ASN.1 with several unchecked exceptions.
            return new byte[0];
        }
    }

    /** All certificates in a file, at least one. */
    public static List<X509Certificate> certificates(Path file) throws InvalidCertificateException {
        try {
            return read(file).certificates();
        } catch (CertificateException malformed) {
            throw new InvalidCertificateException(file + " " + malformed.getMessage() + ".");
        }
    }

    /** Returns a trust manager that trusts only the CAs in a file. */
    public static X509ExtendedTrustManager trustManager(Path file) throws InvalidCertificateException {
        try {
            return trustManager(read(file).trustStore());
        } catch (GeneralSecurityException | IOException malformed) {
            throw new InvalidCertificateException(file + " " + malformed.getMessage() + ".");
        }
    }

    /** Trusts the CAs in these files. Of a directory, only the files with OpenSSL's hashed names count. */
    static X509ExtendedTrustManager trustManager(List<Path> locations) throws InvalidCertificateException {
        try {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, NO_PASSWORD);
            for (Path location : locations) {
                for (Path file : Files.isDirectory(location) ? hashedFiles(location) : List.of(location)) {
                    for (X509Certificate certificate : certificates(file)) {
                        store.setCertificateEntry("ca-" + store.size(), certificate);
                    }
                }
            }
            if (store.size() == 0) {
                throw new InvalidCertificateException(
                        locations.getFirst() + " has no certificate under a hashed name. Run 'openssl rehash' on it.");
            }
            return trustManager(store);
        } catch (GeneralSecurityException | IOException unusable) {
            throw new InvalidCertificateException("The CAs in " + locations + " cannot be read (" + unusable + ").");
        }
    }

    private static List<Path> hashedFiles(Path directory) throws IOException {
        return DurableFiles.list(directory).stream()
                .filter(file -> file.getFileName().toString().matches("[0-9a-f]{8}\\.\\d+") && Files.exists(file))
                .toList();
    }

    static X509ExtendedTrustManager trustManager(KeyStore trusted) throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(trusted);
        return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
    }

    /** Returns a key manager for a certificate chain and its private key, which may be in the same file. */
    public static X509KeyManager keyManager(Path chainFile, Path keyFile) throws InvalidCertificateException {
        return keyManager(certificates(chainFile), chainFile, keyFile, "");
    }

    static X509KeyManager keyManager(List<X509Certificate> chain, Path chainFile, Path keyFile, String password)
            throws InvalidCertificateException {
        PrivateKey key = privateKey(keyFile, password);
        if (!matches(key, chain.getFirst())) {
            throw new InvalidCertificateException(keyFile + " is not the key of the certificate in " + chainFile
                    + (chain.stream().anyMatch(each -> matches(key, each))
                            ? " that comes first: put the key's certificate before those of its CAs."
                            : ": use the key that was generated for this certificate."));
        }
        try {
            return keyManager(chain, key, KeyStore.getDefaultType());
        } catch (GeneralSecurityException | IOException unusable) {
            throw new InvalidCertificateException("The certificates in " + chainFile + " cannot be used ("
                    + unusable.getMessage() + "). Each certificate must be followed by its issuer's.");
        }
    }

    static X509KeyManager keyManager(List<X509Certificate> chain, PrivateKey key, String storeType)
            throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance(storeType);
        store.load(null, NO_PASSWORD);
        // Concatenated bundles often repeat a certificate, which a key store rejects.
        store.setKeyEntry(KEY_ALIAS, key, NO_PASSWORD, chain.stream().distinct().toArray(X509Certificate[]::new));
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(store, NO_PASSWORD);
        return (X509KeyManager) factory.getKeyManagers()[0];
    }

    static String signatureAlgorithm(PrivateKey key) {
        return switch (key.getAlgorithm()) {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            default -> ((EdECKey) key).getParams().getName();
        };
    }

    private static boolean matches(PrivateKey key, X509Certificate certificate) {
        try {
            Signature signature = Signature.getInstance(signatureAlgorithm(key));
            signature.initSign(key);
            signature.update(SAMPLE);
            byte[] signed = signature.sign();
            signature.initVerify(certificate.getPublicKey());
            signature.update(SAMPLE);
            return signature.verify(signed);
        } catch (GeneralSecurityException another) {
            return false;
        }
    }

    private static PemFile read(Path file) throws InvalidCertificateException {
        try {
            return PemFile.read(file);
        } catch (NoSuchFileException absent) {
            throw new InvalidCertificateException(file + " does not exist. Create it with 'quorate cert'.");
        } catch (IOException unreadable) {
            throw new InvalidCertificateException(
                    file + " cannot be read (" + unreadable.getMessage() + "). Check its permissions.");
        }
    }
}
