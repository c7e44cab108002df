package io.quorate.storage.backup;

import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.auth.StsAssumeRoleWithWebIdentityCredentialsProvider;
import software.amazon.awssdk.services.sts.model.AssumeRoleWithWebIdentityRequest;

/**
 * A role that is assumed with the token in a file, such as that of a Kubernetes service account.
 *
 * @param endpoint of the Security Token Service; empty for that of AWS
 */
record WebIdentity(String role, Path tokenFile, String region, Optional<URI> endpoint) {
    /** Each caches its credentials, and reads the token again to renew them. There is one for each role that was ever configured. */
    private static final Map<WebIdentity, AwsCredentialsProvider> PROVIDERS = new ConcurrentHashMap<>();

    AwsCredentials credentials(Supplier<SdkHttpClient> http) {
        try {
            return PROVIDERS.computeIfAbsent(this, _ -> provider(http.get())).resolveCredentials();
        } catch (SdkException failure) {
            throw new BackupException(
                    "cannot assume the role " + role + " with the token in " + tokenFile + ": " + failure.getMessage());
        }
    }

    private AwsCredentialsProvider provider(SdkHttpClient http) {
        var sts = StsClient.builder()
                .httpClient(http)
                .defaultsMode(DefaultsMode.STANDARD)
                .region(Region.of(region))
                .credentialsProvider(AnonymousCredentialsProvider.create())
                .overrideConfiguration(
                        all -> all.defaultProfileFile(ProfileFile.aggregator().build()));
        endpoint.ifPresent(
                server -> sts.endpointOverride(server).fipsEnabled(false).dualstackEnabled(false));
        return StsAssumeRoleWithWebIdentityCredentialsProvider.builder()
                .stsClient(sts.build())
                .asyncCredentialUpdateEnabled(false)
                .refreshRequest(() -> AssumeRoleWithWebIdentityRequest.builder()
                        .roleArn(role)
                        .roleSessionName("quorate")
                        .webIdentityToken(BackupSecrets.text(tokenFile).strip())
                        .build())
                .build();
    }
}
