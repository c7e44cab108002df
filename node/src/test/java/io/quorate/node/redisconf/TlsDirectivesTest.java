package io.quorate.node.redisconf;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.node.config.InvalidSettingsException;
import io.quorate.node.config.SecurityConfig;
import io.quorate.platform.tls.TlsOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TlsDirectivesTest {
    private static TlsOptions options(String lines) throws InvalidSettingsException {
        String port = "tls-port 6380; tls-cert-file c; tls-key-file k; tls-ca-cert-dir d;";
        return new NodeSettings(Configs.ofLines(port + lines), false)
                .config()
                .security()
                .certificate()
                .map(SecurityConfig.Certificate::options)
                .orElse(TlsOptions.DEFAULT);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DEFAULT:!MEDIUM",
                "HIGH:!aNULL:!MD5:!SHA1:@STRENGTH",
                "ECDHE+AESGCM:ECDHE+CHACHA20:!AES128",
                "ECDHE-RSA-AES256-GCM-SHA384, AES256-SHA ECDHE-ECDSA-AES128-SHA",
                "ALL:-aECDSA:-SHA256:ECDSA+AES128:+AES256",
                "EECDH:!RSA:!SHA384:!TLSv1",
                "!CHACHA20:TLSv1.2:!aRSA",
                "kRSA:FIPS:!CBC",
                "AES256-SHA"
            })
    void aCipherListSelectsWhatOpenSslSelects(String list) throws Exception {
        Process openssl = new ProcessBuilder("openssl", "ciphers", "-stdname", list).start();
        String output = new String(openssl.getInputStream().readAllBytes(), UTF_8);

        assertThat(openssl.waitFor()).isZero();
        assertThat(TlsDirectives.suites(list))
                .containsExactlyInAnyOrderElementsOf(output.lines()
                        .map(line -> line.split(" ", 2)[0])
                        .filter(name -> name.matches("TLS_ECDHE_(RSA|ECDSA)_WITH_(AES_\\d+_(GCM|CBC)|CHACHA20)_.*"))
                        .toList());
    }

    @Test
    void onlyWhatTheListsAllowRemains() throws Exception {
        assertThat(options("tls-protocols \"TLSv1.1 tlsv1.2\"").protocols()).containsExactly("TLSv1.2");
        assertThat(options("tls-ciphers AES256-SHA").protocols()).containsExactly("TLSv1.3");
        assertThat(options("tls-ciphers AESGCM+aRSA+AES256; tls-ciphersuites TLS_AES_128_GCM_SHA256")
                        .suites())
                .containsExactly("TLS_AES_128_GCM_SHA256", "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384");
        assertThat(options("tls-groups ?*X25519MLKEM768/X25519:prime256v1:P-384:-x25519")
                        .groups())
                .containsExactly("secp256r1", "secp384r1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tls-protocols TLSv1.1",
                "tls-ciphers kRSA; tls-ciphersuites TLS_AES_128_CCM_SHA256",
                "tls-ciphers HIGH:@SECLEVEL=3",
                "tls-groups X25519MLKEM768"
            })
    void aListThatCannotBeMetStopsTheStart(String lines) {
        assertThatThrownBy(() -> options(lines)).hasMessageContaining("line 5: '" + lines.split(" ", 2)[0] + "' ");
    }
}
