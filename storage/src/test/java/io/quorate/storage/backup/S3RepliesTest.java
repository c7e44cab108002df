package io.quorate.storage.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.storage.backup.MockS3.Failure;
import io.quorate.storage.backup.MockS3.Request;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Responses that have a status of success, although the request has not been executed. */
class S3RepliesTest {
    private static final String NAME = "increments/1-1";
    private static final Bytes FILE = new BackupFormatV1(Optional.empty()).seal(NAME, new byte[100]);
    private static final Failure ERROR = new Failure(
            200, "<?xml version=\"1.0\"?>\n<Error><Code>InternalError</Code><Message>Try again.</Message></Error>");
    private static final Failure PAGE = new Failure(
            200, "<html><body>Please log in</body></html>", Map.of("ETag", "\"page\"", "Content-Type", "text/html"));

    private final MockS3 server = new MockS3();
    private final S3Storage storage;

    S3RepliesTest(@TempDir Path directory) throws IOException {
        String profile = "aws_access_key_id=id\naws_secret_access_key=key\nendpoint_url=http://127.0.0.1:";
        storage = new S3Storage("bucket", "", Files.writeString(directory.resolve("s3"), profile + server.port()));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    static Stream<Arguments> responses() {
        return Stream.of(
                Arguments.of(ERROR, "InternalError Try again"),
                Arguments.of(PAGE, "Please log in"),
                Arguments.of(new Failure(200, "{\"status\":\"blocked\"}"), "blocked"));
    }

    @ParameterizedTest
    @MethodSource("responses")
    void noRequestTakesThemForItsResult(Failure response, String text) {
        server.failures = _ -> Optional.of(response);

        Stream.<ThrowingCallable>of(
                        () -> storage.put("catalog/" + text.length() + "-1", FILE),
                        () -> storage.get(NAME),
                        () -> storage.list("catalog"),
                        () -> storage.delete(NAME))
                .parallel()
                .forEach(request -> assertThatThrownBy(request)
                        .isExactlyInstanceOf(BackupException.class)
                        .hasMessageContainingAll("s3://bucket", text));
    }

    @Test
    void anUploadIsRepeatedAfterOne() {
        server.failures = _ -> Optional.of(ERROR).filter(_ -> server.requests.size() == 1);

        storage.put(NAME, FILE);

        assertThat(storage.get(NAME)).contains(FILE);
    }

    @Test
    void anEmptyResponseIsNeitherAnUploadNorAFileNorAListing() {
        server.failures = _ -> Optional.of(new Failure(200, ""));

        assertThatThrownBy(() -> storage.put(NAME, FILE)).isExactlyInstanceOf(BackupException.class);
        assertThatThrownBy(() -> storage.list("catalog")).isExactlyInstanceOf(BackupException.class);
    }

    @Test
    void anUploadWithoutAnEntityTagIsReadBack() {
        server.entityTag = "";
        storage.put(NAME, FILE);
        assertThat(server.requests).map(Request::method).containsExactly("PUT", "GET");

        server.failures = request ->
                Optional.of(new Failure(200, "")).filter(_ -> request.method().equals("PUT"));
        assertThatThrownBy(() -> storage.put(NAME, FILE.slice(0, 9))).hasMessageContaining("has not stored");
    }

    @Test
    void aCorruptObjectIsStillReportedAsCorrupt() {
        server.objects.put("/bucket/" + NAME, new byte[100]);
        Archive archive = new Archive("s3://bucket", storage, new BackupFormatV1(Optional.empty()));

        assertThatThrownBy(() -> archive.page(NAME)).isInstanceOf(BackupException.LostFile.class);
    }

    @Test
    void aDownloadThatBreaksOffIsNotACorruptObject() {
        storage.put(NAME, FILE);
        server.missingBytes = 5;

        assertThatThrownBy(() -> storage.get(NAME)).isExactlyInstanceOf(BackupException.class);
    }

    @Test
    void aProxysPageForAnUnknownPathIsNoDeletion() {
        server.failures = _ -> Optional.of(new Failure(404, "<html>No route</html>"));

        assertThatThrownBy(() -> storage.delete(NAME)).hasMessageContaining("No route");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<ListAllMyBucketsResult><Buckets/></ListAllMyBucketsResult>",
                "<ListBucketResult><Contents><Key>increments/1-1</Key></Contents></ListBucketResult>",
                "<ListBucketResult><Contents><Key>catalog/1-1</Key></Contents>",
                "<ListBucketResult><IsTruncated>true</IsTruncated><NextContinuationToken>same</NextContinuationToken></ListBucketResult>"
            })
    void aListingOfSomethingElseOrWithoutAnEndFails(String body) {
        server.failures =
                _ -> Optional.of(new Failure(200, server.requests.size() < 50 ? body : "<ListBucketResult/>"));

        assertThatThrownBy(() -> storage.list("catalog")).isExactlyInstanceOf(BackupException.class);
    }
}
