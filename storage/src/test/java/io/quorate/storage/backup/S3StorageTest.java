package io.quorate.storage.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.core.backup.BackupFile.FullBackup;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.Space;
import io.quorate.core.wire.KeyRecordsV1;
import io.quorate.platform.tls.PemFiles;
import io.quorate.platform.tls.Subject;
import io.quorate.platform.tls.TestCertificates;
import io.quorate.storage.ChunkedSnapshotSource;
import io.quorate.storage.backup.MockS3.Failure;
import io.quorate.storage.backup.MockS3.Request;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the requests that a bucket receives and the handling of its responses. */
class S3StorageTest {
    private static final Bytes CONTENT = Bytes.utf8("content");

    private final Path directory;
    private final MockS3 server = new MockS3();

    S3StorageTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
    }

    @AfterEach
    void stop() {
        server.close();
        System.clearProperty("http.proxyHost");
        System.clearProperty("http.proxyPort");
    }

    private S3Storage storage(String settings) throws IOException {
        Path file = Files.writeString(
                directory.resolve("s3"), "aws_access_key_id=id\naws_secret_access_key=key\nregion=test\n" + settings);
        return new S3Storage("bucket", "", file);
    }

    private S3Storage storage() throws IOException {
        return storage("endpoint_url=http://127.0.0.1:" + server.port());
    }

    private Archive archive() throws IOException {
        return new Archive("s3://bucket", storage(), new BackupFormatV1(Optional.empty()));
    }

    private static FullBackup copyOfThreeParts(Archive archive) {
        Record large = Record.of(Value.json("x".repeat(1 << 20)), Revision.NONE, 0, Record.NEVER);
        var pairs = Collections.nCopies(3, new KeyRecordsV1.KeyRecord(Space.KEYS, Bytes.utf8("k"), large));
        return archive.writeFullBackup(
                0, LogPosition.START, 0, new ChunkedSnapshotSource(pairs.iterator(), 0, () -> {}), _ -> {});
    }

    /** Fails the first attempts of each request. */
    private void failAtFirst(int attempts, int status, String code) {
        server.failures = request -> server.requests.stream()
                                .filter(each -> each.method().equals(request.method())
                                        && each.path().equals(request.path()))
                                .count()
                        <= attempts
                ? Failure.of(status, code, "Try again.")
                : Optional.empty();
    }

    @ParameterizedTest
    @CsvSource({"3, 500, InternalError", "1, 503, SlowDown", "1, 429, TooManyRequests"})
    void aFullBackupSurvivesTransientErrors(int attempts, int status, String code) throws IOException {
        failAtFirst(attempts, status, code);
        Archive archive = archive();

        FullBackup copy = copyOfThreeParts(archive);

        server.failures = _ -> Optional.empty();
        assertThat(archive.records(copy)).hasSize(3);
        assertThat(server.requests.getLast().nanos()
                        - server.requests.getFirst().nanos())
                .as("the backoff")
                .isGreaterThan(Duration.ofMillis(100).toNanos());
    }

    @ParameterizedTest
    @ValueSource(strings = {"increments/1-1", "cluster/1-1"})
    void otherFilesAreRetriedToo(String name) throws IOException {
        failAtFirst(1, 500, "InternalError");

        storage().put(name, CONTENT);

        assertThat(server.objects).containsOnlyKeys("/bucket/" + name);
    }

    @Test
    void aCatalogPageIsNotRetriedBecauseALateAttemptCouldReplaceALongerPage() {
        failAtFirst(1, 500, "InternalError");

        assertThatThrownBy(() -> storage().put("catalog/1-1", CONTENT)).hasMessageContaining("500, InternalError");
        assertThat(server.requests).hasSize(1);
    }

    @Test
    void aFailedCleanupDoesNotHideWhyAFullBackupFailed() {
        server.failures = request -> request.method().equals("PUT")
                ? Failure.of(400, "QuotaExceeded", "The bucket is full.")
                : Failure.of(403, "AccessDenied", "Deleting is not allowed.");

        assertThatThrownBy(() -> copyOfThreeParts(archive())).hasMessageContaining("The bucket is full");
    }

    @Test
    void aBucketWithObjectLockGetsContentMd5() throws IOException {
        storage().put("increments/1-1", Bytes.utf8("the content").slice(4, 7));

        assertThat(server.requests).singleElement().matches(Request::hasMd5);
    }

    @ParameterizedTest
    @ValueSource(strings = {"catalog/2-2", "cluster/2-2"})
    void oneObjectIsWrittenAtMostOnceASecond(String name) throws IOException {
        S3Storage first = storage();
        S3Storage second = storage();

        first.put(name, CONTENT);
        second.put(name, CONTENT);

        assertThat(server.requests.getLast().nanos()
                        - server.requests.getFirst().nanos())
                .isGreaterThan(Duration.ofSeconds(1).toNanos());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "<Error><Code>Wrong</Code><Message>Expecting eu-west-1.</Message></Error> | (400, Wrong): Expecting"
                        + " eu-west-1",
                "<html><body><h1>Plain HTTP sent to an HTTPS port</h1></body></html> | (400): Plain HTTP sent to an"
                        + " HTTPS port",
                "Unknown bucket | (400): Unknown bucket",
                "'' | (400)"
            })
    void anErrorIncludesTheServerMessage(String body, String ending) {
        server.failures = _ -> Optional.of(new Failure(400, body));

        assertThatThrownBy(() -> storage().put("increments/1-1", CONTENT))
                .hasMessage("s3://bucket rejected the request " + ending);
    }

    @ParameterizedTest
    @CsvSource({
        "400, ExpiredToken, true, the request",
        "400, ExpiredToken, false, the request",
        "401, Unauthorized, true, the credentials"
    })
    void anUploadThatIsRejectedBeforeItsBodyKeepsTheCause(int status, String code, boolean readsBody, String what)
            throws IOException {
        try (RejectingS3 rejecting = new RejectingS3(status, code, readsBody)) {
            S3Storage storage = storage("endpoint_url=http://127.0.0.1:" + rejecting.port());

            assertThatThrownBy(() -> storage.put("increments/1-1", Bytes.wrap(new byte[8 << 20])))
                    .hasMessageContainingAll("rejected " + what, status + ", " + code);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"<Error><Code>NoSuchKey</Code></Error>", ""})
    void deletingAMissingObjectSucceeds(String body) throws IOException {
        server.failures = _ -> Optional.of(new Failure(404, body));

        storage().delete("increments/1-1");

        assertThat(server.requests).hasSize(1);
    }

    @Test
    void deletingFromAMissingBucketFails() {
        server.failures = _ -> Failure.of(404, "NoSuchBucket", "There is no such bucket.");

        assertThatThrownBy(() -> storage().delete("increments/1-1")).hasMessageContaining("404, NoSuchBucket");
    }

    private static Optional<Failure> listing(String name, String more) {
        return Optional.of(new Failure(
                200,
                "<ListBucketResult>%s<Contents><Key>%s</Key></Contents></ListBucketResult>".formatted(more, name)));
    }

    @Test
    void aListingIncludesAllPages() throws IOException {
        server.failures = _ -> server.requests.size() == 1
                ? listing(
                        "catalog/2", "<IsTruncated>true</IsTruncated><NextContinuationToken>t</NextContinuationToken>")
                : listing("catalog/1", "");

        assertThat(storage().list("catalog")).containsExactly("catalog/1", "catalog/2");
    }

    @Test
    void aTruncatedListingThatCannotBeContinuedFails() {
        server.failures =
                _ -> listing("catalog/1", "<IsTruncated>true</IsTruncated><NextMarker>catalog/1</NextMarker>");

        assertThatThrownBy(() -> storage().list("catalog")).hasMessageContaining("ListObjectsV2");
    }

    /** The mock is also the HTTP proxy, so that no name is resolved. */
    @ParameterizedTest
    @CsvSource({
        "store.test:9000, '', store.test:9000, /bucket/increments/1-1",
        "store.test:9000, addressing_style=virtual, bucket.store.test:9000, /increments/1-1",
        "my_store.test:9000/base, '', my_store.test:9000, /base/bucket/increments/1-1"
    })
    void theBucketIsNamedInThePathOrInTheHost(String endpoint, String style, String host, String path)
            throws IOException {
        System.setProperty("http.proxyHost", "127.0.0.1");
        System.setProperty("http.proxyPort", String.valueOf(server.port()));

        storage("endpoint_url=http://" + endpoint + "\n" + style).put("increments/1-1", CONTENT);

        assertThat(server.requests)
                .singleElement()
                .extracting(Request::host, Request::path)
                .containsExactly(host, path);
    }

    @Test
    void aPrivateCaIsTrustedOnceTheFileNamesIt() throws Exception {
        Subject subject = new Subject(Subject.Kind.USER, "store");
        Path own = new TestCertificates(directory).directory(subject);
        Path other = new TestCertificates(directory).directory(subject);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(new KeyManager[] {PemFiles.keyManager(own.resolve("tls.crt"), own.resolve("tls.key"))}, null, null);

        try (MockS3 secure = MockS3.withTls(tls)) {
            String endpoint = "endpoint_url=https://127.0.0.1:" + secure.port();
            for (String distrusting : new String[] {endpoint, endpoint + "\nca_bundle=" + other.resolve("ca.crt")}) {
                assertThatThrownBy(() -> storage(distrusting).put("increments/1-1", CONTENT))
                        .hasMessageContainingAll("is not trusted", "ca_bundle");
            }
            storage(endpoint + "\nAWS_CA_BUNDLE=" + own.getFileName() + "/ca.crt")
                    .put("increments/1-1", CONTENT);

            assertThat(secure.requests).hasSize(1);
        }
    }
}
