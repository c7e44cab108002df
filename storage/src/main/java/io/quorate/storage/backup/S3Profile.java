package io.quorate.storage.backup;

import io.quorate.api.pem.PemFile;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;

/**
 * The settings in {@code BACKUP_S3_FILE}: one profile in the format of the AWS CLI, or its environment variables.
 *
 * <p>Only this file selects the server. An ambiguous file is rejected, because the default is AWS, and a backup must
 * not go to a provider that the operator did not choose.
 */
final class S3Profile {
    private static final int MAX_PORT = 65_535;
    private static final Pattern LINE = Pattern.compile("(?im)^(?<indent>\\h*)(?:export\\h+)?(?:aws_)?(?<name>\\w+)"
            + "\\h*[=:]\\h*(?<value>\"[^\"\\r\\n]*\"|'[^'\\r\\n]*'|[^\"'\\s]*)");
    private static final Pattern ENDPOINT = Pattern.compile("(https?)://([^/@?#]+)(/[^@?#]*)?");

    /** Matches other tools' names for the endpoint and misspellings, but not the endpoints of other services. */
    private static final Pattern OTHER_ENDPOINT_NAME =
            Pattern.compile("(?!endpoint_url_|endpoint_discovery)(s3_)?en\\w*point\\w*|host_base|s3_(url|host)");

    private final Path file;

    /** Keyed by lower-case name without {@code aws_}. A setting nested under a service has the service as a suffix. */
    private final Map<String, String> settings = new HashMap<>();

    /**
     * A server other than AWS.
     *
     * @param uri with each underscore in the host name replaced by a letter, because {@link URI} rejects underscores
     * @param host the original host name
     */
    record Endpoint(URI uri, String host) {}

    S3Profile(Path file) {
        this.file = file;
        String service = "";
        int serviceIndent = 0;
        for (Matcher line = LINE.matcher(BackupSecrets.text(file)); line.find(); ) {
            String name = line.group("name").toLowerCase(Locale.ROOT);
            String value = line.group("value").replaceAll("^[\"']|[\"']$", "").strip();
            int indent = line.group("indent").length();
            if (service.isEmpty() || indent <= serviceIndent) {
                service = value.isEmpty() ? "_" + name : "";
                serviceIndent = indent;
            }
            if (!value.isEmpty() && settings.put(name + service, value) != null) {
                throw new BackupException(file + " sets " + name + " twice: it must hold one profile");
            }
        }
    }

    S3Profile reread() {
        return new S3Profile(file);
    }

    /** Returns the value of the first of these settings that is present. */
    private Optional<String> first(String... names) {
        return Stream.of(names).map(settings::get).filter(Objects::nonNull).findFirst();
    }

    Optional<String> region() {
        return first("region", "region_s3", "default_region");
    }

    /** Returns empty for AWS. */
    Optional<Endpoint> endpoint(Map<String, String> environment) {
        Optional<String> url = first("endpoint_url_s3", "endpoint_url");
        if (url.isEmpty()) {
            checkAwsIsIntended(environment);
        }
        return url.map(this::parse);
    }

    private void checkAwsIsIntended(Map<String, String> environment) {
        for (String name : settings.keySet()) {
            if (OTHER_ENDPOINT_NAME.matcher(name).matches()) {
                throw new BackupException(file + " has the unknown setting " + name + ": rename it to endpoint_url");
            }
        }
        if (region().isEmpty()) {
            throw new BackupException(file + " needs a line region=… for AWS, or endpoint_url=… for another server");
        }
        // The SDK would honor these variables, and ignoring them would send data meant for another server to AWS.
        for (String name : List.of("AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL")) {
            if (environment.containsKey(name)) {
                throw new BackupException(name + " is set, but only " + file
                        + " selects the server: add endpoint_url=… to that file, or unset the variable to use AWS");
            }
        }
    }

    private Endpoint parse(String url) {
        BackupException malformed =
                new BackupException("endpoint_url in " + file + " must have the form https://host:9000");
        Matcher parts = ENDPOINT.matcher(url);
        if (!parts.matches()) {
            throw malformed;
        }
        String authority = parts.group(2);
        // Java accepts no certificate for such a name, and the SDK cannot prefix it with a bucket name.
        if (authority.contains("_")
                && (parts.group(1).equals("https") || !pathStyle().orElse(true))) {
            throw new BackupException("endpoint_url in " + file + " has an underscore in its host name, which works"
                    + " only with http:// and addressing_style=path: use an alias without one");
        }
        try {
            URI uri = new URI(url.replace("//" + authority, "//" + authority.replace('_', 'x'))).parseServerAuthority();
            if (uri.getPort() > MAX_PORT) {
                throw malformed;
            }
            return new Endpoint(uri, authority.substring(0, uri.getHost().length()));
        } catch (URISyntaxException e) {
            throw malformed;
        }
    }

    /** Whether to use path-style rather than virtual-hosted-style addressing; empty if unspecified. */
    Optional<Boolean> pathStyle() {
        return first("addressing_style_s3", "addressing_style", "s3_addressing_style")
                .flatMap(style -> switch (style.toLowerCase(Locale.ROOT)) {
                    case "path" -> Optional.of(true);
                    case "virtual" -> Optional.of(false);
                    case "auto" -> Optional.empty();
                    default ->
                        throw new BackupException("addressing_style in " + file + " must be path, virtual or auto");
                });
    }

    /** Returns trust managers for only the CAs in {@code ca_bundle}, or empty for the default trust store. */
    Optional<TrustManager[]> trust() {
        return first("ca_bundle").map(bundle -> {
            String what = "ca_bundle " + bundle + " in " + file;
            try {
                TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
                trust.init(PemFile.read(file.resolveSibling(bundle)).trustStore());
                return trust.getTrustManagers();
            } catch (IOException unreadable) {
                throw BackupException.of("cannot read " + what, unreadable);
            } catch (GeneralSecurityException malformed) {
                throw new BackupException(what + " " + malformed.getMessage());
            }
        });
    }

    /** Returns the role to assume if the file has no keys. Amazon EKS names it and its token in the pod's environment. */
    Optional<WebIdentity> webIdentity(Map<String, String> environment) {
        Optional<String> role = first("role_arn").or(() -> Optional.ofNullable(environment.get("AWS_ROLE_ARN")));
        Optional<String> token = first("web_identity_token_file")
                .or(() -> Optional.ofNullable(environment.get("AWS_WEB_IDENTITY_TOKEN_FILE")));
        if (settings.containsKey("access_key_id") || role.isEmpty() || token.isEmpty()) {
            return Optional.empty();
        }
        Optional<Endpoint> server = first("endpoint_url_sts", "endpoint_url").map(this::parse);
        if (server.filter(sts -> sts.host().contains("_")).isPresent()) {
            throw new BackupException(file + " needs an endpoint_url_sts without an underscore in its host name");
        }
        return Optional.of(new WebIdentity(
                role.get(), file.resolveSibling(token.get()), region().orElse("us-east-1"), server.map(Endpoint::uri)));
    }

    AwsCredentials credentials() {
        String id = settings.get("access_key_id");
        String secret = settings.get("secret_access_key");
        String session = settings.get("session_token");
        if (id == null || secret == null) {
            throw new BackupException(
                    file
                            + " needs the lines aws_access_key_id=… and aws_secret_access_key=…, or role_arn=… and web_identity_token_file=…");
        }
        return session == null
                ? AwsBasicCredentials.create(id, secret)
                : AwsSessionCredentials.create(id, secret, session);
    }
}
