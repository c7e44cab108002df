package io.quorate.storage.backup;

import io.quorate.api.Bytes;
import java.io.UncheckedIOException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.core.exception.ApiCallAttemptTimeoutException;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.NoSuchBucketException;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.utils.Md5Utils;

/** Stores backup files in the S3 bucket of an {@link S3Profile}, whose credentials are reread for every request. */
final class S3Storage implements Storage {
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final int MAX_EXPLANATION_CHARS = 300;
    private static final int MAX_CAUSES = 8;

    private static final int ATTEMPTS = 3;

    /** A failed part discards the entire full backup, so it is retried for 13 to 26 seconds. */
    private static final int FULL_BACKUP_ATTEMPTS = 8;

    /** When each recent write finished. Shared, because a process may open one target several times. */
    private static final Map<String, Long> WRITTEN_NANOS = new ConcurrentHashMap<>();

    private final String bucket;
    private final String prefix;
    private final Path file;
    private final S3Client retrying;
    private final S3Client forFullBackups;

    /**
     * Writes catalog pages without retries, because a delayed attempt could overwrite a longer version of the page.
     * {@link CatalogWriter} continues under another name instead.
     */
    private final S3Client withoutRetries;

    /** @param prefix empty, or ending in a slash */
    S3Storage(String bucket, String prefix, Path file) {
        this.bucket = bucket;
        this.prefix = prefix;
        this.file = file;
        S3Profile profile = new S3Profile(file);
        this.retrying = S3Clients.of(profile, ATTEMPTS);
        this.forFullBackups = S3Clients.of(profile, FULL_BACKUP_ATTEMPTS);
        this.withoutRetries = S3Clients.of(profile, 1);
    }

    private S3Client clientFor(String name) {
        return name.startsWith(Archive.FULL_BACKUPS) ? forFullBackups : retrying;
    }

    @Override
    public void put(String name, Bytes content) {
        S3Client client = name.startsWith(Archive.CATALOG) ? withoutRetries : clientFor(name);
        byte[] body = content.toArray();
        String object = bucket + "/" + prefix + name;
        awaitRewriteInterval(object);
        try {
            // An entity tag need not be the MD5 digest, as with SSE-KMS, but a proxy's empty response has none.
            if (call(() -> upload(client, name, body)).eTag() == null
                    && !get(name).equals(Optional.of(content))) {
                throw new BackupException(
                        "s3://" + bucket + " has not stored " + name + ", although it reported success");
            }
        } finally {
            if (name.startsWith(Archive.CATALOG) || name.startsWith(Archive.LABELS)) {
                WRITTEN_NANOS.put(object, System.nanoTime());
            }
        }
    }

    private PutObjectResponse upload(S3Client client, String name, byte[] body) {
        try {
            // A bucket with Object Lock requires a checksum, and every server supports MD5.
            return client.putObject(
                    put -> put.bucket(bucket).key(prefix + name).contentMD5(Md5Utils.md5AsBase64(body)),
                    RequestBody.fromBytes(body));
        } catch (SdkException | UncheckedIOException failure) {
            if (mayHaveLostCause(failure)) {
                explain(name, failure);
            }
            throw failure;
        }
    }

    /**
     * A server may reject an upload and reset the connection before it has read the body. The JDK's client also discards
     * the body of a 401 response to an upload.
     */
    private static boolean mayHaveLostCause(RuntimeException failure) {
        return failure instanceof S3Exception rejected
                ? rejected.statusCode() == UNAUTHORIZED
                : causes(failure)
                        .noneMatch(cause -> cause instanceof SocketTimeoutException
                                || cause instanceof RetryableException
                                || cause instanceof ApiCallAttemptTimeoutException);
    }

    /** Throws the server's rejection of a request without a body, if it has one. */
    private void explain(String name, RuntimeException failure) {
        try {
            withoutRetries.listObjectsV2(list -> list.bucket(bucket).prefix(prefix + name));
        } catch (SdkClientException | UncheckedIOException unreachable) {
            failure.addSuppressed(unreachable);
        }
    }

    /** Counts from the end of the last write, since the server may have received it at any time until then. */
    private static void awaitRewriteInterval(String object) {
        long nanos = System.nanoTime() - S3Clients.REWRITE_INTERVAL.toNanos();
        WRITTEN_NANOS.values().removeIf(written -> written - nanos <= 0);
        try {
            Thread.sleep(Duration.ofNanos(WRITTEN_NANOS.getOrDefault(object, nanos) - nanos));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BackupException("the write to s3://" + object + " was interrupted");
        }
    }

    @Override
    public Optional<Bytes> get(String name) {
        return call(() -> {
            try {
                return Optional.of(Bytes.wrap(clientFor(name)
                        .getObjectAsBytes(get -> get.bucket(bucket).key(prefix + name))
                        .asByteArrayUnsafe()));
            } catch (NoSuchKeyException absent) {
                return Optional.empty();
            }
        });
    }

    @Override
    public List<String> list(String directory) {
        String wanted = prefix + directory + "/";
        Set<String> tokens = new HashSet<>();
        return call(() -> retrying
                .listObjectsV2Paginator(list -> list.bucket(bucket).prefix(wanted))
                .stream()
                .flatMap(page -> objects(page, wanted, tokens))
                .map(object -> object.key().substring(prefix.length()))
                .sorted()
                .toList());
    }

    /** A server that knows only the first version of listings sends no token, and the SDK would stop silently. */
    private Stream<S3Object> objects(ListObjectsV2Response page, String wanted, Set<String> tokens) {
        String token = Objects.requireNonNullElse(page.nextContinuationToken(), "");
        if (token.isEmpty() ? Boolean.TRUE.equals(page.isTruncated()) : !tokens.add(token)) {
            throw new BackupException(
                    "s3://" + bucket
                            + " returned an incomplete listing without a new continuation token: it must support ListObjectsV2");
        }
        if (!page.contents().stream()
                .allMatch(object -> object.key() != null && object.key().startsWith(wanted))) {
            throw new BackupException("s3://" + bucket + " returned a listing of other objects than " + wanted);
        }
        return page.contents().stream();
    }

    /** Google Cloud Storage answers 404 for a missing object, where Amazon S3 reports success. */
    @Override
    public void delete(String name) {
        call(() -> {
            try {
                retrying.deleteObject(delete -> delete.bucket(bucket).key(prefix + name));
            } catch (S3Exception rejected) {
                AwsErrorDetails details = rejected.awsErrorDetails();
                boolean isPage = details.errorCode() == null
                        && !explanation(details.errorMessage()).isEmpty();
                if (rejected.statusCode() != NOT_FOUND || rejected instanceof NoSuchBucketException || isPage) {
                    throw rejected;
                }
            }
            return name;
        });
    }

    private <T> T call(Supplier<T> request) {
        try {
            return request.get();
        } catch (S3Exception rejected) {
            AwsErrorDetails details = rejected.awsErrorDetails();
            throw new BackupException("s3://%s rejected %s (%d%s)%s"
                    .formatted(
                            bucket,
                            rejected.statusCode() == UNAUTHORIZED || rejected.statusCode() == FORBIDDEN
                                    ? "the credentials in " + file
                                    : "the request",
                            rejected.statusCode(),
                            details.errorCode() == null ? "" : ", " + details.errorCode(),
                            explanation(details.errorMessage())));
        } catch (RetryableException notItsResult) {
            throw new BackupException(
                    "s3://%s, or a proxy before it, reported success without the result of the request%s"
                            .formatted(bucket, explanation(notItsResult.rawMessage())));
        } catch (SdkException | UncheckedIOException unreachable) {
            throw new BackupException(causes(unreachable)
                    .filter(CertificateException.class::isInstance)
                    .findFirst()
                    .map(cause -> "the certificate of s3://%s is not trusted (%s): check endpoint_url in %s, or add"
                            .concat(" a private CA there with ca_bundle=FILE")
                            .formatted(bucket, cause.getMessage(), file))
                    .orElse("s3://" + bucket + " is unreachable: "
                            + Objects.requireNonNullElse(unreachable.getCause(), unreachable)
                                    .getMessage()));
        }
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES);
    }

    /**
     * Returns the server's message, if any. It omits the request ID, so that a persistent error is logged only once.
     */
    private static String explanation(@Nullable String message) {
        String text = Objects.requireNonNullElse(message, "")
                .replaceAll("[\\s\\p{Cc}]+", " ")
                .strip()
                .replaceFirst("\\.$", "");
        return text.isEmpty() ? "" : ": " + text.substring(0, Math.min(text.length(), MAX_EXPLANATION_CHARS));
    }
}
