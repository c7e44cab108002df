package io.quorate.storage.backup;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdException;
import io.quorate.api.Bytes;
import io.quorate.core.wire.WireLimits;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.zip.CRC32C;
import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.HKDFParameterSpec;

/**
 * The container format of all backup files. Thread-safe.
 * <pre>
 * "QBAK" version:u8 encrypted:flag contentLength:fixed32 [salt:16 bytes] zstd(content) crc:fixed32
 * </pre>
 *
 * <p>The CRC32C covers the file name and all preceding bytes. Later versions must keep the first five bytes and the
 * checksum, so that a newer format can be distinguished from corruption.
 *
 * <p>Encryption is AES-256-GCM over the compressed content, and also authenticates the header and the name. Each file
 * has its own key, derived with HKDF-SHA256 (RFC 5869) from the salt, so the nonce is always zero.
 */
final class BackupFormatV1 {
    static final int MAX_BYTES = WireLimits.MAX_ENCODED_BYTES;

    static final byte VERSION = 1;

    /** The same container, for a catalog page with a partitioner. Earlier releases reject it: they would assume SHA-256. */
    static final byte VERSION_WITH_PARTITIONER = 2;

    /** The same container, for a label with Redis settings. */
    static final byte VERSION_WITH_REDIS = 3;

    /**
     * The same container, for a catalog page whose restore points have Redis settings. Earlier releases reject it: they
     * would restore half of a large write.
     */
    static final byte VERSION_WITH_POINT_SETTINGS = 4;

    private static final int MAGIC = 0x5142414B;

    private static final int HEADER_BYTES = 10;
    private static final int SALT_BYTES = 16;
    private static final int KEY_BYTES = 32;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BYTES = 16;
    private static final int ZSTD_LEVEL = 1;

    /** The JVM uses AES instructions only in frequently called code, so the cipher is updated in small steps. */
    private static final int STEP_BYTES = 4 << 10;

    private final Optional<Bytes> key;

    BackupFormatV1(Optional<Bytes> key) {
        this.key = key;
    }

    static boolean hasMagic(byte[] start) {
        return start.length >= Integer.BYTES && ByteBuffer.wrap(start).getInt() == MAGIC;
    }

    /** Returns the version of a file that {@link #open} has accepted. */
    static int version(Bytes sealed) {
        return sealed.at(Integer.BYTES);
    }

    Bytes seal(String name, byte[] content) {
        return seal(name, content, VERSION);
    }

    Bytes seal(String name, byte[] content, byte version) {
        byte[] compressed = Zstd.compress(content, ZSTD_LEVEL);
        ByteBuffer file = ByteBuffer.allocate(
                HEADER_BYTES + (key.isPresent() ? SALT_BYTES + TAG_BYTES : 0) + compressed.length + Integer.BYTES);
        file.putInt(MAGIC).put(version).put((byte) (key.isPresent() ? 1 : 0)).putInt(content.length);
        if (key.isPresent()) {
            encrypt(name, compressed, file);
        } else {
            file.put(compressed);
        }
        return Bytes.wrap(file.putInt(checksum(name, file.duplicate().flip())).array());
    }

    private void encrypt(String name, byte[] compressed, ByteBuffer file) {
        byte[] salt = new byte[SALT_BYTES];
        new SecureRandom().nextBytes(salt);
        file.put(salt);
        try {
            Cipher cipher = cipher(Cipher.ENCRYPT_MODE, name, file);
            for (int at = 0; at < compressed.length; at += STEP_BYTES) {
                cipher.update(ByteBuffer.wrap(compressed, at, Math.min(STEP_BYTES, compressed.length - at)), file);
            }
            file.put(cipher.doFinal());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM is not available", e);
        }
    }

    Bytes open(String name, Bytes sealed) {
        ByteBuffer file = sealed.asBuffer();
        int end = sealed.length() - Integer.BYTES;
        if (end < HEADER_BYTES || file.getInt(end) != checksum(name, file.slice(0, end)) || file.getInt() != MAGIC) {
            throw new BackupException.LostFile(name, "is corrupt: checksum mismatch");
        }
        int version = file.get();
        if (version < VERSION || version > VERSION_WITH_POINT_SETTINGS) {
            throw new BackupException(
                    "the backup has format version " + version + ", but this release reads up to version "
                            + VERSION_WITH_POINT_SETTINGS + ": use the release that wrote it, or a newer one");
        }
        boolean encrypted = file.get() != 0;
        if (encrypted != key.isPresent()) {
            throw new BackupException(
                    encrypted
                            ? "the backup is encrypted: set BACKUP_KEY_FILE"
                            : "the backup is not encrypted, but BACKUP_KEY_FILE is set: unset it, or use"
                                    + " another target");
        }
        byte[] compressed = encrypted
                ? decrypt(name, sealed.toArray(), end)
                : sealed.slice(HEADER_BYTES, end).toArray();
        try {
            return Bytes.wrap(Zstd.decompress(compressed, Math.clamp(file.getInt(), 0, MAX_BYTES)));
        } catch (ZstdException e) {
            throw new BackupException.LostFile(name, "is corrupt: " + e.getMessage());
        }
    }

    private byte[] decrypt(String name, byte[] file, int end) {
        int begin = HEADER_BYTES + SALT_BYTES;
        try {
            return cipher(Cipher.DECRYPT_MODE, name, ByteBuffer.wrap(file)).doFinal(file, begin, end - begin);
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new BackupException("the key in BACKUP_KEY_FILE cannot decrypt backup file " + name);
        }
    }

    private Cipher cipher(int mode, String name, ByteBuffer file) throws GeneralSecurityException {
        byte[] salt = new byte[SALT_BYTES];
        file.get(HEADER_BYTES, salt);
        SecretKey own = KDF.getInstance("HKDF-SHA256")
                .deriveKey(
                        "AES",
                        HKDFParameterSpec.ofExtract()
                                .addIKM(key.orElseThrow().toArray())
                                .addSalt(salt)
                                .thenExpand(name.getBytes(StandardCharsets.UTF_8), KEY_BYTES));
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, own, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, new byte[NONCE_BYTES]));
        cipher.updateAAD(file.slice(0, HEADER_BYTES));
        return cipher;
    }

    private static int checksum(String name, ByteBuffer covered) {
        CRC32C crc = new CRC32C();
        crc.update(name.getBytes(StandardCharsets.UTF_8));
        crc.update(covered);
        return (int) crc.getValue();
    }
}
