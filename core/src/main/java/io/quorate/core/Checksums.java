package io.quorate.core;

import io.quorate.api.Bytes;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.zip.CRC32C;

/** Checksums and hashes. */
public final class Checksums {
    private Checksums() {}

    /** Consumes the remaining bytes of the buffer. */
    public static int crc32c(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }

    public static byte[] sha256(Bytes bytes) {
        return sha256().digest(bytes.toArray());
    }

    public static MessageDigest sha256() {
        return digest("SHA-256");
    }

    /** Returns the SHA-1 in lower-case hexadecimal, by which Redis identifies a script. */
    public static String sha1Hex(Bytes bytes) {
        MessageDigest digest = digest("SHA-1");
        bytes.addTo(digest);
        return HexFormat.of().formatHex(digest.digest());
    }

    private static MessageDigest digest(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has " + algorithm, e);
        }
    }
}
