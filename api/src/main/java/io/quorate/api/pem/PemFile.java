package io.quorate.api.pem;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The blocks of a PEM file (RFC 7468).
 *
 * <p>The parser is lenient about what editors, templates and secret stores do to such files. It ignores text between
 * blocks, indentation, byte-order marks and the kind of line break, even a literal {@code \n}, and it reads UTF-16.
 */
public final class PemFile {
    /** Far more than a bundle of all public certificate authorities. */
    private static final int MAX_BYTES = 16 << 20;

    private static final Pattern BEGIN = Pattern.compile("-----BEGIN ([A-Z0-9 .#]+)-----");
    private static final Pattern WHITESPACE = Pattern.compile("\\s|\\\\[nr]");

    private final byte[] content;
    private final List<Block> blocks = new ArrayList<>();

    /**
     * One block.
     *
     * @param label what follows {@code BEGIN}, such as {@code CERTIFICATE}
     * @param body the text up to the {@code END} line; empty if that line is missing
     */
    public record Block(String label, String body) {
        /** The decoded body; empty if it is not Base64. */
        public byte[] der() {
            try {
                return Base64.getDecoder().decode(WHITESPACE.matcher(body).replaceAll(""));
            } catch (IllegalArgumentException malformed) {
                return new byte[0];
            }
        }

        /** Omits the body, which may be a private key. */
        @Override
        public String toString() {
            return label;
        }
    }

    private PemFile(byte[] content) {
        this.content = content;
        // PEM is ASCII, so UTF-16 differs from it only by zero bytes.
        String text = new String(content, StandardCharsets.ISO_8859_1).replace("\0", "");
        for (Matcher begin = BEGIN.matcher(text); begin.find(); ) {
            int end = text.indexOf("-----", begin.end());
            blocks.add(new Block(
                    begin.group(1), text.startsWith("-----END", end) ? text.substring(begin.end(), end) : ""));
        }
    }

    public static PemFile read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] content = in.readNBytes(MAX_BYTES);
            if (in.read() >= 0) {
                throw new IOException("it is larger than " + (MAX_BYTES >> 20) + " MiB");
            }
            return new PemFile(content);
        }
    }

    public List<Block> blocks() {
        return List.copyOf(blocks);
    }

    /**
     * All certificates in file order, at least one. Keys and other blocks are skipped; a file without blocks is read as
     * DER.
     *
     * @throws CertificateException with a message that continues a sentence beginning with the file's name
     */
    public List<X509Certificate> certificates() throws CertificateException {
        List<X509Certificate> found = new ArrayList<>(blocks.isEmpty() ? decode(content, false) : List.of());
        for (Block block : blocks) {
            if (block.label().endsWith("CERTIFICATE") || block.label().matches("PKCS ?#?7.*|CMS")) {
                List<X509Certificate> decoded =
                        decode(block.der(), block.label().startsWith("TRUSTED"));
                if (decoded.isEmpty()) {
                    throw new CertificateException(
                            "contains a corrupted or incomplete certificate (number " + (found.size() + 1) + ")");
                }
                found.addAll(decoded);
            }
        }
        if (found.isEmpty()) {
            throw new CertificateException("contains no PEM certificate: a BEGIN CERTIFICATE line is required");
        }
        return found;
    }

    /**
     * Empty if the bytes are malformed.
     *
     * @param trailer whether OpenSSL's trust settings follow a single certificate
     */
    private static List<X509Certificate> decode(byte[] der, boolean trailer) {
        try {
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            InputStream in = new ByteArrayInputStream(der);
            return (trailer ? List.of(factory.generateCertificate(in)) : factory.generateCertificates(in))
                    .stream().map(X509Certificate.class::cast).toList();
        } catch (CertificateException malformed) {
            return List.of();
        }
    }

    /** A trust store with all {@link #certificates}. */
    public KeyStore trustStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        for (X509Certificate certificate : certificates()) {
            store.setCertificateEntry("ca-" + store.size(), certificate);
        }
        return store;
    }
}
