package io.quorate.storage.backup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/** Configures the AWS SDK for the server of an {@link S3Profile}. */
final class S3Clients {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration FIRST_BACKOFF = Duration.ofMillis(250);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(10);

    /** Cloudflare R2 and Google Cloud Storage allow one write to an object in this time. */
    static final Duration REWRITE_INTERVAL = Duration.ofSeconds(1);

    /** Shared, because a client with its own executor holds the threads until it is closed. */
    private static final ScheduledThreadPoolExecutor TIMER = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("s3-timer").factory());

    private S3Clients() {}

    /** @param attempts the maximum number of attempts after a server error, throttling or a broken connection */
    static S3Client of(S3Profile profile, int attempts) {
        Optional<S3Profile.Endpoint> endpoint = profile.endpoint(System.getenv());
        Optional<S3Profile.Endpoint> underscored =
                endpoint.filter(server -> server.host().contains("_"));
        S3ClientBuilder client = S3Client.builder()
                .httpClient(
                        underscored.isPresent() ? UrlConnectionHttpClient.create(S3Clients::connect) : http(profile))
                .defaultsMode(DefaultsMode.STANDARD)
                .region(Region.of(profile.region().orElse("us-east-1")))
                .forcePathStyle(profile.pathStyle().orElse(endpoint.isPresent()))
                .credentialsProvider(() -> credentials(profile.reread()))
                // Files have their own checksums, and not every server supports those of the SDK.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                // The JDK's client discards the body of an error that answers Expect: 100-continue.
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false).expectContinueEnabled(false))
                .overrideConfiguration(all -> all.defaultProfileFile(
                                ProfileFile.aggregator().build())
                        .executionInterceptors(underscored.stream()
                                .map(S3Clients::restoringHost)
                                .toList())
                        .addExecutionInterceptor(new S3Replies())
                        .scheduledExecutorService(TIMER)
                        .apiCallAttemptTimeout(REQUEST_TIMEOUT)
                        .retryStrategy(AwsRetryStrategy.standardRetryStrategy().toBuilder()
                                .maxAttempts(attempts)
                                .backoffStrategy(BackoffStrategy.exponentialDelayHalfJitter(FIRST_BACKOFF, MAX_BACKOFF))
                                .throttlingBackoffStrategy(
                                        BackoffStrategy.exponentialDelayHalfJitter(REWRITE_INTERVAL, MAX_BACKOFF))
                                // After an outage, the circuit breaker would leave the first requests without retries.
                                .circuitBreakerEnabled(false)
                                .build()));
        // The SDK rejects a custom endpoint if the environment enables FIPS or dual-stack.
        endpoint.ifPresent(server ->
                client.endpointOverride(server.uri()).fipsEnabled(false).dualstackEnabled(false));
        return client.build();
    }

    private static AwsCredentials credentials(S3Profile profile) {
        return profile.webIdentity(System.getenv())
                .map(identity -> identity.credentials(() -> http(profile)))
                .orElseGet(profile::credentials);
    }

    private static SdkHttpClient http(S3Profile profile) {
        UrlConnectionHttpClient.Builder http = UrlConnectionHttpClient.builder()
                .connectionTimeout(CONNECT_TIMEOUT)
                .socketTimeout(READ_TIMEOUT);
        profile.trust().ifPresent(trust -> http.tlsTrustManagersProvider(() -> trust));
        return http.build();
    }

    /** Connects to a host name with underscores, for which the SDK's proxy selection fails. */
    private static HttpURLConnection connect(URI uri) {
        try {
            HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
            connection.setConnectTimeout((int) CONNECT_TIMEOUT.toMillis());
            connection.setReadTimeout((int) READ_TIMEOUT.toMillis());
            return connection;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Restores the underscores in the host name before a request is signed. */
    private static ExecutionInterceptor restoringHost(S3Profile.Endpoint endpoint) {
        return new ExecutionInterceptor() {
            @Override
            public SdkHttpRequest modifyHttpRequest(Context.ModifyHttpRequest context, ExecutionAttributes unused) {
                return context.httpRequest().copy(request -> request.host(endpoint.host()));
            }
        };
    }
}
