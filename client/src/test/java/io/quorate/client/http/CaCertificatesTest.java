package io.quorate.client.http;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CaCertificatesTest {
    private static final String CERTIFICATE = """
        -----BEGIN CERTIFICATE-----
        MIIBNDCB56ADAgECAhRzRD2dp+FFAes4HDJAT25JZQwc/zAFBgMrZXAwDzENMAsG
        A1UEAwwEVGVzdDAgFw0yNjEyMjUyMDE5NDJaGA8yMTI2MTIwMTIwMTk0MlowDzEN
        MAsGA1UEAwwEVGVzdDAqMAUGAytlcAMhAPO69gDKTknEHTW23EMemkqUDNAVonf0
        27B9o8bn/rsfo1MwUTAdBgNVHQ4EFgQUXhy+MIGXeOJZC/K5+6Rk7PXwce8wHwYD
        VR0jBBgwFoAUXhy+MIGXeOJZC/K5+6Rk7PXwce8wDwYDVR0TAQH/BAUwAwEB/zAF
        BgMrZXADQQC0PLZAuyxHBpad2DSviqjRbCMe9DvQ4kkm2qsje3BH/9XWKvkNNr1f
        PGZ5h/KDdBOtRZngRq74i21Os+/ZNz8I
        -----END CERTIFICATE-----
        """;
    private static final String OTHER_BLOCK = "-----BEGIN X509 CRL-----\nMAA=\n-----END X509 CRL-----\n";

    @TempDir
    Path directory;

    @Test
    void aCertificateIsFoundAfterAByteOrderMarkIndentedAndAmongOtherBlocks() throws Exception {
        Path file = Files.writeString(directory.resolve("ca.crt"), "\uFEFF" + CERTIFICATE.indent(2) + OTHER_BLOCK);

        assertThatCode(() -> CaCertificates.trusted(file)).doesNotThrowAnyException();
    }

    @Test
    void aFileWithoutACertificateIsRejected() throws Exception {
        Path file = Files.writeString(directory.resolve("ca.crt"), OTHER_BLOCK);

        assertThatThrownBy(() -> CaCertificates.trusted(file))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith(file + " contains no PEM certificate");
    }
}
