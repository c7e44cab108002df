package io.quorate.platform.tls;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class PemFilesTest {
    private static final Duration LIFE = Duration.ofDays(1);
    private static final Subject W1 = new Subject(Subject.Kind.WORKER, "w1");

    @TempDir
    Path directory;

    private CertificateAuthority ca;
    private CertificateAuthority.Issued issued;
    private String key;
    private String leaf;
    private String root;

    @BeforeEach
    void issue() throws Exception {
        ca = CertificateAuthority.create("Test", LIFE);
        issued = ca.issue(W1, List.of("localhost"), LIFE);
        key = pem("PRIVATE KEY", issued.key().getEncoded());
        leaf = pem("CERTIFICATE", issued.certificate().getEncoded());
        root = pem("CERTIFICATE", ca.certificate().getEncoded());
    }

    private static String pem(String label, byte[] der) {
        return "-----BEGIN %s-----\n%s\n-----END %s-----\n"
                .formatted(label, Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der), label);
    }

    private Path file(String text) throws IOException {
        return Files.writeString(Files.createTempFile(directory, "", ".pem"), text);
    }

    @Test
    void anRsaKeyIsReadFromPkcs1() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2_048);
        PrivateKey rsa = generator.generateKeyPair().getPrivate();
        StringWriter text = new StringWriter();
        try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
            writer.writeObject(rsa);
        }

        assertThat(text.toString()).contains("BEGIN RSA PRIVATE KEY");
        assertThat(PemFiles.privateKey(file(text.toString()))).isEqualTo(rsa);
    }

    @Test
    void anEcKeyIsReadFromSec1AfterItsParameters() throws Exception {
        ECPrivateKey bare = ECPrivateKey.getInstance(
                PrivateKeyInfo.getInstance(issued.key().getEncoded()).parsePrivateKey());
        Path sec1 = file(pem("EC PARAMETERS", SECObjectIdentifiers.secp256r1.getEncoded())
                + pem(
                        "EC PRIVATE KEY",
                        new ECPrivateKey(256, bare.getKey(), SECObjectIdentifiers.secp256r1).getEncoded()));

        assertThat(PemFiles.keyManager(file(leaf), sec1).getCertificateChain("own"))
                .containsExactly(issued.certificate());
    }

    @ParameterizedTest
    @ValueSource(strings = {"Ed25519", "Ed448"})
    void aCaWithAnEdwardsKeyIssuesCertificates(String algorithm) throws Exception {
        KeyPair keys = KeyPairGenerator.getInstance(algorithm).generateKeyPair();
        PrivateKey read =
                PemFiles.privateKey(file(pem("PRIVATE KEY", keys.getPrivate().getEncoded())));

        X509Certificate signed = new CertificateAuthority(ca.certificate(), read)
                .issue(W1, List.of("localhost"), LIFE)
                .certificate();

        signed.verify(keys.getPublic());
    }

    static Stream<Named<Function<String, byte[]>>> forms() {
        return Stream.of(
                Named.of("as it is", text -> text.getBytes(UTF_8)),
                Named.of("CRLF", text -> text.replace("\n", "\r\n").getBytes(UTF_8)),
                Named.of("byte-order mark", text -> ("\uFEFF" + text).getBytes(UTF_8)),
                Named.of("UTF-16BE", text -> text.getBytes(UTF_16)),
                Named.of("UTF-16LE", text -> ("\uFEFF" + text).getBytes(UTF_16LE)),
                Named.of("indented", text -> text.indent(4).getBytes(UTF_8)),
                Named.of("one line", text -> text.replace('\n', ' ').getBytes(UTF_8)),
                Named.of("no line breaks", text -> text.replace("\n", "").getBytes(UTF_8)),
                Named.of(
                        "escaped line breaks", text -> text.replace("\n", "\\n").getBytes(UTF_8)),
                Named.of(
                        "comments",
                        text -> text.replace("-----BEGIN", "0 s:CN = w1\n-----BEGIN")
                                .getBytes(UTF_8)));
    }

    @ParameterizedTest
    @MethodSource("forms")
    void oneFileMayHoldTheChainAndTheKey(Function<String, byte[]> form) throws Exception {
        Path all = Files.write(directory.resolve("all.pem"), form.apply(leaf + key + root));

        assertThat(PemFiles.certificates(all)).containsExactly(issued.certificate(), ca.certificate());
        assertThat(PemFiles.privateKey(all)).isEqualTo(issued.key());
    }

    @Test
    void certificatesAreReadFromOtherContainers() throws Exception {
        byte[] der = ca.certificate().getEncoded();
        byte[] pkcs7 = CertificateFactory.getInstance("X.509")
                .generateCertPath(List.of(ca.certificate()))
                .getEncoded("PKCS7");
        byte[] trustSettings = {0x30, 0};

        for (Path file : List.of(
                Files.write(directory.resolve("ca.der"), der),
                file(pem("PKCS7", pkcs7)),
                file(pem("X509 CERTIFICATE", der)),
                file(pem("TRUSTED CERTIFICATE", Arrays.concatenate(der, trustSettings))),
                file(root + pem("X509 CRL", trustSettings) + pem("CERTIFICATE REQUEST", trustSettings)))) {
            assertThat(PemFiles.trustManager(file).getAcceptedIssuers()).containsExactly(ca.certificate());
        }
    }

    @Test
    void aChainMayRepeatACertificate() throws Exception {
        assertThat(PemFiles.keyManager(file(leaf + root + root), file(key)).getCertificateChain("own"))
                .containsExactly(issued.certificate(), ca.certificate());
    }

    @Test
    void aChainInTheWrongOrderIsRejectedForThatReason() {
        assertThatThrownBy(() -> PemFiles.keyManager(file(root + leaf), file(key)))
                .hasMessageContaining("put the key's certificate before those of its CAs");
    }

    @Test
    void aTruncatedCertificateIsNotSkipped() {
        assertThatThrownBy(() -> PemFiles.certificates(file(leaf + root.substring(0, 200) + "\n" + root)))
                .isInstanceOf(InvalidCertificateException.class)
                .hasMessageContaining("corrupted or incomplete certificate (number 2)");
    }

    @Test
    void anEncryptedKeyIsRejectedWithTheCommandThatDecryptsIt() {
        for (String text : List.of(
                pem("ENCRYPTED PRIVATE KEY", new byte[48]),
                pem("RSA PRIVATE KEY", new byte[48])
                        .replaceFirst("\n", "\nProc-Type: 4,ENCRYPTED\nDEK-Info: AES-128-CBC,00\n\n"))) {
            assertThatThrownBy(() -> PemFiles.privateKey(file(text)))
                    .hasMessageContainingAll("contains an encrypted private key", "openssl pkey");
        }
    }
}
