package io.quorate.server.backup;

import io.quorate.api.Bytes;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Files in a bucket. Where it is and who asks comes from one file, which is read again for every request. */
final class S3Storage implements Storage {
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(5);
    private static final Duration REQUEST_LIMIT = Duration.ofSeconds(60);
    private static final int FORBIDDEN = 403;
    private static final int MAX_PORT = 65_535;

    /** Shared, because a client that has its own keeps those threads until it is closed. */
    private static final ScheduledThreadPoolExecutor TIMER = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("s3-timer").factory());

    private final String bucket;
    private final String prefix;
    private final Path credentials;
    private final S3Client reader;

    /** Never tries again: an attempt that arrives late could replace what was written after the second one. */
    private final S3Client writer;

    /** @param prefix empty, or with a slash at its end */
    S3Storage(String bucket, String prefix, Path credentials) {
        this.bucket = bucket;
        this.prefix = prefix;
        this.credentials = credentials;
        this.reader = client(true);
        this.writer = client(false);
    }

    private S3Client client(boolean retries) {
        Map<String, String> told = told();
        S3ClientBuilder client = S3Client.builder()
                .httpClientBuilder(UrlConnectionHttpClient.builder().connectionTimeout(CONNECT_LIMIT))
                .defaultsMode(DefaultsMode.STANDARD)
                .region(Region.of(told.getOrDefault("region", "us-east-1")))
                .credentialsProvider(this::credentials)
                // Files have their own checksums, and not every server knows those of the library.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false))
                .overrideConfiguration(all -> all.defaultProfileFile(
                                ProfileFile.aggregator().build())
                        .scheduledExecutorService(TIMER)
                        .apiCallAttemptTimeout(REQUEST_LIMIT)
                        .retryStrategy(
                                retries ? AwsRetryStrategy.standardRetryStrategy() : AwsRetryStrategy.doNotRetry()));
        String endpoint = told.get("endpoint_url");
        if (endpoint == null && !told.containsKey("region")) {
            // Otherwise a misspelt line would send the backup to a provider that nobody chose.
            throw new BackupException(
                    credentials + " needs a line region=… for AWS, or endpoint_url=… for another server");
        }
        return (endpoint == null
                        ? client
                        : client.endpointOverride(server(endpoint)).forcePathStyle(true))
                .build();
    }

    private URI server(String endpoint) {
        BackupException malformed =
                new BackupException("endpoint_url in " + credentials + " is not like https://host:9000");
        try {
            URI server = new URI(endpoint).parseServerAuthority();
            if (!endpoint.matches("https?://[^/@?#][^@?#]*") || server.getPort() > MAX_PORT) {
                throw malformed;
            }
            return server;
        } catch (URISyntaxException e) {
            throw malformed;
        }
    }

    /** Takes a profile as the AWS tools write it, and lines for a shell as well. */
    private Map<String, String> told() {
        Pattern setting = Pattern.compile("(?im)^\\h*(?:export\\h+)?(?:aws_)?(\\w+)\\h*=\\h*[\"']?([^\"'\\s]+)");
        return setting.matcher(BackupSecrets.text(credentials))
                .results()
                .collect(Collectors.toMap(
                        line -> line.group(1).toLowerCase(Locale.ROOT), line -> line.group(2), (_, _) -> {
                            throw new BackupException(credentials + " has a setting twice: it is to hold one profile");
                        }));
    }

    private AwsCredentials credentials() {
        Map<String, String> told = told();
        String id = told.get("access_key_id");
        String secret = told.get("secret_access_key");
        String session = told.get("session_token");
        if (id == null || secret == null) {
            throw new BackupException(credentials + " needs the lines aws_access_key_id=… and aws_secret_access_key=…");
        }
        return session == null
                ? AwsBasicCredentials.create(id, secret)
                : AwsSessionCredentials.create(id, secret, session);
    }

    @Override
    public void put(String name, Bytes content) {
        asking(() -> writer.putObject(
                put -> put.bucket(bucket).key(prefix + name), RequestBody.fromRemainingByteBuffer(content.asBuffer())));
    }

    @Override
    public Optional<Bytes> get(String name) {
        return asking(() -> {
            try {
                return Optional.of(Bytes.wrap(
                        reader.getObjectAsBytes(get -> get.bucket(bucket).key(prefix + name))
                                .asByteArrayUnsafe()));
            } catch (NoSuchKeyException absent) {
                return Optional.empty();
            }
        });
    }

    @Override
    public List<String> list(String folder) {
        return asking(() ->
                reader
                        .listObjectsV2Paginator(list -> list.bucket(bucket).prefix(prefix + folder + "/"))
                        .contents()
                        .stream()
                        .map(object -> object.key().substring(prefix.length()))
                        .sorted()
                        .toList());
    }

    @Override
    public void delete(String name) {
        asking(() -> reader.deleteObject(delete -> delete.bucket(bucket).key(prefix + name)));
    }

    private <T> T asking(Supplier<T> request) {
        try {
            return request.get();
        } catch (S3Exception refused) {
            String code = Objects.requireNonNullElse(refused.awsErrorDetails().errorCode(), "no reason");
            String what = refused.statusCode() == FORBIDDEN ? "the credentials in " + credentials : "the request";
            throw new BackupException(
                    "s3://%s refuses %s (%d, %s)".formatted(bucket, what, refused.statusCode(), code));
        } catch (SdkException | UncheckedIOException away) {
            throw new BackupException("s3://" + bucket + " does not answer: "
                    + Objects.requireNonNullElse(away.getCause(), away).getMessage());
        }
    }
}
