package io.quorate.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.client.http.ConnectionSecurity;
import io.quorate.platform.failure.CommandFailedException;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CredentialsFileTest {
    @TempDir
    Path directory;

    private Path file(String content, String permissions) throws IOException {
        Path file = directory.resolve("credentials");
        Files.writeString(file, content);
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
    }

    private String header(String content) throws IOException, CommandFailedException {
        ConnectionSecurity trust = ConnectionSecurity.of(
                Optional.empty(),
                Optional.of(CredentialsFile.read(file(content, "rw-------")).credentials()),
                List.of());
        HttpRequest request = trust.request("http://c1", "/").build();
        return request.headers().firstValue("Authorization").orElseThrow();
    }

    @Test
    void aFileHasAUserAndAPasswordOrAToken() throws IOException, CommandFailedException {
        assertThat(header("# mine\nuser=alice\npassword='pa$$ word'\n")).isEqualTo("Basic YWxpY2U6cGEkJCB3b3Jk");
        assertThat(header("token=t0k-en_")).isEqualTo("Bearer t0k-en_");
    }

    @ParameterizedTest
    @ValueSource(strings = {"x7$Kq2-pL9mZ4w", "'\"\\", "a\\u0041", " a #b ", "-1", "0123", "pä€ß"})
    void aPasswordFileHoldsAnyPassword(String password) throws IOException, CommandFailedException {
        Files.writeString(directory.resolve("secret"), password + "\r\n");

        assertThat(CredentialsFile.read(file("user=a\npassword-file=secret", "rw-------"))
                        .secret())
                .isEqualTo(password);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "secret",
                "pass=secret",
                "password=secret",
                "user=a\ntoken=secret",
                "token=",
                "user=a\npassword-file=secret",
                "user=a\npassword=secret\npassword-file=credentials",
                "password=se'cret\nuser=a"
            })
    void aMalformedFileIsRejectedWithoutRevealingItsContent(String content) throws IOException {
        Path file = file(content, "rw-------");
        assertThatThrownBy(() -> CredentialsFile.read(file))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining(file.toString())
                .hasMessageNotContaining("secret")
                .hasMessageNotContaining("cret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rw-r-----", "rw----r--", "rw--w----"})
    void aFileAccessibleToOtherUsersIsRejected(String permissions) throws IOException {
        Path file = file("token=t", permissions);
        assertThatThrownBy(() -> CredentialsFile.read(file)).hasMessageContaining("chmod 600 " + file);
    }

    @Test
    void aMissingFileIsRejected() {
        assertThatThrownBy(() -> CredentialsFile.read(directory.resolve("none")))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining("cannot be read (NoSuchFileException). Specify a file with");
    }

    @Test
    void aByteOrderMarkIsNotPartOfAToken() throws IOException, CommandFailedException {
        assertThat(header("\uFEFFtoken=\uFEFFt0ken")).isEqualTo("Bearer t0ken");
    }

    @Test
    void aLatin1FileIsRejectedForItsEncoding() throws IOException {
        Path file = Files.writeString(file("", "rw-------"), "user=ann\npassword=päss", StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> CredentialsFile.read(file)).hasMessageContaining("not valid UTF-8");
    }
}
