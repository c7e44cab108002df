package io.quorate.node.redisconf;

import io.quorate.node.config.InvalidSettingsException;
import io.quorate.node.config.Line;
import io.quorate.platform.tls.TlsOptions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Translates OpenSSL's lists of protocols, ciphers and groups; see ciphers(1ssl) and SSL_CTX_set1_groups_list(3ssl). The
 * result is the part of each list that Quorate has, so it never allows more than Redis.
 */
final class TlsDirectives {
    /** @param keywords the words of a cipher list that select it, including its OpenSSL name */
    private record Suite(String jdkName, Set<String> keywords) {}

    private static final List<String> SUITES_1_3 =
            List.of("TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256", "TLS_AES_128_GCM_SHA256");

    /** The suites of TLS 1.2 that have forward secrecy without DH parameters. */
    private static final List<Suite> SUITES_1_2 = Stream.of(
                    "AES_256_GCM_SHA384 AES256-GCM-SHA384 AES AES256 AESGCM FIPS TLSv1.2",
                    "CHACHA20_POLY1305_SHA256 CHACHA20-POLY1305 CHACHA20 TLSv1.2",
                    "AES_128_GCM_SHA256 AES128-GCM-SHA256 AES AES128 AESGCM FIPS TLSv1.2",
                    "AES_256_CBC_SHA384 AES256-SHA384 AES AES256 CBC SHA384 FIPS TLSv1.2",
                    "AES_128_CBC_SHA256 AES128-SHA256 AES AES128 CBC SHA256 FIPS TLSv1.2",
                    "AES_256_CBC_SHA AES256-SHA AES AES256 CBC SHA SHA1 FIPS TLSv1 TLSv1.0",
                    "AES_128_CBC_SHA AES128-SHA AES AES128 CBC SHA SHA1 FIPS TLSv1 TLSv1.0")
            .flatMap(row -> Stream.of(suite("ECDSA", "aECDSA ECDSA", row), suite("RSA", "aRSA", row)))
            .toList();

    private static final List<String> GROUPS = List.of(
            "x25519 secp256r1 x448 secp384r1 secp521r1 ffdhe2048 ffdhe3072 ffdhe4096 ffdhe6144 ffdhe8192".split(" "));

    private TlsDirectives() {}

    private static Suite suite(String key, String keywordsOfKey, String row) {
        String[] columns = row.split(" ", 3);
        String keywords = "ECDHE-%s-%s %s %s ALL DEFAULT PROFILE=SYSTEM HIGH ECDH ECDHE EECDH kECDHE kEECDH"
                .formatted(key, columns[1], columns[2], keywordsOfKey);
        return new Suite("TLS_ECDHE_" + key + "_WITH_" + columns[0], Set.of(keywords.split(" ")));
    }

    static TlsOptions of(RedisConf config) throws InvalidSettingsException {
        Optional<Line> versions = config.nonEmpty(Directive.TLS_PROTOCOLS);
        Optional<Line> older = config.nonEmpty(Directive.TLS_CIPHERS);
        Optional<Line> newer = config.nonEmpty(Directive.TLS_CIPHERSUITES);
        List<String> protocols = new ArrayList<>(TlsOptions.DEFAULT.protocols());
        if (versions.isPresent()) {
            List<String> named = words(versions.get().value().toLowerCase(Locale.ROOT));
            protocols.removeIf(protocol -> !named.contains(protocol.toLowerCase(Locale.ROOT)));
        }
        List<String> olderSuites = older.isPresent() ? suites(older.get()) : suites("DEFAULT");
        List<String> newerSuites = newer.isEmpty()
                ? SUITES_1_3
                : words(newer.get().value()).stream()
                        .filter(SUITES_1_3::contains)
                        .toList();
        protocols.removeIf(protocol -> (protocol.equals("TLSv1.3") ? newerSuites : olderSuites).isEmpty());
        if (protocols.isEmpty()) {
            throw versions.or(() -> older)
                    .orElseThrow()
                    .error("leaves no cipher suite that Quorate has. Allow TLSv1.3, or TLSv1.2 with ECDHE and AES.");
        }
        return new TlsOptions(
                protocols,
                older.isEmpty() && newer.isEmpty()
                        ? List.of()
                        : Stream.concat(newerSuites.stream(), olderSuites.stream())
                                .toList(),
                groups(config),
                config.text(Directive.TLS_KEY_FILE_PASS, ""),
                config.path(Directive.TLS_CA_CERT_DIR),
                // A URI is no valid user name, so it names nobody.
                config.choice(Directive.TLS_AUTH_CLIENTS_USER, "off", "cn", "uri")
                        .equals("cn"));
    }

    private static List<String> words(String list) {
        return List.of(list.strip().split("[:,; /]+", -1));
    }

    private static List<String> suites(Line line) throws InvalidSettingsException {
        if (line.value().matches(".*(@SECLEVEL=[3-9]|SUITEB).*")) {
            throw line.error("sets a minimum strength of keys, which is not enforced. Name the ciphers instead.");
        }
        return suites(line.value());
    }

    /** As in OpenSSL, a word that is unknown selects nothing. Rules that only reorder have no effect. */
    static List<String> suites(String cipherList) {
        Set<String> enabled = new LinkedHashSet<>();
        Set<String> forbidden = new HashSet<>();
        // A rule ends where the next one begins with '!', even without a separator.
        for (String rule : words(cipherList.replace("!", ":!").replace("@", ":@"))) {
            List<String> keywords = List.of(rule.replaceFirst("^[!-]", "").split("\\+", -1));
            List<String> selected = SUITES_1_2.stream()
                    .filter(suite -> suite.keywords().containsAll(keywords))
                    .map(Suite::jdkName)
                    .toList();
            if (rule.startsWith("-")) {
                selected.forEach(enabled::remove);
            } else {
                (rule.startsWith("!") ? forbidden : enabled).addAll(selected);
            }
        }
        enabled.removeAll(forbidden);
        return List.copyOf(enabled);
    }

    private static List<String> groups(RedisConf config) throws InvalidSettingsException {
        Optional<Line> line = config.nonEmpty(Directive.TLS_GROUPS);
        if (line.isEmpty()) {
            return List.of();
        }
        Set<String> groups = new LinkedHashSet<>();
        for (String rule : words(line.get().value().toLowerCase(Locale.ROOT).replaceAll("[*?]", ""))) {
            String name = rule.replaceFirst("^-", "")
                    .replace("prime256v1", "secp256r1")
                    .replaceFirst("^p-(\\d+)$", "secp$1r1");
            if (rule.startsWith("-")) {
                groups.remove(name);
            } else {
                groups.addAll(name.equals("default") ? GROUPS : List.of(name));
            }
        }
        groups.retainAll(GROUPS);
        if (groups.isEmpty()) {
            throw line.get().error("names no group that Quorate has. Add one such as X25519 or P-256.");
        }
        return List.copyOf(groups);
    }
}
