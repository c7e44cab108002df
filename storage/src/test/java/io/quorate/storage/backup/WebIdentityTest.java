package io.quorate.storage.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quorate.api.Bytes;
import io.quorate.platform.threads.Waiting;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One local server imitates both the token service and the bucket. */
class WebIdentityTest {
    @TempDir
    private Path directory;

    private final List<String> assumed = new CopyOnWriteArrayList<>();
    private final List<String> sessions = new CopyOnWriteArrayList<>();

    @Test
    void aRotatedTokenRenewsTheCredentialsAndARefusalNamesTheRole() throws IOException {
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", this::handle);
        server.start();
        try {
            Path file = Files.writeString(
                    directory.resolve("s3"),
                    "role_arn = arn:aws:iam::1:role/backup\nweb_identity_token_file = token\nendpoint_url = http://127.0.0.1:"
                            + server.getAddress().getPort());
            S3Storage storage = new S3Storage("bucket", "", file);
            Files.writeString(directory.resolve("token"), "wrong");
            assertThatThrownBy(() -> storage.get("a"))
                    .isInstanceOf(BackupException.class)
                    .hasMessageContainingAll("role/backup", "Not trusted");
            Files.writeString(directory.resolve("token"), "brief\n");
            // The SDK remembers a refusal for up to 5 s.
            Waiting.until(() -> catchThrowable(() -> storage.get("a")) == null);
            for (String token : List.of("lasting", "unused")) {
                Files.writeString(directory.resolve("token"), token + "\n");
                assertThat(storage.get("a")).contains(Bytes.utf8("content"));
            }
            assertThat(sessions).containsExactly("for-brief", "for-lasting", "for-lasting");
            assertThat(assumed).containsOnlyOnce("lasting");
        } finally {
            server.stop(0);
        }
    }

    @Test
    void theEnvironmentNamesTheRoleUnlessTheFileHasKeys() throws IOException {
        Map<String, String> pod = Map.of("AWS_ROLE_ARN", "role", "AWS_WEB_IDENTITY_TOKEN_FILE", "/run/token");
        Path file = directory.resolve("s3");
        assertThat(new S3Profile(Files.writeString(file, "region=eu-west-1")).webIdentity(pod))
                .contains(new WebIdentity("role", Path.of("/run/token"), "eu-west-1", Optional.empty()));
        assertThat(new S3Profile(Files.writeString(file, "aws_access_key_id=a")).webIdentity(pod))
                .isEmpty();
    }

    private void handle(HttpExchange exchange) throws IOException {
        if (exchange.getRequestMethod().equals("GET")) {
            sessions.add(exchange.getRequestHeaders().getFirst("X-Amz-Security-Token"));
            exchange.getResponseHeaders().add("ETag", "\"1\"");
            respond(exchange, 200, "content");
            return;
        }
        String token = new String(exchange.getRequestBody().readAllBytes(), UTF_8)
                .replaceAll(".*WebIdentityToken=([^&]*).*", "$1");
        assumed.add(token);
        if (token.equals("wrong")) {
            respond(
                    exchange,
                    403,
                    "<ErrorResponse><Error><Code>AccessDenied</Code><Message>Not trusted</Message></Error></ErrorResponse>");
            return;
        }
        respond(exchange, 200, """
                <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
                <AccessKeyId>id</AccessKeyId><SecretAccessKey>secret</SecretAccessKey>
                <SessionToken>for-%s</SessionToken><Expiration>%s</Expiration></Credentials>
                <AssumedRoleUser><Arn>arn:aws:sts::1:assumed-role/backup/quorate</Arn></AssumedRoleUser>
                </AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>
                """.formatted(token, Instant.now().plusSeconds(token.equals("brief") ? 120 : 3_600)));
    }

    private static void respond(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, body.length());
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
    }
}
