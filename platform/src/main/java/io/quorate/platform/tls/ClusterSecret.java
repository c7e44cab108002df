package io.quorate.platform.tls;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import javax.crypto.KDF;
import javax.crypto.spec.HKDFParameterSpec;

/**
 * The secret that the nodes of a cluster share. Each derives the same CA key from it with HKDF (RFC 5869), and issues its
 * own certificate in memory.
 *
 * <p>Whoever can connect to a node can test guesses of the secret against its certificate, so it must be random.
 *
 * @param values the secret, and while it is being changed a second one that other nodes may use
 */
public record ClusterSecret(List<String> values) {
    /** The reason for a failed handshake with a node whose certificate this secret has not issued. */
    public static final String MISMATCH = "the other node has a different secret";

    /** The TLS server name by which a node asks for the node certificate on a port that clients use too. */
    static final String SERVER_NAME = "node.quorate.invalid";

    private static final String CONTEXT = "Quorate cluster CA, version 1";
    private static final int GENERATED_BYTES = 32;

    /** 64 bits more than the key has, which makes the bias of the reduction negligible (FIPS 186-5, A.2.1). */
    private static final int SEED_BYTES = 40;

    private static final int MAX_VALUES = 2;
    private static final int MIN_CHARS = 32;
    private static final int MIN_DISTINCT_CHARS = 8;
    private static final int REPETITION_CHARS = 12;

    public ClusterSecret {
        values = List.copyOf(values);
    }

    public static ClusterSecret generate() {
        byte[] random = new byte[GENERATED_BYTES];
        new SecureRandom().nextBytes(random);
        return parse(HexFormat.of().formatHex(random));
    }

    /** Parses values that are separated by commas or white space. */
    public static ClusterSecret parse(String text) {
        return new ClusterSecret(List.of(text.strip().split("[,\\s]+", -1)));
    }

    public String text() {
        return String.join(",", values);
    }

    /** Returns why the secret cannot be used, without quoting it. */
    public Optional<String> problem() {
        return values.size() > MAX_VALUES
                ? Optional.of("has more than " + MAX_VALUES + " values")
                : values.stream().flatMap(value -> weakness(value).stream()).findFirst();
    }

    private static Optional<String> weakness(String value) {
        if (value.length() < MIN_CHARS) {
            return Optional.of("has fewer than " + MIN_CHARS + " characters");
        }
        long steps = IntStream.range(1, value.length())
                .filter(at -> Math.abs(value.charAt(at) - value.charAt(at - 1)) <= 1)
                .count();
        boolean repeats = IntStream.range(0, value.length() - REPETITION_CHARS)
                .anyMatch(at -> value.indexOf(value.substring(at, at + REPETITION_CHARS), at + 1) > 0);
        return repeats
                        || steps * 4 > value.length() * 3L
                        || value.chars().distinct().count() < MIN_DISTINCT_CHARS
                ? Optional.of("is not random enough")
                : Optional.empty();
    }

    /** Issues a certificate for the node, with a new key. */
    NodeCertificate issue(String id) throws InvalidCertificateException {
        try {
            List<CertificateAuthority> authorities = new ArrayList<>();
            for (String value : values) {
                authorities.add(authority(value));
            }
            List<X509Certificate> trusted =
                    authorities.stream().map(CertificateAuthority::certificate).toList();
            return NodeCertificate.of(
                    authorities.getFirst().issueForever(new Subject(Subject.Kind.NODE, id), SERVER_NAME), trusted);
        } catch (GeneralSecurityException unsupported) {
            throw new InvalidCertificateException("This JVM cannot derive a certificate from the secret ("
                    + unsupported.getMessage() + "). Use an unrestricted OpenJDK.");
        }
    }

    static CertificateAuthority authority(String value) throws GeneralSecurityException {
        byte[] seed = KDF.getInstance("HKDF-SHA256")
                .deriveData(HKDFParameterSpec.ofExtract()
                        .addIKM(value.getBytes(StandardCharsets.UTF_8))
                        .thenExpand(CONTEXT.getBytes(StandardCharsets.UTF_8), SEED_BYTES));
        return CertificateAuthority.derive("Quorate cluster", seed);
    }

    /** Keeps the secret out of logs. */
    @Override
    public String toString() {
        return "ClusterSecret";
    }
}
