package io.quorate.storage.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.s3.S3Client;

/** Tests which server a profile selects. No request is made. */
class S3ProfileTest {
    @TempDir
    Path directory;

    private S3Profile profile(String text) throws IOException {
        return new S3Profile(Files.writeString(directory.resolve("s3"), text));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "endpoint_url = https://right.test # a comment",
                "export AWS_ENDPOINT_URL_S3=\"https://right.test\"\r\nexport AWS_REGION=auto\r\n",
                "AWS_ENDPOINT_URL=https://wrong.test\nAWS_ENDPOINT_URL_S3=https://right.test",
                "# endpoint_url=https://wrong.test\nAWS_SESSION_TOKEN=\nendpoint_url: https://right.test",
                "[default]\n  session_token =\n  endpoint_url = https://right.test",
                "[default]\nendpoint_url = https://wrong.test\nservices = own\n[services own]\n"
                        + "sts =\n  endpoint_url = https://wrong.test\ns3 =\n  endpoint_url = https://right.test"
            })
    void theS3EndpointInTheFileOverridesTheEnvironment(String text) throws IOException {
        assertThat(profile(text).endpoint(Map.of("AWS_ENDPOINT_URL_S3", "https://wrong.test")))
                .map(S3Profile.Endpoint::host)
                .contains("right.test");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "region=eu-west-1",
                "AWS_DEFAULT_REGION='eu-west-1'",
                "AWS_DEFAULT_REGION=us-east-2\nAWS_REGION=eu-west-1",
                "region=eu-west-1\nAWS_ENDPOINT_URL_STS=https://wrong.test\nuse_fips_endpoint=false",
                "dynamodb =\n  endpoint_url = https://wrong.test\nregion = eu-west-1"
            })
    void aRegionAloneSelectsAws(String text) throws IOException {
        assertThat(profile(text).region()).contains("eu-west-1");
        assertThat(profile(text).endpoint(Map.of())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"AWS_ENDPOINT_URL", "AWS_ENDPOINT_URL_S3"})
    void anEndpointSetOnlyInTheEnvironmentIsRejected(String name) {
        assertThatThrownBy(() -> profile("region=eu-west-1").endpoint(Map.of(name, "https://other.test")))
                .hasMessageContainingAll(name + " is set", "add endpoint_url");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "region=auto\nendpoint=http://127.0.0.1:9",
                "region=auto\nAWS_S3_ENDPOINT=store.test",
                "region=auto\nenpoint_url=http://127.0.0.1:9",
                "endpoint_url=127.0.0.1:9",
                "endpoint_url=http://127.0.0.1:99999",
                "endpoint_url=http://127.0.0.1:x]",
                "endpoint_url=https://my_store.test",
                "endpoint_url=http://my_store.test\naddressing_style=virtual",
                "endpoint_url=http://ann:secret@127.0.0.1:9"
            })
    void aFileThatNamesNoServerIsRejected(String text) {
        assertThatThrownBy(() -> profile(text).endpoint(Map.of()))
                .isInstanceOf(BackupException.class)
                .hasMessageContaining("endpoint_url")
                .hasMessageNotContaining("secret");
    }

    @Test
    void theAddressingStyleMayBeNestedAsTheAwsCliWritesIt() throws IOException {
        assertThat(profile("s3 =\n    addressing_style = virtual").pathStyle()).contains(false);
        assertThat(profile("addressing_style = path").pathStyle()).contains(true);
        assertThat(profile("addressing_style = auto").pathStyle()).isEmpty();
        assertThatThrownBy(profile("addressing_style = host")::pathStyle).hasMessageContaining("path, virtual or auto");
    }

    @Test
    void theSdkIgnoresEndpointsInItsOwnConfiguration() throws IOException {
        Path config = Files.writeString(directory.resolve("config"), "[default]\nendpoint_url = https://wrong.test\n");
        System.setProperty("aws.configFile", config.toString());
        try (S3Client client = S3Clients.of(profile("AWS_DEFAULT_REGION=eu-west-1"), 1)) {
            assertThat(client.serviceClientConfiguration().endpointOverride()).isEmpty();
            assertThat(client.serviceClientConfiguration().region().id()).isEqualTo("eu-west-1");
        } finally {
            System.clearProperty("aws.configFile");
        }
    }

    @Test
    void twoProfilesAreRejected() {
        assertThatThrownBy(() -> profile("[a]\nregion=one\n[b]\nregion=two")).hasMessageContaining("sets region twice");
    }

    @Test
    void anUnusableCaBundleIsReported() throws IOException {
        assertThatThrownBy(profile("ca_bundle = \"no such.pem\"")::trust)
                .hasMessageContainingAll("cannot read ca_bundle no such.pem", "no such file");
        assertThatThrownBy(profile("ca_bundle = s3")::trust).hasMessageContaining("contains no PEM certificate");
    }
}
